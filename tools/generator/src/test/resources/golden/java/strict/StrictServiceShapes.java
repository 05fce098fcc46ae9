package strict;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link StrictService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class StrictServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private StrictServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("strict").fromJava();
        shapes.record("Cat").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Page").field("size", Cardinality.ONE, FieldKind.INT32);
        shapes.choice("Pet", "type").field("Cat", Cardinality.OPTIONAL, "Cat");
        shapes.record("GetPetsRequest")
                .field("ids", Cardinality.MANY, FieldKind.INT64)
                .field("size", Cardinality.ONE, FieldKind.INT32);
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.record("GetAllRequest");
        shapes.record("PostFormRequest").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.procedure("StrictService.GetPets", "GetPetsRequest", "String");
        shapes.procedure("StrictService.GetAll", "GetAllRequest", "String");
        shapes.procedure("StrictService.PostForm", "PostFormRequest", "String");
        shapes.procedure("StrictService.PostPet", "Pet", "Pet");
        return shapes.build();
    }
}
