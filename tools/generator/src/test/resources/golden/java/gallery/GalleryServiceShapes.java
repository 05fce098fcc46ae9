package gallery;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link GalleryService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class GalleryServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private GalleryServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("gallery").fromJava();
        shapes.constants("Wood", "OAK", "ASH");
        shapes.record("Area")
                .field("from", Cardinality.ONE, FieldKind.INT32)
                .withDefault()
                .field("to", Cardinality.ONE, FieldKind.INT32)
                .withDefault();
        shapes.record("Frame")
                .field("name", Cardinality.ONE, FieldKind.STRING)
                .field("width", Cardinality.ONE, FieldKind.INT32)
                .withDefault()
                .field("wood", Cardinality.ONE, "Wood")
                .withDefault();
        shapes.record("GalleryError")
                .field("error", Cardinality.ONE, FieldKind.STRING)
                .field("message", Cardinality.ONE, FieldKind.STRING)
                .field("path", Cardinality.ONE, FieldKind.STRING);
        shapes.record("FramesRequest")
                .field("size", Cardinality.ONE, FieldKind.INT32)
                .withDefault()
                .field("wood", Cardinality.ONE, "Wood")
                .withDefault()
                .field("from", Cardinality.ONE, FieldKind.INT32)
                .withDefault()
                .field("to", Cardinality.ONE, FieldKind.INT32)
                .withDefault();
        shapes.value("ListOfFrame").field("value", Cardinality.MANY, "Frame");
        shapes.record("NamesRequest");
        shapes.value("ListOfString").field("value", Cardinality.MANY, FieldKind.STRING);
        shapes.procedure("GalleryService.Frames", "FramesRequest", "ListOfFrame");
        shapes.procedure("GalleryService.PutFrame", "Frame", "Frame");
        shapes.procedure("GalleryService.Names", "NamesRequest", "ListOfString");
        return shapes.build();
    }
}
