package wholes;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link StayService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class StayServiceRoutes {

    private final StayService service;

    private StayServiceRoutes(StayService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(StayService service) {
        var routes = new StayServiceRoutes(service);
        return Routes.of("staysvc", StayService.class)
                .documented(StayService.class::getResourceAsStream)
                .shaped(StayServiceShapes::shapes)
                .route(
                        Route.of("Stay", "POST", "/stay", routes::postStay)
                                .consuming(MediaType.JSON)
                                .procedure("StayService.PostStay", Passing.BODY))
                .route(
                        Route.of("Stays", "GET", "/stays", routes::getStays)
                                .procedure("StayService.GetStays", Passing.NAMED));
    }

    private Response postStay(Request request) {
        var input = Input.of(request);
        var stay = input.body("stay", StayServiceJson.STAY);
        input.throwIfInvalid();
        return Response.json(request, StayServiceJson.STAY, service.postStay(stay));
    }

    private Response getStays(Request request) {
        var input = Input.of(request);
        var text = input.query("text").required(Scalar.STRING);
        var rangeMin = input.query("range.min").optional(Scalar.INT);
        var rangeMax = input.query("range.max").optional(Scalar.INT);
        boolean rangeGiven = rangeMin != null || rangeMax != null;
        input.check("range.min", !rangeGiven || rangeMin != null, "is required");
        input.check("range.max", !rangeGiven || rangeMax != null, "is required");
        var min = input.query("min").required(Scalar.INT);
        var max = input.query("max").required(Scalar.INT);
        input.throwIfInvalid();
        StayService.Search search;
        try {
            search =
                    new StayService.Search(
                            text,
                            rangeGiven
                                    ? Optional.of(new StayService.Range(rangeMin, rangeMax))
                                    : Optional.empty());
        } catch (IllegalArgumentException rejected) {
            throw input.rejected("search", rejected);
        }
        StayService.Range nights;
        try {
            nights = new StayService.Range(min, max);
        } catch (IllegalArgumentException rejected) {
            throw input.rejected("nights", rejected);
        }
        input.check(
                "range",
                search.range().isEmpty() || search.range().get().isRangeValid(),
                "rangeValid must be true");
        input.check("nights", nights.isRangeValid(), "rangeValid must be true");
        input.throwIfInvalid();
        return Response.json(request, StayServiceJson.STRING, service.getStays(search, nights));
    }
}
