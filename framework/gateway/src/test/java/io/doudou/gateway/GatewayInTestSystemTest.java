package io.doudou.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.fault.ErrorBody;
import io.doudou.fault.Fault;
import io.doudou.gateway.routing.GatewayRoutes;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;

/** A test reaches its services through their gateway. */
class GatewayInTestSystemTest {

    public record ShopError(String error) implements ErrorBody {
        public static ShopError of(Fault fault, String path) {
            return new ShopError(fault.code());
        }
    }

    @Test
    void theAddressOfTheGatewayHasThePublicRoutesAtOnce() throws Exception {
        try (var shop = TestSystem.of(GatewayInTestSystemTest::menu, Gateway::on)) {
            assertThat(get(shop.address() + "/tea")).isEqualTo("200 \"Sencha\"");
            assertThat(shop.address("gateway"))
                    .isEqualTo(shop.address())
                    .isNotEqualTo(shop.address("menu"));
        }
    }

    @Test
    void theAnnotationOnItsClassGivesTheGatewayTheFormOfTheCompany() throws Exception {
        try (var log = new LogLines(GatewayRoutes.class);
                var shop = TestSystem.of(GatewayInTestSystemTest::menu, ShopDoor::open)) {
            assertThat(get(shop.address() + "/tea")).startsWith("401 {\"error\":");
            assertThat(get(shop.address() + "/coffee"))
                    .isEqualTo("404 {\"error\":\"route.unknown\"}");
            log.await("route added");
            assertThat(log.with("has @Errors")).isEmpty();
        }
    }

    @Test
    void soDoesAnInterfaceThatTheGatewayServes() throws Exception {
        try (var log = new LogLines(GatewayRoutes.class);
                var shop =
                        TestSystem.of(
                                GatewayInTestSystemTest::menu,
                                app ->
                                        Gateway.on(app)
                                                .authenticate(_ -> Optional.empty())
                                                .serve(DoorErrorsRoutes.of(new DoorErrors() {})))) {
            assertThat(get(shop.address() + "/tea")).startsWith("401 {\"error\":");
            log.await("route added");
            assertThat(log.with("has @Errors")).isEmpty();
        }
    }

    @Test
    void aGatewayWithoutThatFormSaysHowToGetIt() throws Exception {
        try (var log = new LogLines(GatewayRoutes.class);
                var _ = TestSystem.of(GatewayInTestSystemTest::menu, Gateway::on)) {
            assertThat(log.await("menu has @Errors").getMessage())
                    .contains("on the gateway's class Main");
        }
    }

    private static void menu(Application app) {
        app.serve(TeaMenuRoutes.of(() -> "Sencha"));
    }

    private static String get(String url) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var response =
                    http.send(
                            HttpRequest.newBuilder(URI.create(url)).build(),
                            BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }
}
