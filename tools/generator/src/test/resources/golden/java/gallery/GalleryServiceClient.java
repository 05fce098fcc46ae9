package gallery;

import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.Call;
import io.doudou.http.ErrorForm;
import io.doudou.http.Passing;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.service.Reply;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Calls {@link GalleryService} remotely: one request for each call. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class GalleryServiceClient implements GalleryService {

    private static final Supplier<ServiceShapes> SHAPES = GalleryServiceShapes::shapes;

    private final ServiceClient client;

    private GalleryServiceClient(ServiceClient client) {
        this.client = client;
    }

    /** The service as {@code application} finds it under its usual name. */
    public static GalleryServiceClient of(ServiceClients application) {
        return of(application.client("gallerysvc"));
    }

    /** The service that {@code client} reaches. */
    public static GalleryServiceClient of(ServiceClient client) {
        return new GalleryServiceClient(
                client.errors(
                        ErrorForm.of(
                                "application/json",
                                GalleryServiceJson.GALLERY_ERROR,
                                GalleryError::of)));
    }

    @Override
    public Reply<byte[]> picture(long id) {
        var call =
                Call.of("Picture", "GET", "/v2/pictures/{id}")
                        .declared()
                        .path("id", Scalar.LONG, id);
        return client.bytesReply(call);
    }

    @Override
    public void putPicture(long id, byte[] picture) {
        var call =
                Call.of("Picture", "PUT", "/v2/pictures/{id}")
                        .declared()
                        .path("id", Scalar.LONG, id)
                        .content("image/png", picture);
        client.none(call);
    }

    @Override
    public InputStream film(long id) {
        var call = Call.of("Film", "GET", "/v2/films/{id}").declared().path("id", Scalar.LONG, id);
        return client.stream(call);
    }

    @Override
    public long putFilm(long id, InputStream film) {
        var call =
                Call.of("Film", "PUT", "/v2/films/{id}")
                        .declared()
                        .path("id", Scalar.LONG, id)
                        .content("video/mp4", film);
        return client.json(call, GalleryServiceJson.LONG);
    }

    @Override
    public String notes(long id) {
        var call = Call.of("Notes", "GET", "/v2/notes/{id}").declared().path("id", Scalar.LONG, id);
        return client.text(call);
    }

    @Override
    public void putNotes(long id, String notes) {
        var call =
                Call.of("Notes", "PUT", "/v2/notes/{id}")
                        .declared()
                        .path("id", Scalar.LONG, id)
                        .content("text/markdown", notes);
        client.none(call);
    }

    @Override
    public List<GalleryService.Frame> frames(
            int size, GalleryService.Wood wood, GalleryService.Area area) {
        var call =
                Call.of("Frames", "GET", "/v2/frames")
                        .procedure("GalleryService.Frames", Passing.NAMED, SHAPES)
                        .query("size", Scalar.INT, size)
                        .query("wood", GalleryServiceJson.WOOD_SCALAR, wood)
                        .query("from", Scalar.INT, area.from())
                        .query("to", Scalar.INT, area.to());
        return client.json(call, GalleryServiceJson.LIST_OF_FRAME);
    }

    @Override
    public GalleryService.Frame putFrame(GalleryService.Frame frame) {
        var call =
                Call.of("Frame", "PUT", "/v2/frame")
                        .procedure("GalleryService.PutFrame", Passing.BODY, SHAPES)
                        .body("frame", GalleryServiceJson.FRAME, frame);
        return client.json(call, GalleryServiceJson.FRAME);
    }

    @Override
    @Deprecated
    public List<String> names() {
        var call =
                Call.of("Names", "GET", "/v2/names")
                        .procedure("GalleryService.Names", Passing.NAMED, SHAPES);
        return client.json(call, GalleryServiceJson.LIST_OF_STRING);
    }
}
