package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.Backbone;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Request;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Access rules hold in every protocol, and the caller is propagated to other services. */
@SuppressWarnings("deprecation") // Backbone
class ProtocolsTest {

    @AutoClose private final Services services = new Services();

    private Caller caller(String name, String... roles) {
        var token = services.issuer().token(name, "library", roles);
        return Caller.named(name).withAuthorization("Bearer " + token);
    }

    private static String greet(Caller caller, ServiceClient greeter) {
        return CallScope.NONE.with(caller).call(() -> Greeter.greet(greeter, 2));
    }

    private static void assertRefused(Caller caller, ServiceClient greeter, int status) {
        assertThatThrownBy(() -> greet(caller, greeter))
                .isInstanceOfSatisfying(
                        Fault.class, it -> assertThat(it.status()).isEqualTo(status));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void onlyLibrariansGetThrough(String protocol) {
        var service = services.application(Map.of()).serve(Greeter.routes()).start();
        var address = service.address().replaceFirst("http", protocol);
        var others = Map.of("GREETER", address, "GDD_LOGIN_FORWARD", "greeter");
        var greeter = services.application(others).client("greeter");

        assertThat(greet(caller("grace", "librarian"), greeter)).isEqualTo("grace grace");
        assertRefused(caller("ada", "reader"), greeter, 403);
        assertRefused(Caller.UNKNOWN, greeter, 401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp"})
    void aDownstreamServiceKnowsTheCaller(String protocol) {
        var downstream = services.application(Map.of()).serve(Greeter.routes()).start();
        var address = downstream.address().replaceFirst("http", protocol);
        var front =
                services.application(Map.of("GREETER", address, "GDD_LOGIN_FORWARD", "greeter"));
        var next = front.client("greeter");
        front.serve(Greeter.routes(times -> Greeter.greet(next, times)).named("front")).start();
        var outside = Map.of("FRONT", front.address(), "GDD_LOGIN_FORWARD", "*");
        var greeter = services.application(outside).client("front");

        assertThat(greet(caller("grace", "librarian"), greeter)).isEqualTo("grace grace");
    }

    @Test
    void aServiceThatARegistryFindsGetsTheTokenOfItsCaller() {
        var environment =
                Map.of(
                        "GDD_LOGIN_ISSUER",
                        services.issuer().url(),
                        "GDD_LOGIN_AUDIENCE",
                        "library");
        var settings = Settings.load(new String[0], environment, Path.of("no-such-folder"));
        try (var backbone = Backbone.inMemory();
                var service = Application.with(settings, backbone);
                var other = Application.with(settings, backbone)) {
            service.serve(Greeter.routes()).start();
            var greeter = other.client("greeter");

            assertThat(greet(caller("grace", "librarian"), greeter)).isEqualTo("grace grace");
            assertRefused(caller("ada"), greeter, 403);
        }
    }

    @Test
    void credentialsOfACustomAuthenticatorAreForwarded() {
        var downstream = services.plain(Map.of()).authenticate(ProtocolsTest::badge);
        downstream.serve(Greeter.routes()).start();
        var settings = Map.of("GREETER", downstream.address(), "GDD_LOGIN_FORWARD", "greeter");
        var front = services.plain(settings).authenticate(ProtocolsTest::badge);
        var greeter = front.client("greeter");

        var grace = Caller.named("grace").withAuthorization("Badge grace");

        assertThat(greet(grace, greeter)).isEqualTo("grace grace");
    }

    private static Optional<Caller> badge(Request request) {
        return request.headers()
                .first("Authorization")
                .filter(credentials -> credentials.startsWith("Badge "))
                .map(credentials ->
                        Caller.named(credentials.substring("Badge ".length()))
                                .withRoles("librarian")
                                .withAuthorization(credentials));
    }

    @Test
    void aServiceWithAConfiguredAddressGetsNoTokenByDefault() {
        var seen = new AtomicReference<>("");
        var other = services.plain(Map.of());
        other.authenticate(request -> {
            seen.set(request.headers().first("Authorization").orElse("none"));
            return Optional.of(Caller.named("x").withRoles("librarian"));
        });
        other.serve(Greeter.routes()).start();
        var greeter = services.application(Map.of("GREETER", other.address())).client("greeter");

        assertThat(greet(caller("grace"), greeter)).isEqualTo("x x");
        assertThat(seen).hasValue("none");
    }

    @Test
    void onlyCallsWithoutACallerHaveATokenOfTheProgram() {
        var service =
                services.application(Map.of("GDD_LOGIN_ROLES", "roles"))
                        .serve(Greeter.routes())
                        .start();
        var program =
                services.application(
                        Map.of(
                                "GREETER", service.address(),
                                "GDD_LOGIN_FORWARD", "greeter",
                                "GDD_LOGIN_CLIENT_ID", "librarian",
                                "GDD_LOGIN_CLIENT_SECRET", "secret",
                                "GDD_LOGIN_CLIENT_FIELDS", "audience=library"));
        var greeter = program.client("greeter");

        assertThat(Greeter.greet(greeter, 1)).isEqualTo("librarian");
        assertThat(Greeter.greet(greeter, 2)).isEqualTo("librarian librarian");
        assertThat(services.issuer().tokenRequests()).isEqualTo(1);
        assertThat(greet(caller("grace", "librarian"), greeter)).isEqualTo("grace grace");
        assertRefused(caller("ada", "reader"), greeter, 403);
    }

    @Test
    void argumentsOfUnknownCallersAreNotRead() throws Exception {
        var service = services.application(Map.of()).serve(Greeter.routes()).start();
        try (var http = HttpClient.newHttpClient()) {
            var broken =
                    HttpRequest.newBuilder(URI.create(service.address() + "/"))
                            .headers("Content-Type", "application/json")
                            .headers("Micro-Endpoint", "Greeter.Greet")
                            .POST(BodyPublishers.ofString("{no json"));

            var unknown = http.send(broken.build(), BodyHandlers.ofString());
            var token = services.issuer().token("grace", "library", "librarian");
            var known =
                    http.send(
                            broken.header("Authorization", "Bearer " + token).build(),
                            BodyHandlers.ofString());

            assertThat(unknown.headers().firstValue("Micro-Error").orElse(unknown.body()))
                    .contains("401");
            assertThat(known.headers().firstValue("Micro-Error").orElse(known.body()))
                    .contains("400");
        }
    }
}
