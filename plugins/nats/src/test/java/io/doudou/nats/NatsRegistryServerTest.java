package io.doudou.nats;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Eventually.seen;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.registry.MicroJson;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;
import io.nats.client.Connection;
import io.nats.client.Subscription;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** Tests the registry's messages, and the loss of servers and nodes. */
@Tag("system")
@Timeout(60)
class NatsRegistryServerTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    private static final Service USERS =
            new Service(
                    "users",
                    "1",
                    Map.of("team", "shop"),
                    List.of(),
                    List.of(node("users-1", "http://127.0.0.1:6060/api")));

    @AutoClose private final NatsServer server = NatsServer.startWithoutStreams();

    @Test
    void aRegisteredServiceIsFoundUnchanged() throws Exception {
        try (var other = open(server.settings());
                var watch = other.watch("users")) {
            seen(watch, 0);
            try (var one = open(server.settings())) {
                one.register(USERS);
                assertThat(seen(watch, 1)).containsExactly(USERS);
                assertThat(other.lookup("users")).containsExactly(USERS);
                // A list has only the responses that arrive within 100 ms.
                eventually(() -> other.list().equals(List.of("users")));
            }
            assertThat(seen(watch, 0)).isEmpty();
        }
    }

    @Test
    void aQueryGetsAResponseInTheFormatOfGoMicro() throws Exception {
        var connection = server.connect();
        var queries = queries(connection);
        try (var registry = open(server.settings())) {
            registry.register(USERS);
            assertThat(registry.list()).containsExactly("users");
            assertThat(queries.nextMessage(LONG)).as("the registry is subscribed").isNotNull();
            var query = "{\"Service\":{\"name\":\"users\"},\"Action\":\"get\"}";
            assertThat(
                            connection
                                    .request(NatsRegistry.QUERY, query.getBytes(UTF_8), LONG)
                                    .getData())
                    .asString(UTF_8)
                    .startsWith("{\"name\":\"users\",\"version\":\"1\",")
                    .contains(
                            "\"nodes\":[{\"id\":\"users-1\",\"address\":\"127.0.0.1:6060\","
                                    + "\"metadata\":{",
                            "\"protocol\":\"mucp\"");
            connection.close();
        }
    }

    @Test
    void knownNodesAreUsedDuringAnOutageAndRegistrationsComeBack() throws Exception {
        registerDuringAnOutage();
    }

    @Tag("timing")
    @Test
    void registrationsComeBackWithinFiveSeconds() throws Exception {
        assertThat(registerDuringAnOutage()).isLessThan(Duration.ofSeconds(5));
    }

    /** Returns how long after the restart the new node was seen. */
    private Duration registerDuringAnOutage() throws Exception {
        try (var one = open(server.settings());
                var other = open(shortTimeout(server));
                var watch = other.watch("users")) {
            one.register(USERS);
            seen(watch, 1);
            server.kill();
            eventually(() -> isFailing(other.workers()));
            assertThat(other.lookup("users")).containsExactly(USERS);
            assertThatThrownBy(() -> other.lookup("orders")).isInstanceOf(Unreachable.class);
            one.register(Service.of("users", List.of(node("users-2", "http://127.0.0.1:6061"))));
            server.begin();
            var began = Ticker.system().nanos();
            seen(watch, 2);
            return Duration.ofNanos(Ticker.system().nanos() - began);
        }
    }

    @Test
    void aQueryJustBeforeAnOutageDoesNotBlockTheRegistry() throws Exception {
        var patient = server.settings().with(NatsOptions.CONNECT_TIMEOUT, Duration.ofMinutes(1));
        try (var registry = open(patient)) {
            registry.register(USERS);
            assertThat(registry.list()).containsExactly("users");
            var other = server.connect();
            // The query waits for this monitor until the connection is known to be broken.
            synchronized (registry) {
                eventually(() -> {
                    other.publish(NatsRegistry.QUERY, "asker", ServiceJson.query("users"));
                    return isHandlingMessage();
                });
                other.close();
                server.kill();
                eventually(() -> isFailing(registry.workers()));
            }
            try {
                eventually(LONG, () -> !isHandlingMessage());
            } finally {
                server.begin();
            }
        }
    }

    private static boolean isHandlingMessage() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.toString().contains("NatsRegistry.onMessage("));
    }

    @Test
    void aNodeThatRespondsNoMoreIsGone() throws Exception {
        var settings = server.settings().with(NatsOptions.REGISTRY_REFRESH, Duration.ofSeconds(1));
        var connection = server.connect();
        var queries = queries(connection);
        try (var registry = open(settings);
                var watch = registry.watch("users")) {
            assertThat(registry.lookup("users")).isEmpty();
            assertThat(queries.nextMessage(LONG)).as("the registry is subscribed").isNotNull();
            seen(watch, 0);
            connection.publish(NatsRegistry.WATCH, ServiceJson.write(ServiceJson.CREATE, USERS));
            assertThat(seen(watch, 1).getFirst().nodes())
                    .extracting(Node::id)
                    .containsExactly("users-1");
            assertThat(seen(watch, 0)).isEmpty();
        }
        connection.close();
    }

    @Test
    void aNodeWhoseProgramHasCrashedIsGoneAfterASecondQuery() throws Exception {
        var settings = server.settings().with(NatsOptions.REGISTRY_REFRESH, Duration.ofSeconds(3));
        var listener = server.connect();
        var queries = queries(listener);
        try (var registry = open(settings);
                var watch = registry.watch("users")) {
            assertThat(registry.lookup("users")).isEmpty();
            assertThat(queries.nextMessage(LONG)).as("the registry is subscribed").isNotNull();
            seen(watch, 0);
            var crashing = server.connect();
            var inbox = crashing.createInbox();
            crashing.createDispatcher(_ -> {}).subscribe(inbox);
            crashing.publish(
                    NatsRegistry.WATCH, inbox, ServiceJson.write(ServiceJson.CREATE, USERS));
            seen(watch, 1);
            listener.flush(LONG);
            var before = queries.getPendingMessageCount();
            crashing.close();
            assertThat(seen(watch, 0)).isEmpty();
            listener.flush(LONG);
            assertThat(queries.getPendingMessageCount() - before).isBetween(1L, 2L);
        }
        listener.close();
    }

    @Test
    void aListKeepsItsResponsesWhenAnotherOneBegins() throws Exception {
        var ticker = new ManualTicker();
        var other = server.connect();
        var queries = queries(other);
        try (var registry = new NatsRegistry(server.settings(), ticker)) {
            registry.register(USERS);
            var first = new FutureTask<>(registry::list);
            Thread.ofVirtual().start(first);
            var orders = Service.of("orders", List.of(node("orders-1", "http://127.0.0.1:6061")));
            other.publish(queries.nextMessage(LONG).getReplyTo(), MicroJson.write(orders));
            // The registry responds to this query after it has read that response.
            var users = ServiceJson.query("users");
            assertThat(other.request(NatsRegistry.QUERY, users, LONG)).isNotNull();
            assertThat(queries.nextMessage(LONG).getData()).isEqualTo(users);
            var second = new FutureTask<>(registry::list);
            Thread.ofVirtual().start(second);
            assertThat(queries.nextMessage(LONG)).isNotNull();
            eventually(() -> {
                ticker.advance(Duration.ofSeconds(1));
                return first.isDone() && second.isDone();
            });
            assertThat(first.get()).containsExactly("orders", "users");
            assertThat(second.get()).containsExactly("users");
        }
        other.close();
    }

    @Test
    void invalidMessagesAreSkipped() throws Exception {
        var connection = server.connect();
        try (var registry = open(server.settings())) {
            registry.register(USERS);
            assertThat(registry.list()).containsExactly("users");
            for (var odd : List.of("", "{", "[]", "{\"Action\":7}", "{\"Action\":\"get\"}")) {
                connection.publish(NatsRegistry.QUERY, "nobody", odd.getBytes(UTF_8));
                connection.publish(NatsRegistry.WATCH, odd.getBytes(UTF_8));
            }
            connection.flush(LONG);
            assertThat(registry.lookup("users")).containsExactly(USERS);
            assertThat(registry.list()).containsExactly("users");
        }
        connection.close();
    }

    private static Subscription queries(Connection listener) throws Exception {
        var queries = listener.subscribe(NatsRegistry.QUERY);
        listener.flush(LONG);
        return queries;
    }

    private static Settings shortTimeout(NatsServer server) {
        return server.settings().with(NatsOptions.CONNECT_TIMEOUT, Duration.ofMillis(500));
    }

    private static Registry open(Settings settings) {
        return new NatsRegistry(settings, Ticker.system());
    }

    private static Node node(String id, String address) {
        return new Node(id, address, Map.of("zone", "a"));
    }
}
