package gallery;

import io.doudou.codec.Scalar;
import io.doudou.http.ErrorForm;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link GalleryService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class GalleryServiceRoutes {

    private final GalleryService service;

    private GalleryServiceRoutes(GalleryService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(GalleryService service) {
        var routes = new GalleryServiceRoutes(service);
        return Routes.of("gallerysvc", GalleryService.class)
                .documented(GalleryService.class::getResourceAsStream)
                .shaped(GalleryServiceShapes::shapes)
                .errors(
                        ErrorForm.of(
                                "application/json",
                                GalleryServiceJson.GALLERY_ERROR,
                                GalleryError::of))
                .route(
                        Route.of("Picture", "GET", "/v2/pictures/{id}", routes::picture)
                                .producing(MediaType.ANY))
                .route(
                        Route.of("Picture", "PUT", "/v2/pictures/{id}", routes::putPicture)
                                .consuming(MediaType.WHOLE)
                                .producingNothing())
                .route(
                        Route.of("Film", "GET", "/v2/films/{id}", routes::film)
                                .producing(MediaType.ANY))
                .route(
                        Route.of("Film", "PUT", "/v2/films/{id}", routes::putFilm)
                                .consuming(MediaType.ANY))
                .route(
                        Route.of("Notes", "GET", "/v2/notes/{id}", routes::notes)
                                .producing(MediaType.ANY))
                .route(
                        Route.of("Notes", "PUT", "/v2/notes/{id}", routes::putNotes)
                                .consuming(MediaType.WHOLE)
                                .producingNothing())
                .route(
                        Route.of("Frames", "GET", "/v2/frames", routes::frames)
                                .procedure("GalleryService.Frames", Passing.NAMED))
                .route(
                        Route.of("Frame", "PUT", "/v2/frame", routes::putFrame)
                                .consuming(MediaType.JSON)
                                .procedure("GalleryService.PutFrame", Passing.BODY))
                .route(
                        Route.of("Names", "GET", "/v2/names", routes::names)
                                .procedure("GalleryService.Names", Passing.NAMED)
                                .deprecated("2026-01-01", "2027-06-30"));
    }

    private Response picture(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        input.throwIfInvalid();
        return Response.content(request, "image/png", service.picture(id));
    }

    private Response putPicture(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        var picture = input.bytes("image/png", "image/*");
        input.throwIfInvalid();
        service.putPicture(id, picture);
        return Response.noContent();
    }

    private Response film(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        input.throwIfInvalid();
        return Response.content("video/mp4", service.film(id));
    }

    private Response putFilm(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        var film = input.stream("video/mp4");
        input.throwIfInvalid();
        return Response.json(request, GalleryServiceJson.LONG, service.putFilm(id, film));
    }

    private Response notes(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        input.throwIfInvalid();
        return Response.content("text/markdown", service.notes(id));
    }

    private Response putNotes(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        var notes = input.text("text/markdown");
        input.throwIfInvalid();
        service.putNotes(id, notes);
        return Response.noContent();
    }

    private Response frames(Request request) {
        var input = Input.of(request);
        var size = input.query("size").orElse(Scalar.INT, "20");
        var wood = input.query("wood").orElse(GalleryServiceJson.WOOD_SCALAR, "OAK");
        var from = input.query("from").orElse(Scalar.INT, "1");
        var to = input.query("to").orElse(Scalar.INT, "9");
        input.throwIfInvalid();
        return Response.json(
                request,
                GalleryServiceJson.LIST_OF_FRAME,
                service.frames(size, wood, new GalleryService.Area(from, to)));
    }

    private Response putFrame(Request request) {
        var input = Input.of(request);
        var frame = input.body("frame", GalleryServiceJson.FRAME);
        input.throwIfInvalid();
        return Response.json(request, GalleryServiceJson.FRAME, service.putFrame(frame));
    }

    @SuppressWarnings({"deprecation", "removal"})
    private Response names(Request request) {
        return Response.json(request, GalleryServiceJson.LIST_OF_STRING, service.names());
    }
}
