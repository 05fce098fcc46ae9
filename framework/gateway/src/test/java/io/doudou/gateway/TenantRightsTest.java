package io.doudou.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.call.Attribution;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.http.Access;
import io.doudou.http.Filter;
import io.doudou.http.LoginScheme;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** Who may work for which tenant, at a service and through its gateway. */
class TenantRightsTest {

    private static final Tenant ACME = Tenant.of("acme");
    private static final Map<String, Caller> USERS =
            Map.of(
                    "ann",
                    Caller.named("ann").withTenant(ACME),
                    "bob",
                    Caller.named("bob").withTenant(Tenant.of("bolt")),
                    "nils",
                    Caller.named("nils"),
                    "billing",
                    Caller.named("billing").withRoles("program"));

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster();
    private static Application shop;
    private static Application gateway;

    @BeforeAll
    static void start() throws Exception {
        Filter byHost = (request, next) -> ACME.call(() -> next.handle(request));
        shop = CLUSTER.join(Map.of("GDD_LOGIN_TENANT_ROLE", "program"));
        shop.authenticate(
                LoginScheme.header("X-User"),
                request -> request.headers().first("X-User").map(USERS::get));
        shop.serve(
                        routes("hosted")
                                .route(route("ruled").allowing(Access.LOGGED_IN))
                                .route(route("page").allowing(Access.ANYONE))
                                .filtered(byHost))
                .serve(
                        routes("all")
                                .filtered((request, next) ->
                                        Tenant.ALL.call(() -> next.handle(request))))
                .serve(
                        routes("granted")
                                .filtered((request, next) ->
                                        Caller.current()
                                                .withTenant(ACME)
                                                .call(() -> next.handle(request))))
                .serve(routes("plain"))
                .start();
        gateway = Gateway.on(CLUSTER.join(Map.of())).start();
        CLUSTER.await(gateway, "/plain", 401);
    }

    private static Routes routes(String name) {
        return Routes.of(name, TenantRightsTest.class).route(route(name));
    }

    private static Route route(String name) {
        return Route.of(
                        name,
                        "GET",
                        "/" + name,
                        request -> {
                            var response =
                                    Response.content(
                                            "text/plain",
                                            ("for " + Tenant.current()).getBytes(UTF_8));
                            return request.headers()
                                    .first("X-Cache")
                                    .map(it -> response.with("Cache-Control", it))
                                    .orElse(response);
                        })
                .producing(MediaType.ANY)
                .asPublic();
    }

    @ParameterizedTest
    @CsvSource({
        "/hosted, ann, for acme",
        "/hosted, bob, tenant.denied",
        "/hosted, nils, tenant.denied",
        "/hosted, billing, for acme",
        "/ruled, bob, tenant.denied",
        "/ruled, nils, tenant.denied",
        "/page, bob, for acme",
        "/page, nobody, for acme",
        "/all, ann, tenant.denied",
        "/granted, bob, for acme"
    })
    void aFilterOfAServiceChoosesOnlyAGrantedTenant(String path, String user, String result)
            throws Exception {
        assertThat(CLUSTER.get(shop, path, "X-User", user).body()).contains(result);
    }

    @ParameterizedTest
    @CsvSource({"billing, for acme", "ann, for acme", "bob, tenant.denied", "nils, tenant.missing"})
    void theGatewayPassesANamedTenantOnForTheServiceToJudge(String user, String result)
            throws Exception {
        assertThat(
                        CLUSTER.get(
                                        gateway,
                                        "/plain",
                                        "X-User",
                                        user,
                                        Attribution.TENANT_HEADER,
                                        "acme")
                                .body())
                .contains(result);
    }

    @Test
    void aResponseToAnAuthenticatedCallerIsPrivateUnlessItsMethodSaysOtherwise() throws Exception {
        assertThat(cacheControl("X-User", "ann")).containsExactly("private");
        assertThat(cacheControl("X-User", "ann", "X-Cache", "max-age=60"))
                .containsExactly("private, max-age=60");
        assertThat(cacheControl("X-User", "ann", "X-Cache", "public, max-age=60"))
                .containsExactly("public, max-age=60");
        assertThat(cacheControl("X-Cache", "max-age=60")).containsExactly("max-age=60");
        assertThat(
                        CLUSTER.get(gateway, "/plain", "X-User", "ann", "X-Cache", "max-age=60")
                                .headers()
                                .allValues("Vary")
                                .toString())
                .contains("Authorization, Cookie, X-User");
    }

    private static List<String> cacheControl(String... headers) throws Exception {
        return CLUSTER.get(shop, "/page", headers).headers().allValues("Cache-Control");
    }
}
