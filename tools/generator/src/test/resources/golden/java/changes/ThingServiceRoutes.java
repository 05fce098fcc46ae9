package changes;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link ThingService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ThingServiceRoutes {

    private final ThingService service;

    private ThingServiceRoutes(ThingService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(ThingService service) {
        var routes = new ThingServiceRoutes(service);
        return Routes.of("thingsvc", ThingService.class)
                .documented(ThingService.class::getResourceAsStream)
                .shaped(ThingServiceShapes::shapes)
                .route(
                        Route.of("Change", "PATCH", "/things/{id}", routes::change)
                                .consuming(MediaType.JSON));
    }

    private Response change(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        var change = input.body("change", ThingServiceJson.THING_CHANGE);
        input.throwIfInvalid();
        return Response.json(request, ThingServiceJson.THING_CHANGE, service.change(id, change));
    }
}
