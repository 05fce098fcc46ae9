package io.doudou.management;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.call.login.ConsoleToken;
import io.doudou.gossip.GossipOptions;
import io.doudou.gossip.discovery.GossipRegistry;
import io.doudou.health.Check;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Nodes of a gossip cluster that are starting, unwell or drained, as probes and callers see them.
 */
class ReadinessTest {

    private static final String KEY = "GDD_MEM_KEY=" + "11".repeat(16);
    private static final String WRONG_KEY = "GDD_MEM_KEY=" + "22".repeat(16);
    private static final String READY = "GET /health/ready";
    private static final String DRAIN = "PUT /go-doudou/drain";
    private static final String UNDRAIN = "DELETE /go-doudou/drain";

    private final int seedPort = FreePort.find();
    private final List<AutoCloseable> opened = new ArrayList<>();
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();

    @AfterEach
    void close() throws Exception {
        for (var each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void aDrainedNodeKeepsRunningAndIsMarkedUntilTheDrainEnds() throws Exception {
        var seed = seed();
        var node = node().start();
        awaitMark(seed, "none");

        assertThat(send(node, DRAIN, ConsoleToken.HEADER, ConsoleToken.ofUser()).body())
                .contains("\"state\":\"draining\"");
        awaitMark(seed, "false");
        assertThat(send(node, READY).statusCode()).isEqualTo(503);
        assertThat(send(node, "GET /health").body()).contains("an operator has drained it");
        assertThat(send(node, "GET /go-doudou/api/service?name=shop").body())
                .contains("\"message\":\"draining\"");
        assertThat(send(node, "GET /cart").statusCode()).isEqualTo(204);

        assertThat(send(node, UNDRAIN, ConsoleToken.HEADER, ConsoleToken.ofUser()).body())
                .isEqualTo("{\"state\":\"ready\"}");
        awaitMark(seed, "none");
        assertThat(send(node, READY).statusCode()).isEqualTo(200);
    }

    @Test
    void drainingIsGuardedLikeOtherChanges() throws Exception {
        var open = node("GDD_REGISTRY=memory").start();
        var guarded = node("GDD_REGISTRY=memory", "GDD_MANAGE_USER=a", "GDD_MANAGE_PASS=b").start();
        for (var change : List.of(UNDRAIN, DRAIN)) {
            assertThat(send(open, change, "Via", "1.1 proxy").statusCode()).isEqualTo(403);
            assertThat(send(open, change, "Sec-Fetch-Site", "cross-site").statusCode())
                    .isEqualTo(403);
            assertThat(send(guarded, change).statusCode()).isEqualTo(401);
        }
        assertThat(send(open, READY).statusCode()).isEqualTo(200);
        assertThat(send(guarded, READY).statusCode()).isEqualTo(200);

        assertThat(send(guarded, DRAIN, "Authorization", "Basic YTpi").statusCode()).isEqualTo(200);
        assertThat(send(guarded, READY).statusCode()).isEqualTo(503);
    }

    @Test
    void theMarkFollowsCriticalChecksWithoutAnyProbe() throws Exception {
        var seed = seed();
        var works = new AtomicBoolean();
        node("GDD_MANAGE_ENABLE=false")
                .check(Check.ping("db", () -> assertThat(works).isTrue()))
                .check(
                        Check.ping(
                                        "rates",
                                        () -> {
                                            throw new IOException("down");
                                        })
                                .optional())
                .start();
        eventually(() -> !marks(seed).isEmpty());
        assertThat(marks(seed)).containsExactly("false");

        works.set(true);
        awaitMark(seed, "none");
        works.set(false);
        awaitMark(seed, "false");
    }

    @Test
    void aNodeIsNotReadyWhileItWaitsForItsSeed() throws Exception {
        var node = node("GDD_MEM_JOIN_TIMEOUT=1m", "GDD_MEM_STRICT=true");
        CompletableFuture<Application> start;
        try (var silent = new ServerSocket(seedPort, 1, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout(60_000);
            start = CompletableFuture.supplyAsync(node::start, Thread::startVirtualThread);
            silent.accept().close();
            assertThat(send(node, READY).statusCode()).isEqualTo(503);
        }
        seed();
        start.get();
        assertThat(send(node, READY).statusCode()).isEqualTo(200);
    }

    @Test
    void aNodeWithTheWrongKeyIsNotReadyUntilItHasJoined() throws Exception {
        var seed = seed();
        var node = node(WRONG_KEY).start();
        assertThat(send(node, READY).statusCode()).isEqualTo(503);
        assertThat(send(node, "GET /health").body()).contains("starting", "GDD_MEM_KEY");

        seed.close();
        awaitMark(seed(WRONG_KEY), "none");
        assertThat(send(node, READY).statusCode()).isEqualTo(200);
    }

    @Test
    void theFirstNodeIsReadyWithoutItsSeed() throws Exception {
        assertThat(send(node().start(), READY).statusCode()).isEqualTo(200);
    }

    private Registry seed(String... more) {
        var settings = settings(more).with(GossipOptions.PORT, seedPort);
        var seed = new GossipRegistry(settings, InstantSource.system());
        opened.add(seed);
        seed.list();
        return seed;
    }

    private Application node(String... more) {
        var node = Application.onFreePort(settings(more).with(GossipOptions.PORT, FreePort.find()));
        opened.add(node);
        var cart = Route.of("GetCart", "GET", "/cart", _ -> Response.noContent());
        return node.serve(Routes.of("shop", ReadinessTest.class).route(cart));
    }

    private Settings settings(String... more) {
        var usual =
                Stream.of(
                        KEY,
                        "GDD_MANAGE_ENABLE=true",
                        "GDD_REGISTRY=gossip",
                        "GDD_MEM_BIND=127.0.0.1",
                        "GDD_MEM_HOST=127.0.0.1",
                        "GDD_MEM_JOIN_TIMEOUT=30s",
                        "GDD_MEM_SEED=127.0.0.1:" + seedPort);
        var environment = new HashMap<String, String>();
        Stream.concat(usual, Stream.of(more))
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> environment.put(pair[0], pair[1]));
        return Settings.load(new String[0], environment, Path.of("no-such-folder"));
    }

    private static void awaitMark(Registry registry, String mark) {
        eventually(() -> marks(registry).equals(List.of(mark)));
    }

    private static List<String> marks(Registry registry) {
        return registry.lookup("shop").stream()
                .flatMap(service -> service.nodes().stream())
                .map(node -> node.metadata().getOrDefault("doudou-serving", "none"))
                .toList();
    }

    private HttpResponse<String> send(Application node, String line, String... headers)
            throws Exception {
        var words = line.split(" ", 2);
        var request =
                HttpRequest.newBuilder(URI.create(node.address() + words[1]))
                        .method(words[0], HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
