package io.doudou.app;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.health.Check;
import io.doudou.health.Inspection;
import io.doudou.health.Resource;
import io.doudou.health.Surroundings;
import io.doudou.health.warm.Warmable;
import io.doudou.http.Handler;
import io.doudou.http.NodeKeys;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;

/** The warm-up before the port opens. */
@Isolated // Reads the log of all applications.
class WarmUpTest {

    private static final Map<String, String> WARM = Map.of("GDD_WARM_UP", "true");

    private final AtomicInteger rounds = new AtomicInteger();

    private record Part(Warmable work) implements Resource, Inspection, Warmable {
        @Override
        public void look(Surroundings context) {}

        @Override
        public void warmUp() throws Exception {
            work.warmUp();
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serverClientAndResourcesAreWarmedWithoutTheProgramsCode(boolean hasTls) {
        var environment = new HashMap<>(WARM);
        environment.putAll(hasTls ? NodeKeys.local().serverEnvironment() : Map.of());
        var calls = new AtomicInteger();
        Handler handler = _ -> Response.of(200, "text/plain", new byte[calls.incrementAndGet()]);
        try (var log = new LogLines(Application.class);
                var app = Local.application(environment)) {
            app.check(Check.of("part", new Part(rounds::incrementAndGet)));
            app.client("other");
            app.filter((request, _) -> handler.handle(request));
            app.serve(
                            Routes.of("own", WarmUpTest.class)
                                    .route(Route.of("Get", "GET", SampleRoutes.PATH, handler)))
                    .start();

            eventually(() -> rounds.get() > 0);
            assertThat(calls).hasValue(0);
            assertThat(log.records())
                    .filteredOn(each -> each.getLevel().intValue() >= Level.INFO.intValue())
                    .noneMatch(each -> each.getMessage().contains("not warmed"));
        }
    }

    @Test
    void aPartThatFailsIsLoggedAndTheStartGoesOn() {
        try (var log = new LogLines(Application.class);
                var app = Local.application(WARM)) {
            app.use(
                    new Part(() -> {
                        throw new IOException("it is away");
                    }));
            app.use(new Part(rounds::incrementAndGet));
            app.start();

            eventually(() -> rounds.get() > 0);
            assertThat(log.records()).anyMatch(each -> each.getMessage().contains("not warmed"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyANodeThatWarmsUpQueuesTheRequestsOfItsColdRoutes(boolean warmsUp) {
        var isCold = new AtomicBoolean(!warmsUp);
        class Observer implements Resource, Feature {
            @Override
            public void ready(ServerPlan plan) {
                isCold.set(plan.isCold());
            }

            @Override
            public void close() {}
        }
        try (var app = Local.application(Map.of("GDD_WARM_UP", "" + warmsUp))) {
            app.use(new Observer());
            app.start();

            eventually(() -> isCold.get() == warmsUp);
        }
    }

    @Test
    void aTestDoesNotWaitForIt() {
        try (var app = Local.application(Map.of())) {
            app.use(new Part(rounds::incrementAndGet));
            app.start();

            assertThat(rounds).hasValue(0);
        }
    }

    @Test
    void onlyAProgramWithoutFoldersOfClassesIsPackaged() {
        assertThat(WarmUp.isPackaged("lib/a.jar" + File.pathSeparator + "app.jar")).isTrue();
        assertThat(WarmUp.isPackaged("lib/a.jar" + File.pathSeparator + "target/classes"))
                .isFalse();
        assertThat(WarmUp.isPackaged("")).isFalse();
    }
}
