package io.doudou.app;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Unreachable;
import io.doudou.http.Opened;
import io.doudou.http.Response;
import io.doudou.http.Routes;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The services of one {@code .proto} package run in different programs, each as node 1. */
@SuppressWarnings("deprecation") // Backbone
class SplitPackageTest {

    private interface Cart {}

    private interface Checkout {}

    @AutoClose private final Opened opened = new Opened();

    private final Backbone backbone = opened.add(Backbone.inMemory());

    @Test
    void eachCallReachesTheProgramWithItsServiceAlsoFromTheOtherProgram() {
        var programs =
                List.of(
                        serving(Cart.class),
                        serving(Checkout.class),
                        opened.add(Local.application(backbone)));
        for (var caller : programs) {
            for (var service : List.of("Cart", "Cart", "Checkout", "Checkout")) {
                assertThat(call(caller, service)).containsEntry("name", service);
            }
        }
    }

    @Test
    void aServiceWhoseProgramIsDownIsUnreachable() {
        var checkout = serving(Checkout.class);
        assertThatThrownBy(() -> call(checkout, "Cart"))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("no node of shop.v1 serves this method");
    }

    private Application serving(Class<?> contract) {
        var name = contract.getSimpleName();
        var shapes = shapes(name);
        var route =
                Procedures.unary(name + ".Get", _ -> Response.json(TEXTS, Map.of("name", name)));
        return opened.add(Application.with(Local.settings(Map.of("GDD_NODE_ID", "1")), backbone))
                .serve(Routes.of("shop.v1", contract).route(route).shaped(() -> shapes))
                .start();
    }

    private static Map<String, String> call(Application caller, String service) {
        var call = Procedures.call(service + ".Get", shapes(service));
        return caller.client("shop.v1").json(call.body("request", TEXTS, Map.of()), TEXTS);
    }

    private static ServiceShapes shapes(String service) {
        return ServiceShapes.of("shop.v1")
                .fromProto()
                .record("Name")
                .field("name", Cardinality.ONE, FieldKind.STRING)
                .procedure(service + ".Get", "Name", "Name")
                .build();
    }
}
