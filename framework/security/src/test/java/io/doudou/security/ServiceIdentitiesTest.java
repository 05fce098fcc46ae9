package io.doudou.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.http.Access;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.system.ServiceIdentities;
import io.doudou.system.SystemOptions;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.Wiring;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A method admits a program of the system by its name, and nobody else. */
class ServiceIdentitiesTest {

    private static final Wiring SYSTEM = system();

    @AutoClose private final Services services = new Services();
    private final Application orders =
            services.application(
                    variables("orders", "GDD_LOGIN_API_KEYS", "eve:3f9c1e:service:shipping"));

    @BeforeEach
    void startOrders() {
        var routes =
                Routes.of("orders", Who.class)
                        .route(route("/packing").allowing(Access.roles("service:shipping")))
                        .route(route("/own"))
                        .route(
                                Route.of(
                                                "Hop",
                                                "GET",
                                                "/hop",
                                                _ ->
                                                        Response.content(
                                                                "text/plain",
                                                                "then "
                                                                        + get(
                                                                                orders.client(
                                                                                        "orders"),
                                                                                "/own")))
                                        .allowing(Access.roles("service:shipping")));
        orders.serve(routes).start();
    }

    @Test
    void aProgramIsAdmittedForItsOwnWorkAlone() {
        var shipping = client("shipping");

        assertThat(Caller.PROGRAM.call(() -> get(shipping, "/packing")))
                .isEqualTo("service:shipping");
        assertThat(Caller.UNKNOWN.call(() -> get(shipping, "/packing"))).isEqualTo("401");
        assertThat(Caller.named("ada").call(() -> get(shipping, "/packing"))).isEqualTo("401");
    }

    @Test
    void anIdentityOpensNoOtherMethod() {
        assertThat(Caller.PROGRAM.call(() -> get(client("shipping"), "/own"))).isEqualTo("401");
        assertThat(Caller.PROGRAM.call(() -> get(client("shipping"), "/hop")))
                .isEqualTo("then 401");
        assertThat(Caller.PROGRAM.call(() -> get(client("mail"), "/packing"))).isEqualTo("401");
    }

    @Test
    void noProgramSignsAsAnother() throws Exception {
        var own = identity("shipping");
        var ofMail = identity("mail").replace("mail:", "shipping:");

        assertThat(status(own, "orders", Ticker.system())).isEqualTo(200);
        assertThat(status(ofMail, "orders", Ticker.system())).isEqualTo(401);
    }

    @Test
    void aTokenIsOfNoUseAtAnotherServiceOrLater() throws Exception {
        var inThePast = new ManualTicker();
        assertThat(inThePast.now()).isBefore(Ticker.system().now().minus(Duration.ofHours(1)));

        assertThat(status(identity("shipping"), "catalog", Ticker.system())).isEqualTo(401);
        assertThat(status(identity("shipping"), "orders", inThePast)).isEqualTo(401);
    }

    @Test
    void noOtherLoginGrantsTheRole() throws Exception {
        assertThat(services.get(orders, "/own", "X-API-Key", "3f9c1e").statusCode()).isEqualTo(200);
        assertThat(services.get(orders, "/packing", "X-API-Key", "3f9c1e").statusCode())
                .isEqualTo(403);
    }

    @Test
    void aDamagedKeyStopsTheStartAndIsNotShown() {
        assertThatThrownBy(() ->
                        services.application(Map.of(SystemOptions.IDENTITY.key(), "mail:c2VjcmV0"))
                                .start())
                .hasMessageContaining("GDD_SYSTEM_IDENTITY must have the form")
                .hasMessageNotContaining("c2VjcmV0");
    }

    private int status(String identity, String service, Ticker clock) throws Exception {
        var signer =
                new SignedIdentities(
                        () -> Settings.none().with(SystemOptions.IDENTITY, identity), clock);
        return services.get(
                        orders,
                        "/packing",
                        ServiceIdentities.HEADER,
                        signer.tokenFor(service).orElseThrow())
                .statusCode();
    }

    private ServiceClient client(String program) {
        var variables = variables(program, "ORDERS", orders.address());
        variables.put("GDD_LOGIN_FORWARD", "orders");
        return services.application(variables).start().client("orders");
    }

    private static String get(ServiceClient client, String path) {
        try {
            return client.text(Call.of("Get", "GET", path));
        } catch (Fault refused) {
            return String.valueOf(refused.status());
        }
    }

    private static Route route(String path) {
        return Route.of(
                "Get" + path.substring(1),
                "GET",
                path,
                _ -> Response.content("text/plain", Caller.current().name()));
    }

    private static String identity(String program) {
        return String.join(
                "", SYSTEM.identityOf(SYSTEM.model().program(program).orElseThrow()).values());
    }

    private static Map<String, String> variables(String program, String key, String value) {
        var place = new Wiring.Place("1", program, List.of(), false, _ -> false);
        var variables =
                new HashMap<>(SYSTEM.of(SYSTEM.model().program(program).orElseThrow(), place));
        variables.put(key, value);
        return variables;
    }

    private static Wiring system() {
        var programs =
                List.of(
                        program("orders", "shipping", "mail"),
                        program("shipping"),
                        program("mail"));
        return new Wiring(new SystemModel("shop", programs), new SystemKeys(Map.of()));
    }

    private static SystemProgram program(String name, String... admitted) {
        var events = new SystemProgram.Events(Set.of(), Set.of(), Set.of());
        return new SystemProgram(
                name, Set.of(name), Set.of(), List.of(), Set.of(admitted), events, Set.of());
    }
}
