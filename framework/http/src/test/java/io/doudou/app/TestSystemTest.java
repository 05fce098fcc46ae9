package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.fault.ServiceException;
import io.doudou.http.Access;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClients;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.Messaging;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Several services in one test. */
class TestSystemTest {

    private static final Option<String> URL = Option.text("GDD_DB_URL", "");

    @Test
    void theCallerOfTheTestReachesTheSecondService() throws Exception {
        try (var shop = TestSystem.of(TestSystemTest::orders, TestSystemTest::catalog)) {
            var ada = Caller.named("ada").withRoles("buyer");

            assertThat(ada.call(() -> get(shop, "orders"))).isEqualTo("tea for ada");
            assertThatThrownBy(() -> Caller.named("bob").call(() -> get(shop, "orders")))
                    .hasMessageStartingWith("403");
        }
    }

    @Test
    void servicesAndTheTestShareOneBroker() {
        try (var shop = TestSystem.of()) {
            shop.start(app -> assertThat(app.broker()).isSameAs(shop.broker()));
            var toTest =
                    Messaging.receivedSet(shop.broker(), "bills", SubscriptionOptions.defaults());
            shop.start(app ->
                    app.subscribe(
                            "orders",
                            order -> app.broker().publish("bills", order.message()),
                            SubscriptionOptions.defaults()));
            shop.broker().publish("orders", Message.of("tea"));

            Eventually.eventually(() -> toTest.contains("tea"));
        }
    }

    @Test
    void eachServiceHasItsOwnDatabase() {
        var urls = new ArrayList<String>();
        try (var shop = TestSystem.of()) {
            shop.databases(List.of("first", "second").iterator()::next)
                    .start(app -> urls.add(app.settings().get(URL)))
                    .start(app -> urls.add(app.settings().get(URL)));
        }
        assertThat(urls).containsExactly("first", "second");
    }

    @Test
    void oneDatabaseForAllIsRefused() {
        assertThatThrownBy(() -> TestSystem.with(Settings.none().with(URL, "jdbc:h2:mem:all")))
                .hasMessageContaining("databases(server::newDatabase)");
    }

    @Test
    void aFailedStartStopsTheEarlierServices() {
        var isStopped = new AtomicBoolean();
        var shop = TestSystem.of(app -> app.beforeStop(() -> isStopped.set(true)));

        assertThatThrownBy(() -> shop.start(app -> get(app, "catalog")))
                .hasMessageStartingWith("no node of catalog is known");
        assertThat(isStopped).isTrue();
    }

    @Test
    void aServiceHasAnAddressForAnyHttpClient() throws Exception {
        try (var shop =
                        TestSystem.of(
                                TestSystemTest::catalog,
                                app -> app.serve(routes("menu", () -> "tea")));
                var http = HttpClient.newHttpClient()) {
            var menu = HttpRequest.newBuilder(URI.create(shop.address("menu") + "/it")).build();
            var catalog =
                    HttpRequest.newBuilder(URI.create(shop.address("catalog") + "/it")).build();

            assertThat(http.send(menu, BodyHandlers.ofString()).body()).isEqualTo("\"tea\"");
            assertThat(http.send(catalog, BodyHandlers.ofString()).statusCode()).isEqualTo(401);
            assertThat(shop.address())
                    .isEqualTo(shop.address("menu"))
                    .startsWith("http://127.0.0.1:");
            assertThatThrownBy(() -> shop.address("bills")).hasMessageContaining("[catalog, menu]");
        }
    }

    @Test
    void aCallIsRetriedUnlessTheDefaultsAreEarlier() {
        var calls = new AtomicInteger();
        try (var shop = TestSystem.of(TestSystemTest::orders, failing(calls, 1))) {
            assertThat(get(shop, "orders")).isEqualTo("tea");
            assertThat(calls).hasValue(2);
        }
        try (var shop =
                TestSystem.with(Settings.none().with(Option.text("GDD_DEFAULTS", ""), "0.5.0"))
                        .start(failing(new AtomicInteger(), 1))) {
            assertThatThrownBy(() -> get(shop, "catalog")).hasMessageStartingWith("503");
        }
    }

    @Test
    void theCircuitBreakerOpens() {
        var calls = new AtomicInteger();
        try (var shop = TestSystem.of(failing(calls, 1_000))) {
            var client = shop.client("catalog").failFast();
            for (int i = 0; i < 30; i++) {
                assertThatThrownBy(() -> client.json(Call.of("GetIt", "GET", "/it"), TEXT))
                        .isInstanceOf(ServiceException.class);
            }

            assertThat(calls).hasValueBetween(1, 29);
        }
    }

    private static Consumer<Application> failing(AtomicInteger calls, int times) {
        return app ->
                app.serve(
                        routes(
                                "catalog",
                                () -> {
                                    if (calls.incrementAndGet() <= times) {
                                        throw new Fault(503, "catalog.busy", "Later.");
                                    }
                                    return "tea";
                                }));
    }

    @Test
    void aStoppedClockMovesOnlyWhenTheTestSaysSo() {
        var start = Instant.parse("2020-02-29T12:00:00Z");
        var times = new CopyOnWriteArrayList<Instant>();
        try (var shop = TestSystem.of().stopClock().setClock(start)) {
            shop.start(app ->
                    app.job(
                            Job.of(
                                    "note",
                                    Schedule.every(Duration.ofHours(1)),
                                    () -> times.add(app.clock().instant()))));
            shop.setClock(start.plusSeconds(7_200));

            assertThat(times).containsExactly(start.plusSeconds(3_600), start.plusSeconds(7_200));
            assertThatThrownBy(() -> shop.setClock(start)).hasMessageContaining("cannot go back");
        }
    }

    @Test
    void codeAfterTheStartIsServedAndKeepsTheGracefulStop() {
        var steps = new ArrayList<String>();
        var app = Application.onFreePort(Settings.none()).serve(routes("menu", () -> "tea"));
        app.afterStart(() -> steps.add(get(app, "menu")))
                .afterStart(() -> {
                    throw new IllegalStateException("no milk");
                })
                .beforeStop(() -> steps.add("stop"));

        assertThatThrownBy(app::start).hasMessage("no milk");
        assertThat(steps).containsExactly("tea", "stop");
    }

    private static Application orders(Application app) {
        return app.serve(routes("orders", () -> get(app, "catalog")));
    }

    private static Application catalog(Application app) {
        var routes = routes("catalog", () -> "tea for " + CallScope.current().caller().name());
        return app.serve(routes.allowing(Access.roles("buyer")));
    }

    private static Routes routes(String name, Supplier<String> text) {
        return Routes.of(name, TestSystemTest.class)
                .route(Route.of("GetIt", "GET", "/it", _ -> Response.json(TEXT, text.get())));
    }

    private static String get(ServiceClients clients, String service) {
        return clients.client(service).json(Call.of("GetIt", "GET", "/it"), TEXT);
    }
}
