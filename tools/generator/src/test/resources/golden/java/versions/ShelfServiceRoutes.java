package versions;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link ShelfService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
public final class ShelfServiceRoutes {

    private final ShelfService service;

    private ShelfServiceRoutes(ShelfService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(ShelfService service) {
        var routes = new ShelfServiceRoutes(service);
        return Routes.of("shelfsvc", ShelfService.class)
                .documented(ShelfService.class::getResourceAsStream)
                .shaped(ShelfServiceShapes::shapes)
                .version("Api-Version", "1")
                .route(
                        Route.of("Shelf", "GET", "/shelves/{id}", routes::shelf)
                                .procedure("ShelfService.Shelf", Passing.NAMED)
                                .deprecated("2026-01-01", "2027-06-30"))
                .route(
                        Route.of("Halls", "GET", "/halls", routes::halls)
                                .procedure("ShelfService.Halls", Passing.NAMED)
                                .deprecated("2026-01-01", "2027-06-30"));
    }

    @SuppressWarnings({"deprecation", "removal"})
    private Response shelf(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        input.throwIfInvalid();
        return Response.json(request, ShelfServiceJson.LIST_OF_STRING, service.shelf(id));
    }

    @SuppressWarnings({"deprecation", "removal"})
    private Response halls(Request request) {
        return Response.json(request, ShelfServiceJson.LIST_OF_STRING, service.halls());
    }
}
