package clashes;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** The message descriptors of {@link ClashService}, for encodings other than JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ClashServiceShapes {

    private static final ServiceShapes SHAPES = describe();

    private ClashServiceShapes() {}

    static ServiceShapes shapes() {
        return SHAPES;
    }

    private static ServiceShapes describe() {
        var shapes = ServiceShapes.of("clashes").fromJava();
        shapes.constants("Color", "RED");
        shapes.record("Cat").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("CatFields").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Character")
                .field("role", Cardinality.ONE, FieldKind.STRING)
                .field("letter", Cardinality.ONE, FieldKind.TEXT)
                .field("lines", Cardinality.ONE, FieldKind.INT32);
        shapes.record("ColorScalar").field("color", Cardinality.ONE, "Color");
        shapes.record("Owner")
                .field("OWNER_FIELDS", Cardinality.ONE, FieldKind.STRING)
                .field("COLOR_SCALAR", Cardinality.ONE, "Color")
                .field("PATTERN", Cardinality.ONE, FieldKind.STRING);
        shapes.record("OwnerFields").field("name", Cardinality.ONE, FieldKind.STRING);
        shapes.record("Part1").field("size", Cardinality.ONE, FieldKind.INT32);
        shapes.choice("Pet", "type")
                .field("Cat", Cardinality.OPTIONAL, "Cat")
                .field("CatFields", Cardinality.OPTIONAL, "CatFields");
        shapes.record("PostOwnerRequest")
                .field("owner", Cardinality.ONE, "Owner")
                .field("COLOR_SCALAR", Cardinality.ONE, "Color");
        shapes.value("ListOfPet").field("value", Cardinality.MANY, "Pet");
        shapes.record("AddToRequest")
                .field("PATTERN", Cardinality.ONE, FieldKind.STRING)
                .field("letter", Cardinality.ONE, FieldKind.TEXT);
        shapes.value("String").field("value", Cardinality.ONE, FieldKind.STRING);
        shapes.procedure("ClashService.PostOwner", "PostOwnerRequest", "Owner");
        shapes.procedure("ClashService.PostFields", "OwnerFields", "OwnerFields");
        shapes.procedure("ClashService.PostScalar", "ColorScalar", "ColorScalar");
        shapes.procedure("ClashService.PostPets", "ListOfPet", "ListOfPet");
        shapes.procedure("ClashService.PostCat", "CatFields", "CatFields");
        shapes.procedure("ClashService.PostCharacter", "Character", "Character");
        shapes.procedure("ClashService.Of", "Part1", "Part1");
        shapes.procedure("ClashService.AddTo", "AddToRequest", "String");
        return shapes.build();
    }
}
