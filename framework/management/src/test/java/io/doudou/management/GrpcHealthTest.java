package io.doudou.management;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.Cardinality;
import io.doudou.codec.ServiceShapes;
import io.doudou.health.Check;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** The health service of gRPC reports the same checks as the HTTP endpoints. */
@Timeout(60)
class GrpcHealthTest {

    private static final ServiceShapes HEALTH =
            ServiceShapes.of("grpc.health.v1")
                    .constants("Status", "UNKNOWN", "SERVING", "NOT_SERVING")
                    .record("Request")
                    .record("Response")
                    .field("status", Cardinality.ONE, "Status")
                    .procedure("Health.Check", "Request", "Response")
                    .procedure("Health.Watch", "Request", "Response")
                    .build();

    private static Application application(Map<String, String> environment) {
        return Application.onFreePort(
                Settings.load(new String[0], environment, Path.of("no-such-folder")));
    }

    private static Call call(String method) {
        return Call.of(method, "POST", "/" + method)
                .procedure("Health." + method, Passing.BODY, () -> HEALTH)
                .body("request", TEXTS, Map.of());
    }

    @Test
    void theProgramsFiltersDoNotDecide() {
        try (var server = application(Map.of()).filter(FilteredProbesTest.TENANT).start();
                var caller = callerOf(server)) {
            var client = caller.client("grpc.health.v1");
            assertThat(client.json(call("Check"), TEXTS)).containsValue("SERVING");
            try (var changes = client.items(call("Watch"), TEXTS)) {
                assertThat(changes.next()).containsValue("SERVING");
            }
        }
    }

    private static Application callerOf(Application server) {
        return application(Map.of("GRPC_HEALTH_V1", server.address().replaceFirst("http", "grpc")));
    }

    @Test
    void aFailingCriticalCheckIsReported() {
        var works = new AtomicBoolean(true);
        var check =
                Check.ping(
                                "db",
                                () -> {
                                    if (!works.get()) {
                                        throw new IllegalStateException("no table");
                                    }
                                })
                        .within(Duration.ofMinutes(1));
        try (var server = application(Map.of()).check(check).start();
                var caller = callerOf(server)) {
            var client = caller.client("grpc.health.v1");
            // The status is NOT_SERVING while the first run of a check is late.
            eventually(() -> client.json(call("Check"), TEXTS).containsValue("SERVING"));
            try (var changes = client.items(call("Watch"), TEXTS)) {
                assertThat(changes.next()).isEqualTo(Map.of("status", "SERVING"));
                works.set(false);
                assertThat(changes.next()).isEqualTo(Map.of("status", "NOT_SERVING"));
                assertThat(client.json(call("Check"), TEXTS))
                        .isEqualTo(Map.of("status", "NOT_SERVING"));
                works.set(true);
                assertThat(changes.next()).isEqualTo(Map.of("status", "SERVING"));
            }
        }
    }
}
