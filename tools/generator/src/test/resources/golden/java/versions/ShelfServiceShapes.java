package versions;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link ShelfService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
final class ShelfServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private ShelfServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("versions").fromJava();
        shapes.record("ShelfRequest").field("id", Cardinality.ONE, FieldKind.INT64);
        shapes.value("ListOfString").field("value", Cardinality.MANY, FieldKind.STRING);
        shapes.record("HallsRequest");
        shapes.procedure("ShelfService.Shelf", "ShelfRequest", "ListOfString");
        shapes.procedure("ShelfService.Halls", "HallsRequest", "ListOfString");
        return shapes.build();
    }
}
