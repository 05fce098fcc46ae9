package evolving;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link EvolvingService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class EvolvingServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private EvolvingServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("evolving").fromJava();
        shapes.constants("Color", "RED", "GREEN");
        shapes.constants("Size", "SMALL", "OTHER");
        shapes.record("Account")
                .field("id", Cardinality.ONE, FieldKind.INT64)
                .field("balance", Cardinality.ONE, FieldKind.DECIMAL)
                .field("owners", Cardinality.MANY, FieldKind.INT64)
                .field("parent", Cardinality.OPTIONAL, FieldKind.INT64)
                .field("next", Cardinality.OPTIONAL, FieldKind.INT64)
                .field("plain", Cardinality.ONE, FieldKind.INT64);
        shapes.record("Order")
                .field("id", Cardinality.ONE, FieldKind.INT64)
                .field("color", Cardinality.ONE, "Color")
                .field("size", Cardinality.ONE, "Size")
                .field("colors", Cardinality.MANY, "Color")
                .field("named", Cardinality.MAP, "Color");
        shapes.value("ListOfOrder").field("value", Cardinality.MANY, "Order");
        shapes.record("CreateIdRequest").field("size", Cardinality.ONE, "Size");
        shapes.value("LongText").field("value", Cardinality.ONE, FieldKind.INT64);
        shapes.procedure("EvolvingService.PostOrders", "ListOfOrder", "ListOfOrder");
        shapes.procedure("EvolvingService.PostAccount", "Account", "Account");
        shapes.procedure("EvolvingService.CreateId", "CreateIdRequest", "LongText");
        return shapes.build();
    }
}
