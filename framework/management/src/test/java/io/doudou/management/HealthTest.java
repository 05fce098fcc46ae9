package io.doudou.management;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.app.Application;
import io.doudou.health.Check;
import io.doudou.http.ClientOptions;
import io.doudou.http.HttpOptions;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

@Timeout(120)
class HealthTest {

    private static final Duration SHORT = Duration.ofMillis(50);

    /** A time limit that no busy machine reaches. */
    private static final Duration LONG = Duration.ofMinutes(1);

    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void checksEnableTheHealthEndpointsWithoutSettings() throws Exception {
        try (var application =
                application().check(Check.ping("disk", () -> {}).within(LONG)).start()) {
            var response = get(application, "/health");

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body())
                    .startsWith(
                            "{\"status\":\"up\",\"checks\":[{\"name\":\"disk\",\"status\":\"up\","
                                    + "\"critical\":true,\"duration\":")
                    .contains("\"info\":{\"java_version\":\"");
            assertThat(get(application, "/go-doudou/health/ready").statusCode()).isEqualTo(200);
            assertThat(get(application, "/go-doudou/config").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void withoutChecksAndPagesThereIsNothing() throws Exception {
        try (var application = application().start()) {
            assertThat(get(application, "/health").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void aCriticalCheckThatFailsTakesTheProgramOutOfService() throws Exception {
        var works = new AtomicBoolean();
        var check = Check.ping("db", () -> failUnless(works.get())).within(LONG);
        try (var application = application().check(check).start()) {
            var detailed = get(application, "/health");
            assertThat(detailed.statusCode()).isEqualTo(503);
            assertThat(detailed.body()).startsWith("{\"status\":\"down\"").contains("no table");

            var ready = get(application, "/health/ready");
            assertThat(ready.statusCode()).isEqualTo(503);
            assertThat(ready.body()).contains("\"name\":\"db\"").doesNotContain("no table");
            assertThat(get(application, "/health/live").body()).isEqualTo("{\"status\":\"up\"}");

            works.set(true);
            awaitReady(application);
        }
    }

    @Test
    void aFailingOptionalCheckIsReportedButStaysUp() throws Exception {
        var check = Check.ping("rates", () -> failUnless(false)).within(LONG).optional();
        try (var application = application().check(check).start()) {
            var response = get(application, "/health");

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body())
                    .startsWith("{\"status\":\"up\"")
                    .contains("\"name\":\"rates\",\"status\":\"down\",\"critical\":false");
        }
    }

    @Test
    void aCheckThatHangsEndsAtItsLimitAndIsNotBegunAgainWhileItHangs() throws Exception {
        var starts = new AtomicInteger();
        var released = new CompletableFuture<Boolean>();
        var check =
                Check.ping(
                                "db",
                                () -> {
                                    starts.incrementAndGet();
                                    released.join(); // Ignores the interrupt.
                                })
                        .within(SHORT);
        try (var application = application().check(check).start()) {
            assertThat(get(application, "/health").body()).contains("it took longer than 50 ms");
            eventually(() -> starts.get() > 0);
            for (int i = 0; i < 5; i++) {
                assertThat(get(application, "/health").statusCode()).isEqualTo(503);
            }
            assertThat(starts).hasValue(1);
        } finally {
            released.complete(true);
        }
    }

    @Test
    void readinessDoesNotWaitForOptionalChecks() throws Exception {
        var released = new CompletableFuture<Boolean>();
        var check = Check.ping("rates", released::join).optional().within(LONG);
        try (var application = application().check(check).start()) {
            assertThat(get(application, "/health/ready").statusCode()).isEqualTo(200);
        } finally {
            released.complete(true);
        }
    }

    @Test
    void anHttpCheckHasTheTrustOfItsApplication(@TempDir Path folder) throws Exception {
        var keys = Certificate.make(folder, "ip:127.0.0.1");
        var tls =
                Settings.none()
                        .with(HttpOptions.TLS_CERTIFICATE, keys.certificate().toString())
                        .with(HttpOptions.TLS_KEY, keys.key().toString());
        var trusting = Settings.none().with(ClientOptions.TRUST, keys.certificate().toString());
        try (var users = Application.onFreePort(tls).serve(ping()).start();
                var application = Application.onFreePort(trusting)) {
            application
                    .check(Check.http("users", URI.create(users.address() + "/user")).within(LONG))
                    .start();
            awaitReady(application);
            assertThat(get(application, "/health").body())
                    .startsWith("{\"status\":\"up\"")
                    .contains("users");
        }
    }

    @Test
    void aSlowCriticalCheckKeepsItsPreviousResult() throws Exception {
        var hangs = new AtomicBoolean();
        var released = new CompletableFuture<Boolean>();
        var check =
                Check.ping(
                                "db",
                                () -> {
                                    if (hangs.get()) {
                                        released.join();
                                        failUnless(false);
                                    }
                                })
                        .within(LONG);
        try (var application = application().check(check).start()) {
            assertThat(get(application, "/health").statusCode()).isEqualTo(200);
            hangs.set(true);
            assertThat(get(application, "/health/ready").statusCode()).isEqualTo(200);
            released.complete(true);
            assertThat(get(application, "/health").statusCode()).isEqualTo(503);
        } finally {
            released.complete(true);
        }
    }

    @Test
    void aCheckThatHangsIsInterruptedAtItsLimit() throws Exception {
        var interrupted = new CountDownLatch(1);
        var check =
                Check.ping(
                                "db",
                                () -> {
                                    try {
                                        new CountDownLatch(1).await();
                                    } catch (InterruptedException limit) {
                                        interrupted.countDown();
                                    }
                                })
                        .within(SHORT);
        try (var application = application().check(check).start()) {
            assertThat(get(application, "/health").statusCode()).isEqualTo(503);
            interrupted.await();
        }
    }

    @Test
    void checksRunSideBySideAndNeverOnTheThreadsOfRequests() throws Exception {
        var barrier = new CyclicBarrier(3);
        var application = application();
        for (var name : List.of("one", "two", "three")) {
            application.check(Check.ping(name, () -> awaitOthers(barrier)).within(LONG));
        }
        try (var started = application.start()) {
            assertThat(get(started, "/health").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aProgramThatStopsIsNotReadyAndServesUntilBalancersHaveNoticed() throws Exception {
        var settings = Shop.managed().with(HttpOptions.STOP_DELAY, Duration.ofHours(1));
        try (var application = Application.onFreePort(settings).serve(ping()).start()) {
            var stop = Thread.ofVirtual().start(application::close);
            eventually(() -> get(application, "/health/ready").statusCode() != 200);
            assertThat(get(application, "/user").statusCode()).isEqualTo(200);
            stop.interrupt();
            stop.join();
        }
    }

    @Test
    void theRegistryAndTheOwnRegistrationAreCheckedInAProgramThatRuns() throws Exception {
        var application =
                application()
                        .check(Check.registry().within(LONG))
                        .check(Check.registration().within(LONG))
                        .serve(ping());
        try (var started = application.start()) {
            var response = get(started, "/health");

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body()).contains("\"registry\"").contains("\"registration\"");
        }
    }

    @Test
    void detailsRequireThePasswordAndProbesDoNot() throws Exception {
        var settings =
                Settings.none()
                        .with(ManagementOptions.USER, "ada")
                        .with(ManagementOptions.PASS, "s3cret");
        try (var application =
                Application.onFreePort(settings)
                        .check(Check.ping("disk", () -> {}).within(LONG))
                        .start()) {
            assertThat(get(application, "/health").statusCode()).isEqualTo(401);
            awaitReady(application);
            assertThat(get(application, "/health/live").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aServicesOwnHealthRouteTakesPrecedence() throws Exception {
        var own = Route.of("Health", "GET", "/health", request -> Shop.json("{\"own\":true}"));
        var application =
                Application.onFreePort(Shop.managed())
                        .serve(Routes.of("usersvc", UserService.class).route(own));
        try (var started = application.start()) {
            assertThat(get(started, "/health").body()).isEqualTo("{\"own\":true}");
            assertThat(get(started, "/health/ready").body()).isEqualTo("{\"status\":\"up\"}");
        }
    }

    @Test
    void twoChecksOfOneNameAreRefused() {
        try (var application = application().check(Check.registry())) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> application.check(Check.registry()))
                    .withMessage("two checks are named \"registry\"");
        }
    }

    private static Application application() {
        return Application.onFreePort(Settings.none());
    }

    private static Routes ping() {
        return Routes.of("usersvc", UserService.class)
                .route(Route.of("GetUser", "GET", "/user", request -> Shop.json("{}")));
    }

    private HttpResponse<String> get(Application application, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(application.address() + path)).build();
        return client.send(request, BodyHandlers.ofString());
    }

    /**
     * A probe waits less than a second for a check, which a busy machine may not have run by then.
     */
    private void awaitReady(Application application) throws Exception {
        eventually(() -> get(application, "/health/ready").statusCode() == 200);
    }

    private static void failUnless(boolean works) {
        if (!works) {
            throw new IllegalStateException("no table");
        }
    }

    private static void awaitOthers(CyclicBarrier barrier)
            throws InterruptedException, BrokenBarrierException {
        assertThat(Thread.currentThread().isVirtual()).isFalse();
        barrier.await();
    }
}
