package changes;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link ThingService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ThingServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private ThingServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("changes").fromJava();
        shapes.record("Part").field("size", Cardinality.ONE, FieldKind.INT32);
        shapes.record("ThingChange")
                .field("name", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("remark", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("part", Cardinality.OPTIONAL, "Part")
                .field("tags", Cardinality.OPTIONAL_MANY, FieldKind.STRING)
                .field("code", Cardinality.OPTIONAL, FieldKind.STRING)
                .field("owner", Cardinality.OPTIONAL, FieldKind.INT64);
        return shapes.build();
    }
}
