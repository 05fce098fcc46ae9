package clashes;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import java.util.regex.Pattern;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link ClashService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class ClashServiceRoutes {

    private static final Pattern PATTERN = Pattern.compile("b+");

    private final ClashService service;

    private ClashServiceRoutes(ClashService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(ClashService service) {
        var routes = new ClashServiceRoutes(service);
        return Routes.of("clashsvc", ClashService.class)
                .documented(ClashService.class::getResourceAsStream)
                .shaped(ClashServiceShapes::shapes)
                .route(
                        Route.of("Owner", "POST", "/owner", routes::postOwner)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.PostOwner", Passing.NAMED))
                .route(
                        Route.of("Fields", "POST", "/fields", routes::postFields)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.PostFields", Passing.BODY))
                .route(
                        Route.of("Scalar", "POST", "/scalar", routes::postScalar)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.PostScalar", Passing.BODY))
                .route(
                        Route.of("Pets", "POST", "/pets", routes::postPets)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.PostPets", Passing.BODY))
                .route(
                        Route.of("Cat", "POST", "/cat", routes::postCat)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.PostCat", Passing.BODY))
                .route(
                        Route.of("Character", "POST", "/character", routes::postCharacter)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.PostCharacter", Passing.BODY))
                .route(
                        Route.of("Of", "POST", "/of", routes::of)
                                .consuming(MediaType.JSON)
                                .procedure("ClashService.Of", Passing.BODY))
                .route(
                        Route.of("AddTo", "POST", "/add/to", routes::addTo)
                                .consuming(MediaType.FORM)
                                .procedure("ClashService.AddTo", Passing.NAMED));
    }

    private Response postOwner(Request request) {
        var input = Input.of(request);
        var owner = input.body("owner", ClashServiceJson.OWNER);
        var COLOR_SCALAR_ = input.query("COLOR_SCALAR").required(ClashServiceJson.COLOR_SCALAR_2);
        input.throwIfInvalid();
        return Response.json(
                request, ClashServiceJson.OWNER, service.postOwner(owner, COLOR_SCALAR_));
    }

    private Response postFields(Request request) {
        var input = Input.of(request);
        var fields = input.body("fields", ClashServiceJson.OWNER_FIELDS);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.OWNER_FIELDS, service.postFields(fields));
    }

    private Response postScalar(Request request) {
        var input = Input.of(request);
        var scalar = input.body("scalar", ClashServiceJson.COLOR_SCALAR);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.COLOR_SCALAR, service.postScalar(scalar));
    }

    private Response postPets(Request request) {
        var input = Input.of(request);
        var pets = input.body("pets", ClashServiceJson.LIST_OF_PET);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.LIST_OF_PET, service.postPets(pets));
    }

    private Response postCat(Request request) {
        var input = Input.of(request);
        var cat = input.body("cat", ClashServiceJson.CAT_FIELDS);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.CAT_FIELDS, service.postCat(cat));
    }

    private Response postCharacter(Request request) {
        var input = Input.of(request);
        var character = input.body("character", ClashServiceJson.CHARACTER);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.CHARACTER, service.postCharacter(character));
    }

    private Response of(Request request) {
        var input = Input.of(request);
        var SHAPES_ = input.body("SHAPES", ClashServiceJson.PART1);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.PART1, service.of(SHAPES_));
    }

    private Response addTo(Request request) {
        var input = Input.of(request);
        var PATTERN_ = input.form("PATTERN").required(Scalar.STRING);
        input.check(
                "PATTERN",
                PATTERN_ == null || PATTERN.matcher(PATTERN_).matches(),
                "must match b+");
        var letter = input.form("letter").required(Scalar.CHAR);
        input.throwIfInvalid();
        return Response.json(request, ClashServiceJson.STRING, service.addTo(PATTERN_, letter));
    }
}
