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

/** Serves {@link ShelfService2}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ShelfService2Routes {

    private final ShelfService2 service;

    private ShelfService2Routes(ShelfService2 service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(ShelfService2 service) {
        var routes = new ShelfService2Routes(service);
        return Routes.of("shelfservice2", ShelfService2.class)
                .documented(ShelfService2.class::getResourceAsStream)
                .shaped(ShelfService2Shapes::shapes)
                .version("Api-Version", "2")
                .route(
                        Route.of("Shelf", "GET", "/shelves/{id}", routes::shelf)
                                .procedure("ShelfService2.Shelf", Passing.NAMED));
    }

    private Response shelf(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        input.throwIfInvalid();
        return Response.json(request, ShelfService2Json.SHELF, service.shelf(id));
    }
}
