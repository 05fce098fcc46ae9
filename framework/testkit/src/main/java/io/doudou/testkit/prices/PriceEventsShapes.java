package io.doudou.testkit.prices;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;

import org.jspecify.annotations.NullUnmarked;

import javax.annotation.processing.Generated;

/** The message descriptors of {@link PriceEvents}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class PriceEventsShapes {

    private static final ServiceShapes SHAPES = describe();

    private PriceEventsShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("io.doudou.testkit.prices").fromJava();
        shapes.record("Price")
                .field("article", Cardinality.ONE, FieldKind.STRING)
                .field("cents", Cardinality.ONE, FieldKind.INT64);
        shapes.topic("${price.topic}", "Price");
        return shapes.build();
    }
}
