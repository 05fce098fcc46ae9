package evolving;

import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link EvolvingService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class EvolvingServiceRoutes {

    private final EvolvingService service;

    private EvolvingServiceRoutes(EvolvingService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(EvolvingService service) {
        var routes = new EvolvingServiceRoutes(service);
        return Routes.of("evolvingsvc", EvolvingService.class)
                .documented(EvolvingService.class::getResourceAsStream)
                .shaped(EvolvingServiceShapes::shapes)
                .route(
                        Route.of("Orders", "POST", "/orders", routes::postOrders)
                                .consuming(MediaType.JSON)
                                .procedure("EvolvingService.PostOrders", Passing.BODY))
                .route(
                        Route.of("Account", "POST", "/account", routes::postAccount)
                                .consuming(MediaType.JSON)
                                .procedure("EvolvingService.PostAccount", Passing.BODY))
                .route(
                        Route.of("CreateId", "POST", "/create/id", routes::createId)
                                .consuming(MediaType.FORM)
                                .procedure("EvolvingService.CreateId", Passing.NAMED));
    }

    private Response postOrders(Request request) {
        var input = Input.of(request);
        var orders = input.body("orders", EvolvingServiceJson.LIST_OF_ORDER);
        input.throwIfInvalid();
        return Response.json(
                request, EvolvingServiceJson.LIST_OF_ORDER, service.postOrders(orders));
    }

    private Response postAccount(Request request) {
        var input = Input.of(request);
        var account = input.body("account", EvolvingServiceJson.ACCOUNT);
        input.throwIfInvalid();
        return Response.json(request, EvolvingServiceJson.ACCOUNT, service.postAccount(account));
    }

    private Response createId(Request request) {
        var input = Input.of(request);
        var size = input.form("size").required(EvolvingServiceJson.SIZE_SCALAR);
        input.throwIfInvalid();
        return Response.json(request, EvolvingServiceJson.LONG_TEXT, service.createId(size));
    }
}
