package gallery;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link GalleryService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class GalleryServiceJson {

    static final JsonCodec<GalleryService.Frame> FRAME =
            JsonCodec.of(GalleryServiceJson::readFrame, GalleryServiceJson::writeFrame);

    static final JsonCodec<GalleryError> GALLERY_ERROR =
            JsonCodec.of(
                    GalleryServiceJson::readGalleryError, GalleryServiceJson::writeGalleryError);

    static final JsonCodec<List<GalleryService.Frame>> LIST_OF_FRAME =
            JsonCodec.of(GalleryServiceJson::readListOfFrame, GalleryServiceJson::writeListOfFrame);

    static final JsonCodec<List<String>> LIST_OF_STRING =
            JsonCodec.of(
                    GalleryServiceJson::readListOfString, GalleryServiceJson::writeListOfString);

    static final JsonCodec<Long> LONG = JsonCodec.of(JsonReader::longValue, JsonWriter::value);

    static final Scalar<GalleryService.Wood> WOOD_SCALAR = Scalar.ofEnum(GalleryService.Wood.class);

    private static final JsonFields FRAME_FIELDS =
            JsonFields.none().required("name").optional("width").optional("wood");

    private static final JsonFields GALLERY_ERROR_FIELDS =
            JsonFields.none().required("error").required("message").required("path");

    private GalleryServiceJson() {}

    private static GalleryService.Frame readFrame(JsonReader in) {
        String name = null;
        int width = Scalar.INT.parse("10");
        GalleryService.Wood wood = GalleryServiceJson.WOOD_SCALAR.parse("OAK");
        var object = in.object(FRAME_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                case 1 -> {
                    if (!in.isAtEmptyField()) {
                        width = in.intValue();
                    }
                }
                case 2 -> {
                    if (!in.isAtEmptyField()) {
                        wood = in.scalar(WOOD_SCALAR);
                    }
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new GalleryService.Frame(name, width, wood);
    }

    private static void writeFrame(JsonWriter out, GalleryService.Frame value) {
        out.beginObject();
        out.name(FRAME_FIELDS, 0);
        out.value(value.name());
        out.name(FRAME_FIELDS, 1);
        out.value(value.width());
        out.name(FRAME_FIELDS, 2);
        out.scalar(WOOD_SCALAR, value.wood());
        out.endObject();
    }

    private static GalleryError readGalleryError(JsonReader in) {
        String error = null;
        String message = null;
        String path = null;
        var object = in.object(GALLERY_ERROR_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> error = in.string();
                case 1 -> message = in.string();
                case 2 -> path = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new GalleryError(error, message, path);
    }

    private static void writeGalleryError(JsonWriter out, GalleryError value) {
        out.beginObject();
        out.name(GALLERY_ERROR_FIELDS, 0);
        out.value(value.error());
        out.name(GALLERY_ERROR_FIELDS, 1);
        out.value(value.message());
        out.name(GALLERY_ERROR_FIELDS, 2);
        out.value(value.path());
        out.endObject();
    }

    private static List<GalleryService.Frame> readListOfFrame(JsonReader in) {
        return in.list(GalleryServiceJson::readFrame);
    }

    private static void writeListOfFrame(JsonWriter out, List<GalleryService.Frame> value) {
        out.list(value, GalleryServiceJson::writeFrame);
    }

    private static List<String> readListOfString(JsonReader in) {
        return in.list(JsonReader::string);
    }

    private static void writeListOfString(JsonWriter out, List<String> value) {
        out.list(value, JsonWriter::value);
    }
}
