package versions;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link ShelfService2}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ShelfService2Shapes {

    private static final ServiceShapes SHAPES = describe();

    private ShelfService2Shapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("versions").fromJava();
        shapes.record("Shelf")
                .field("id", Cardinality.ONE, FieldKind.INT64)
                .field("books", Cardinality.MANY, FieldKind.STRING);
        shapes.record("ShelfRequest").field("id", Cardinality.ONE, FieldKind.INT64);
        shapes.procedure("ShelfService2.Shelf", "ShelfRequest", "Shelf");
        return shapes.build();
    }
}
