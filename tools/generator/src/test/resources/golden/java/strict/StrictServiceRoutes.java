package strict;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link StrictService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class StrictServiceRoutes {

    private final StrictService service;

    private StrictServiceRoutes(StrictService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(StrictService service) {
        var routes = new StrictServiceRoutes(service);
        return Routes.of("strictsvc", StrictService.class)
                .documented(StrictService.class::getResourceAsStream)
                .shaped(StrictServiceShapes::shapes)
                .route(
                        Route.of("Pets", "GET", "/pets", routes::getPets)
                                .procedure("StrictService.GetPets", Passing.NAMED))
                .route(
                        Route.of("All", "GET", "/all", routes::getAll)
                                .procedure("StrictService.GetAll", Passing.NAMED))
                .route(
                        Route.of("Form", "POST", "/form", routes::postForm)
                                .consuming(MediaType.FORM)
                                .procedure("StrictService.PostForm", Passing.NAMED))
                .route(
                        Route.of("Pet", "POST", "/pet", routes::postPet)
                                .consuming(MediaType.JSON)
                                .procedure("StrictService.PostPet", Passing.BODY));
    }

    private Response getPets(Request request) {
        var input = Input.of(request);
        var ids = input.query("ids").list(Scalar.LONG);
        var size = input.query("size").required(Scalar.INT);
        input.checkQuery("ids", "size");
        input.throwIfInvalid();
        return Response.json(
                request,
                StrictServiceJson.STRING,
                service.getPets(ids, new StrictService.Page(size)));
    }

    private Response getAll(Request request) {
        var input = Input.of(request);
        input.checkQuery();
        input.throwIfInvalid();
        return Response.json(request, StrictServiceJson.STRING, service.getAll());
    }

    private Response postForm(Request request) {
        var input = Input.of(request);
        var name = input.form("name").required(Scalar.STRING);
        input.checkQuery("name");
        input.checkForm("name");
        input.throwIfInvalid();
        return Response.json(request, StrictServiceJson.STRING, service.postForm(name));
    }

    private Response postPet(Request request) {
        var input = Input.of(request);
        var pet = input.body("pet", StrictServiceJson.PET);
        input.checkQuery();
        input.throwIfInvalid();
        return Response.json(request, StrictServiceJson.PET, service.postPet(pet));
    }
}
