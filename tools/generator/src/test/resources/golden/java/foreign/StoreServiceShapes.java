package foreign;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link StoreService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class StoreServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private StoreServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("foreign").fromJava();
        shapes.constants("Level", "in-stock", "sold out");
        shapes.record("Company").field("vat-number", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Item")
                .field("id", Cardinality.ONE, FieldKind.INT64)
                .field("name", Cardinality.ONE, FieldKind.STRING)
                .field("level", Cardinality.ONE, "Level")
                .field("extra", Cardinality.OPTIONAL, FieldKind.STRING);
        shapes.choice("Owner", "kind")
                .field("company", Cardinality.OPTIONAL, "Company")
                .field("person", Cardinality.OPTIONAL, "Person");
        shapes.record("Person").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("OrderRequest")
                .field("item-id", Cardinality.ONE, FieldKind.INT64)
                .field("express", Cardinality.ONE, FieldKind.BOOL);
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.procedure("StoreService.Order", "OrderRequest", "String");
        shapes.procedure("StoreService.Owner", "Owner", "Owner");
        return shapes.build();
    }
}
