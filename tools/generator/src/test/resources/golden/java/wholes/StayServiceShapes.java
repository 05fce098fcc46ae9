package wholes;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link StayService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class StayServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private StayServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("wholes").fromJava();
        shapes.record("Range")
                .field("min", Cardinality.ONE, FieldKind.INT32)
                .field("max", Cardinality.ONE, FieldKind.INT32);
        shapes.record("Search")
                .field("text", Cardinality.ONE, FieldKind.STRING)
                .field("range", Cardinality.OPTIONAL, "Range");
        shapes.record("Stay")
                .field("from", Cardinality.ONE, FieldKind.INT32)
                .field("to", Cardinality.ONE, FieldKind.INT32)
                .field("guest", Cardinality.ONE, FieldKind.STRING);
        shapes.record("GetStaysRequest")
                .field("text", Cardinality.ONE, FieldKind.STRING)
                .field("range.min", Cardinality.OPTIONAL, FieldKind.INT32)
                .field("range.max", Cardinality.OPTIONAL, FieldKind.INT32)
                .field("min", Cardinality.ONE, FieldKind.INT32)
                .field("max", Cardinality.ONE, FieldKind.INT32);
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.procedure("StayService.PostStay", "Stay", "Stay");
        shapes.procedure("StayService.GetStays", "GetStaysRequest", "String");
        return shapes.build();
    }
}
