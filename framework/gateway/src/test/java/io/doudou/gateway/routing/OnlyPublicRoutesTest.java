package io.doudou.gateway.routing;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Local;
import io.doudou.call.HeaderList;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.loop.Engine;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * For random routes and spellings of paths: a real node serves what the gateway lets through only
 * with the public route that the gateway has matched, and no public route is lost on the way.
 */
class OnlyPublicRoutesTest {

    private static final long SEED = Long.getLong("seed", 39);
    private static final int ROUNDS = 8;
    private static final int REQUESTS = 400;

    private static final List<String> VERBS =
            List.of("GET", "GET", "GET", "POST", "HEAD", "DELETE");
    private static final List<String> WORDS = List.of("users", "export", "a");
    private static final List<String> MANAGEMENT =
            List.of("/health", "/health/ready", "/go-doudou/config.json", "/go-doudou/public");
    private static final List<String> NOISE = List.of("", ".", "..", "%2e%2E", "a%2F..", ";", "%");

    @AutoClose private final Engine engine = Engine.start();
    private final Random random = new Random(SEED);
    private int served;
    private int shielded;

    @Test
    void whatTheGatewayLetsThroughIsServedOnlyByThePublicRouteThatItMatched() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            run(round % 3 == 0 ? "/api" : "");
        }
        assertThat(served).isGreaterThan(100);
        assertThat(shielded).isGreaterThan(50);
    }

    private void run(String root) throws IOException {
        var routes = routes();
        var environment =
                Map.of(
                        "GDD_ROUTE_ROOT_PATH",
                        root,
                        "GDD_MANAGE_ENABLE",
                        "true",
                        "GDD_STOP_DELAY",
                        "0s");
        try (var node = Local.application(environment).serve(routes).start();
                var registry = Registry.inMemory();
                var gateway = gateway(registry, node.address());
                var connection = new RawConnection(node.address())) {
            eventually(
                    Duration.ofMinutes(1),
                    () -> !gateway.services().isEmpty() && gateway.isReady());
            for (int i = 0; i < REQUESTS; i++) {
                var method = random.nextInt(20) == 0 ? "OPTIONS" : pick(VERBS);
                check(gateway, connection, method, spelling(root + path(routes)));
            }
        }
    }

    private GatewayRoutes gateway(Registry registry, String address) {
        var settings = Local.settings(Map.of("GDD_GATEWAY_SERVICES", "random", "RANDOM", address));
        return GatewayRoutes.start(
                settings,
                registry,
                engine,
                List.of(),
                (_, _) -> false,
                false,
                new Random(1),
                Ticker.system());
    }

    private void check(GatewayRoutes gateway, RawConnection node, String method, String target)
            throws IOException {
        var what = "seed %d: %s %s".formatted(SEED, method, target);
        var direct = node.send(method, target);
        var directRoute = direct.headers().getOrDefault("Route", "");
        if (!(gateway.route(method, target, HeaderList.of()) instanceof Routing.Forward forward)) {
            if (!target.contains("/go-doudou")) {
                assertThat(directRoute).as(what).doesNotStartWith("public");
            }
            return;
        }
        var reply =
                node.send(
                        method,
                        forward.destination().target(),
                        "Doudou-Gateway: " + forward.destination().mark(),
                        "X-HTTP-Method-Override: DELETE");
        if (directRoute.startsWith("public")) {
            assertThat(reply.headers()).as(what).containsEntry("Route", directRoute);
            assertThat(forward.name()).as(what).isEqualTo(directRoute);
            served++;
        } else {
            assertThat(reply.status()).as(what).isIn(301, 404);
            assertThat(reply.headers()).as(what).doesNotContainKeys("Route", "Allow");
            shielded += direct.status() < 300 ? 1 : 0;
        }
    }

    private Routes routes() {
        var routes = Routes.of("random", OnlyPublicRoutesTest.class);
        var taken = new HashSet<String>();
        for (int i = 0; i < 30; i++) {
            var method = pick(VERBS);
            var path = pattern();
            var isPublic = i == 0 || random.nextInt(5) < (path.contains("{") ? 4 : 1);
            var name = (isPublic ? "public" : "private") + i;
            var route = Route.of(name, method, path, _ -> Response.noContent().with("Route", name));
            if (taken.add(method + PathShape.of(path))) {
                routes = routes.route(isPublic ? route.asPublic() : route);
            }
        }
        return routes;
    }

    private String pattern() {
        var pattern = new StringBuilder();
        for (int i = random.nextInt(3); i >= 0; i--) {
            pattern.append('/').append(random.nextInt(3) == 0 ? "{v" + i + "}" : pick(WORDS));
        }
        return random.nextInt(8) == 0 ? pattern + "/" : pattern.toString();
    }

    private String path(Routes routes) {
        return random.nextInt(5) == 0
                ? pick(MANAGEMENT)
                : pick(routes.list())
                        .path()
                        .replaceAll("\\{v\\d}", pick(List.of("7", pick(WORDS))));
    }

    private String spelling(String path) {
        var spelled = new StringBuilder(random.nextInt(15) == 0 ? "http://other" : "");
        for (var segment : path.substring(1).split("/", -1)) {
            spelled.append('/').append(segment.isEmpty() ? "" : misspelled(segment));
        }
        return spelled + pick(List.of("", "", "", "", "", "/", "?_method=DELETE"));
    }

    private String misspelled(String segment) {
        return switch (random.nextInt(24)) {
            case 0, 1, 2 -> "%%%02x%s".formatted((int) segment.charAt(0), segment.substring(1));
            case 3 -> segment.toUpperCase(Locale.ROOT);
            case 4 -> segment + ";v=1";
            case 5 -> pick(NOISE) + "/" + segment;
            case 6 -> segment + "/" + pick(NOISE);
            case 7 -> "a%2F..%2F" + segment;
            default -> segment;
        };
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
