package clashes;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import java.lang.IllegalStateException;
import java.lang.Integer;
import java.lang.String;
import java.util.List;
import java.util.regex.Pattern;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link ClashService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ClashServiceJson {

    static final JsonCodec<ClashService.CatFields> CAT_FIELDS =
            JsonCodec.of(ClashServiceJson::readCatFields, ClashServiceJson::writeCatFields);

    static final JsonCodec<Character> CHARACTER =
            JsonCodec.of(ClashServiceJson::readCharacter, ClashServiceJson::writeCharacter);

    static final JsonCodec<ClashService.ColorScalar> COLOR_SCALAR =
            JsonCodec.of(ClashServiceJson::readColorScalar, ClashServiceJson::writeColorScalar);

    static final JsonCodec<List<ClashService.Pet>> LIST_OF_PET =
            JsonCodec.of(ClashServiceJson::readListOfPet, ClashServiceJson::writeListOfPet);

    static final JsonCodec<ClashService.Owner> OWNER =
            JsonCodec.of(ClashServiceJson::readOwner, ClashServiceJson::writeOwner);

    static final JsonCodec<ClashService.OwnerFields> OWNER_FIELDS =
            JsonCodec.of(ClashServiceJson::readOwnerFields, ClashServiceJson::writeOwnerFields);

    static final JsonCodec<ClashService.Part1> PART1 =
            JsonCodec.of(ClashServiceJson::readPart1, ClashServiceJson::writePart1);

    static final JsonCodec<String> STRING = JsonCodec.of(JsonReader::string, JsonWriter::value);

    static final Scalar<ClashService.Color> COLOR_SCALAR_2 =
            Scalar.ofEnum(ClashService.Color.class);

    private static final JsonFields CAT_FIELDS_2 = JsonFields.none().required("name");

    private static final JsonFields CAT_FIELDS_FIELDS = JsonFields.none().required("name");

    private static final JsonFields CHARACTER_FIELDS =
            JsonFields.none().required("role").required("letter").required("lines");

    private static final JsonFields COLOR_SCALAR_FIELDS = JsonFields.none().required("color");

    private static final JsonFields OWNER_FIELDS_2 =
            JsonFields.none()
                    .required("OWNER_FIELDS", "owner_fields")
                    .required("COLOR_SCALAR", "color_scalar")
                    .required("PATTERN", "pattern");

    private static final JsonFields OWNER_FIELDS_FIELDS = JsonFields.none().required("name");

    private static final JsonFields PART1_FIELDS = JsonFields.none().required("size");

    private static final Pattern PATTERN = Pattern.compile("a+");

    private ClashServiceJson() {}

    private static ClashService.Cat readCat(JsonReader in) {
        String name = null;
        var object = in.object(CAT_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClashService.Cat(name);
    }

    private static ClashService.CatFields readCatFields(JsonReader in) {
        String name = null;
        var object = in.object(CAT_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClashService.CatFields(name);
    }

    private static void writeCatFields(JsonWriter out, ClashService.CatFields value) {
        out.beginObject();
        writeCatFieldsFields(out, value);
        out.endObject();
    }

    private static void writeCatFields2(JsonWriter out, ClashService.Cat value) {
        out.name(CAT_FIELDS_2, 0);
        out.value(value.name());
    }

    private static void writeCatFieldsFields(JsonWriter out, ClashService.CatFields value) {
        out.name(CAT_FIELDS_FIELDS, 0);
        out.value(value.name());
    }

    private static Character readCharacter(JsonReader in) {
        String role = null;
        java.lang.Character letter = null;
        Integer lines = null;
        var object = in.object(CHARACTER_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> role = in.string();
                case 1 -> letter = in.charValue();
                case 2 -> lines = in.intValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new Character(role, letter, lines);
    }

    private static void writeCharacter(JsonWriter out, Character value) {
        out.beginObject();
        out.name(CHARACTER_FIELDS, 0);
        out.value(value.role());
        out.name(CHARACTER_FIELDS, 1);
        out.value(String.valueOf(value.letter()));
        out.name(CHARACTER_FIELDS, 2);
        out.value(value.lines());
        out.endObject();
    }

    private static ClashService.ColorScalar readColorScalar(JsonReader in) {
        ClashService.Color color = null;
        var object = in.object(COLOR_SCALAR_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> color = in.scalar(COLOR_SCALAR_2);
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClashService.ColorScalar(color);
    }

    private static void writeColorScalar(JsonWriter out, ClashService.ColorScalar value) {
        out.beginObject();
        out.name(COLOR_SCALAR_FIELDS, 0);
        out.scalar(COLOR_SCALAR_2, value.color());
        out.endObject();
    }

    private static List<ClashService.Pet> readListOfPet(JsonReader in) {
        return in.list(ClashServiceJson::readPet);
    }

    private static void writeListOfPet(JsonWriter out, List<ClashService.Pet> value) {
        out.list(value, ClashServiceJson::writePet);
    }

    private static ClashService.Owner readOwner(JsonReader in) {
        String OWNER_FIELDS_ = null;
        ClashService.Color COLOR_SCALAR_ = null;
        String PATTERN_ = null;
        var object = in.object(OWNER_FIELDS_2);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> OWNER_FIELDS_ = in.string();
                case 1 -> COLOR_SCALAR_ = in.scalar(COLOR_SCALAR_2);
                case 2 -> {
                    PATTERN_ = in.string();
                    in.check(PATTERN.matcher(PATTERN_).matches(), "must match a+");
                }
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClashService.Owner(OWNER_FIELDS_, COLOR_SCALAR_, PATTERN_);
    }

    private static void writeOwner(JsonWriter out, ClashService.Owner value) {
        out.beginObject();
        out.name(OWNER_FIELDS_2, 0);
        out.value(value.OWNER_FIELDS());
        out.name(OWNER_FIELDS_2, 1);
        out.scalar(COLOR_SCALAR_2, value.COLOR_SCALAR());
        out.name(OWNER_FIELDS_2, 2);
        out.value(value.PATTERN());
        out.endObject();
    }

    private static ClashService.OwnerFields readOwnerFields(JsonReader in) {
        String name = null;
        var object = in.object(OWNER_FIELDS_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClashService.OwnerFields(name);
    }

    private static void writeOwnerFields(JsonWriter out, ClashService.OwnerFields value) {
        out.beginObject();
        out.name(OWNER_FIELDS_FIELDS, 0);
        out.value(value.name());
        out.endObject();
    }

    private static ClashService.Part1 readPart1(JsonReader in) {
        int size = 0;
        var object = in.object(PART1_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> size = in.intValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ClashService.Part1(size);
    }

    private static void writePart1(JsonWriter out, ClashService.Part1 value) {
        out.beginObject();
        out.name(PART1_FIELDS, 0);
        out.value(value.size());
        out.endObject();
    }

    private static ClashService.Pet readPet(JsonReader in) {
        return switch (in.discriminator("type")) {
            case "Cat" -> readCat(in);
            case "CatFields" -> readCatFields(in);
            case "" -> null;
            default -> {
                in.problem("must have as its type one of Cat, CatFields");
                in.skip();
                yield null;
            }
        };
    }

    private static void writePet(JsonWriter out, ClashService.Pet value) {
        out.beginObject();
        out.name("type");
        switch (value) {
            case ClashService.Cat shape -> {
                out.value("Cat");
                writeCatFields2(out, shape);
            }
            case ClashService.CatFields shape -> {
                out.value("CatFields");
                writeCatFieldsFields(out, shape);
            }
        }
        out.endObject();
    }
}
