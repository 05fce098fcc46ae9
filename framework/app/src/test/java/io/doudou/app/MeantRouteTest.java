package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.Scalar;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Old and new nodes at fixed addresses, which announce nothing, run only the method that is meant.
 */
class MeantRouteTest {

    /** More than a call has retries. */
    private static final int OLD_NODES = 4;

    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final List<Application> applications = new ArrayList<>();

    @AfterEach
    void close() {
        applications.reversed().forEach(Application::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/users/count", "/orders"})
    void aNewMethodFindsTheNewNode(String path) {
        var client = oldNodesAndOneWith(path);
        for (int i = 0; i < 10; i++) {
            client.none(Call.of("New", "POST", path).declared());
        }
        assertThat(ran).hasSize(10).containsOnly(path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/users/count", "/orders"})
    void aBodyThatCanBeReadOnlyOnceIsNotSpentOnAnOldNode(String path) {
        var client = oldNodesAndOneWith(path);
        for (int i = 0; i < 10; i++) {
            client.none(
                    Call.of("New", "POST", path)
                            .declared()
                            .content("text/plain", new ByteArrayInputStream(new byte[8])));
        }
        assertThat(ran).hasSize(10).containsOnly(path);
    }

    @Test
    void aMethodThatNoNodeHasIsRefused() {
        var client = client(node("/users/{name}") + "," + node("/users/{name}"));
        assertThatThrownBy(() -> client.none(Call.of("Count", "POST", "/users/count").declared()))
                .isInstanceOf(Fault.class)
                .hasMessageContaining("no route POST /users/count");
        assertThat(ran).isEmpty();
    }

    @Test
    void namesOfVariablesAndTheBaseUrlDoNotMatter() {
        client(node("/{tenant}/users/{name}") + "/acme")
                .none(
                        Call.of("Renamed", "POST", "/users/{名字}")
                                .declared()
                                .path("名字", Scalar.STRING, "count"));
        assertThat(ran).containsExactly("/{tenant}/users/{name}");
    }

    @ParameterizedTest
    @CsvSource({"'', is empty", "count, leads to the route /users/count"})
    void aValueThatLeadsToAnotherRouteIsRefused(String value, String reason) {
        var client = client(node("/users", "/users/count", "/users/{name}"));

        assertThatThrownBy(() -> client.none(user(value)))
                .isInstanceOfSatisfying(Fault.class, it -> assertThat(it.status()).isEqualTo(400))
                .hasMessageContaining(reason);
        client.none(user("ann"));

        assertThat(ran).containsExactly("/users/{name}");
    }

    @Test
    void aLastSlashIsRefusedOnlyWhereAVariableIsMissing() {
        var client = client(node("/users", "/users/{name}", "/orders"));

        assertThatThrownBy(() -> client.none(Call.of("Plain", "POST", "/users/")))
                .hasMessageContaining("last path variable of POST /users/{name} is empty");
        client.none(Call.of("Plain", "POST", "/orders/"));

        assertThat(ran).containsExactly("/orders");
    }

    @Test
    void earlierDefaultsWarnOfAValueThatMayMeanTheOtherRoute() {
        var client =
                client(
                        node(
                                Map.of("GDD_DEFAULTS", "0.5.0"),
                                "/users",
                                "/users/me",
                                "/users/{name}"));
        try (var log = new LogLines("io.doudou.http.dispatch")) {
            client.none(user("me"));
            client.none(Call.of("Plain", "POST", "/users/"));
            assertThatThrownBy(() -> client.none(user(""))).hasMessageContaining("is empty");

            assertThat(ran).containsExactly("/users/me", "/users");
            assertThat(log.with("a 400 from doudou.defaults 0.6.0 on")).hasSize(2);
        }
    }

    @Test
    void aBodyThatItsMethodWouldNotReadIsRefused() {
        Handler handler =
                request -> {
                    ran.add(Input.of(request).form("q").orElse(Scalar.STRING, "all"));
                    return Response.noContent();
                };
        var routes =
                Routes.of("usersvc", getClass())
                        .route(
                                Route.of("Drop", "DELETE", "/users", handler)
                                        .procedure("Users.Drop", Passing.NAMED))
                        .route(
                                Route.of("Mail", "POST", "/users", handler)
                                        .consuming(MediaType.FORM));
        applications.add(Local.application(Map.of()).serve(routes));
        var client = client(applications.getLast().start().address().toString());
        var json = "{ \"q\": \"ann\"}";

        assertThatThrownBy(() ->
                        client.none(
                                Call.of("Drop", "DELETE", "/users")
                                        .content("application/json", json)))
                .hasMessageContaining("takes no body");
        var chunks = new ByteArrayInputStream(json.getBytes(UTF_8));
        assertThatThrownBy(() ->
                        client.none(
                                Call.of("Drop", "DELETE", "/users")
                                        .content("application/json", chunks)))
                .hasMessageContaining("takes no body");
        assertThatThrownBy(() ->
                        client.none(
                                Call.of("Mail", "POST", "/users")
                                        .content(MediaType.FORM.text(), json)))
                .hasMessageContaining("takes a form");
        client.none(
                Call.of("Drop", "DELETE", "/users")
                        .query("q", Scalar.STRING, "bob")
                        .content("application/json", "{}"));

        assertThat(ran).containsExactly("bob");
    }

    private static Call user(String name) {
        return Call.of("User", "POST", "/users/{name}")
                .declared()
                .path("name", Scalar.STRING, name);
    }

    @Test
    void aHandWrittenCallMayHaveValuesInItsPath() {
        client(node("/users/{name}")).none(Call.of("User", "POST", "/users/ann"));
        assertThat(ran).containsExactly("/users/{name}");
    }

    @Test
    void withEarlierDefaultsAnotherInterfaceMayHaveValuesInItsPath() {
        try (var log = new LogLines("io.doudou.http.client")) {
            callMe("0.2.0", "Profile.Me");
            assertThat(ran).containsExactly("me");
            assertThat(log.with("fixed segment of POST /users/me;")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"0.2.0, Users.Me", "0.3.0, Profile.Me"})
    void aNewerVersionOfTheInterfaceAndLaterDefaultsAreRefused(String defaults, String procedure) {
        assertThatThrownBy(() -> callMe(defaults, procedure))
                .hasMessageContaining("no route POST /users/me.");
        assertThat(ran).isEmpty();
    }

    private void callMe(String defaults, String procedure) {
        Handler handler =
                request -> {
                    ran.add(Input.of(request).path("name").required(Scalar.STRING));
                    return Response.noContent();
                };
        var route =
                Route.of("User", "POST", "/users/{name}", handler)
                        .procedure("Users.User", Passing.NAMED);
        try (var node =
                        Local.application(Map.of())
                                .serve(Routes.of("usersvc", getClass()).route(route))
                                .start();
                var caller =
                        Local.application(
                                Map.of("USERSVC", node.address(), "GDD_DEFAULTS", defaults))) {
            caller.client("usersvc")
                    .none(Call.of("Me", "POST", "/users/me").procedure(procedure, Passing.NAMED));
        }
    }

    private ServiceClient oldNodesAndOneWith(String path) {
        var old = Stream.generate(() -> node("/users/{name}")).limit(OLD_NODES).toList();
        return client(String.join(",", old) + "," + node("/users/{name}", path));
    }

    private ServiceClient client(String addresses) {
        applications.add(Local.application(Map.of("USERSVC", addresses)));
        return applications.getLast().client("usersvc");
    }

    private String node(String... paths) {
        return node(Map.of(), paths);
    }

    private String node(Map<String, String> settings, String... paths) {
        var routes = Routes.of("usersvc", MeantRouteTest.class);
        for (var path : paths) {
            Handler handler =
                    _ -> {
                        ran.add(path);
                        return Response.noContent();
                    };
            routes = routes.route(Route.of(path, "POST", path, handler).consuming(MediaType.WHOLE));
        }
        applications.add(Local.application(settings).serve(routes));
        return applications.getLast().start().address().toString();
    }
}
