package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.codec.Scalar;
import io.doudou.http.Access;
import io.doudou.http.Call;
import io.doudou.http.Expected;
import io.doudou.http.LoginScheme;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** Work for all tenants makes no call that would be served for only one. */
@Isolated("counts the lines of a logger that all tests share")
class AllTenantsCallsTest {

    private static final Tenant ACME = Tenant.of("acme");
    private static final Caller STAFF = Caller.named("staff").withAuthorization("Key staff");
    private static final Caller ANN =
            Caller.named("ann").withTenant(ACME).withAuthorization("Key ann");

    private final List<String> served = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    private enum Way {
        NETWORK,
        IN_PROCESS,
        FROM_A_TEST,
        IN_A_TEST_SYSTEM
    }

    @AfterEach
    void close() throws Exception {
        for (var each : opened.reversed()) {
            each.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCallForOneTenantOrOfACallerWithoutOneIsSent(Way way) {
        var client = client(way, "0.7.0");

        forAll(ANN, () -> ACME.run(() -> client.none(count())));
        forAll(STAFF, () -> client.none(count()));
        forAll(ANN, () -> Caller.PROGRAM.run(() -> client.none(count())));

        assertThat(served).containsExactly("acme", "none", "none");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FROM_A_TEST")
    void aCallWithALoginOfItsOwnIsSent(Way way) {
        var client = client(way, "0.7.0");

        forAll(ANN, () -> client.none(count().header("Authorization", Scalar.STRING, "Key staff")));

        assertThat(served).containsExactly("none");
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatWouldGetTheCallersTenantIsNotSent(Way way) {
        var client = client(way, "0.7.0");

        assertThatThrownBy(() -> forAll(ANN, () -> client.none(count())))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("Count of orders", "Tenant.of(id)", "Caller.PROGRAM");
        assertThat(served).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void earlierDefaultsSendItAndWarnOnce(Way way) {
        var client = client(way, "0.6.0");
        try (var log = new LogLines("io.doudou.app")) {
            forAll(ANN, () -> client.none(count()));
            forAll(ANN, () -> client.none(count()));

            assertThat(served).containsExactly("acme", "acme");
            assertThat(log.with("doudou.defaults 0.7.0")).hasSize(1);
        }
    }

    @Test
    void aServiceThatGetsNoCredentialsIsCalled() {
        var thirdParty = overNetwork(Map.of());
        var own = client(Way.NETWORK, "0.7.0");

        forAll(ANN, () -> thirdParty.none(count()));
        forAll(Caller.named("bob").withTenant(ACME), () -> own.none(count()));

        assertThat(served).containsExactly("none", "none");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NETWORK")
    void theStandInOfAThirdPartyIsCalled(Way way) {
        var client = client(way, "0.7.0");

        forAll(ANN, () -> client.none(count().remote(Expected.ANY)));

        assertThat(served).hasSize(1);
    }

    private static void forAll(Caller caller, Runnable work) {
        caller.run(() -> Tenant.ALL.run(work));
    }

    private static Call count() {
        return Call.of("Count", "POST", "/count");
    }

    private ServiceClient client(Way way, String defaults) {
        var settings = Map.of("GDD_DEFAULTS", defaults);
        return switch (way) {
            case NETWORK ->
                    overNetwork(Map.of("GDD_DEFAULTS", defaults, "GDD_LOGIN_FORWARD", "orders"));
            case IN_PROCESS -> orders(open(Local.application(settings))).start().client("orders");
            case FROM_A_TEST -> system(settings).client("orders");
            case IN_A_TEST_SYSTEM -> {
                var client = new AtomicReference<ServiceClient>();
                system(settings).start(it -> client.set(withLogin(it).client("orders")));
                yield client.get();
            }
        };
    }

    private TestSystem system(Map<String, String> settings) {
        return open(TestSystem.with(Local.settings(settings))).start(this::orders);
    }

    private ServiceClient overNetwork(Map<String, String> settings) {
        var all = new HashMap<>(settings);
        all.put("ORDERS", orders(open(Local.application(Map.of()))).start().address());
        return withLogin(open(Local.application(all))).client("orders");
    }

    private Application orders(Application application) {
        var count =
                Route.of(
                        "Count",
                        "POST",
                        "/count",
                        _ -> {
                            served.add(Tenant.find().map(Tenant::id).orElse("none"));
                            return Response.noContent();
                        });
        return withLogin(application)
                .serve(Routes.of("orders", getClass()).route(count.allowing(Access.ANYONE)));
    }

    private static Application withLogin(Application application) {
        var callers = Map.of("Key ann", ANN, "Key staff", STAFF);
        return application.authenticate(
                LoginScheme.header("Authorization"),
                request -> request.headers().first("Authorization").map(callers::get));
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }
}
