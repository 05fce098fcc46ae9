package shop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.option.Settings;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A node with an old and a new queue starts while its broker is away, and uses its outbox. */
@Tag("system")
class BrokerAwayAtStartTest {

    private final int port = ServerProcess.freePort();
    private final Set<String> billed = ConcurrentHashMap.newKeySet();
    private final Set<String> mailed = ConcurrentHashMap.newKeySet();

    @ParameterizedTest
    @CsvSource({
        "redis, redis-server --bind 127.0.0.1 --port %s --dir %s --appendonly yes --appendfsync"
                + " always",
        "nats, nats-server -a 127.0.0.1 -p %s -js -sd %s"
    })
    void itIsReadyAndSkipsNoEventSilently(String broker, String command) throws Exception {
        try (var server = new ServerProcess(broker)) {
            var start = List.of(command.formatted(port, server.folder()).split(" "));
            server.begin(start);
            server.awaitPort(port);
            billing(broker).start().close();
            server.signal("TERM");
            server.awaitEnd();

            try (var node = billing(broker)) {
                var database = node.use(Database.at("jdbc:h2:mem:" + UUID.randomUUID()));
                var outbox = node.use(Outbox.of(database, node.broker()));
                node.subscribe("orders", into(mailed), SubscriptionOptions.queue("mail")).start();
                eventually(() -> isReady(node));
                outbox.publish("orders", Message.of("tea"));
                server.begin(start);

                var incidents = node.broker().incidents().orElseThrow();
                eventually(() -> billed.contains("tea"));
                eventually(() -> mailed.contains("tea") || !incidents.gaps().isEmpty());
                assertThat(incidents.gaps()).allMatch(gap -> gap.queue().equals("mail"));
            }
        }
    }

    private Application billing(String broker) {
        var environment = Map.of("GDD_BROKER", broker, "GDD_BROKER_ADDRESS", "127.0.0.1:" + port);
        return Application.onFreePort(
                        Settings.load(new String[0], environment, Path.of("no-such-folder")))
                .subscribe("orders", into(billed), SubscriptionOptions.queue("billing"));
    }

    private static Receiver into(Set<String> texts) {
        return delivery -> texts.add(delivery.message().text());
    }

    private static boolean isReady(Application node) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(node.address() + "/health/ready")).build();
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request, BodyHandlers.discarding()).statusCode() == 200;
        }
    }
}
