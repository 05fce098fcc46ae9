package strict;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link StrictService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class StrictServiceJson {

    static final JsonCodec<StrictService.Pet> PET =
            JsonCodec.of(StrictServiceJson::readPet, StrictServiceJson::writePet);

    static final JsonCodec<String> STRING = JsonCodec.of(JsonReader::string, JsonWriter::value);

    private static final JsonFields CAT_FIELDS = JsonFields.none().required("name").closed("type");

    private StrictServiceJson() {}

    private static StrictService.Cat readCat(JsonReader in) {
        String name = null;
        var object = in.object(CAT_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new StrictService.Cat(name);
    }

    private static void writeCatFields(JsonWriter out, StrictService.Cat value) {
        out.name(CAT_FIELDS, 0);
        out.value(value.name());
    }

    private static StrictService.Pet readPet(JsonReader in) {
        return switch (in.discriminator("type")) {
            case "Cat" -> readCat(in);
            case "" -> null;
            default -> {
                in.problem("must have as its type one of Cat");
                in.skip();
                yield null;
            }
        };
    }

    private static void writePet(JsonWriter out, StrictService.Pet value) {
        out.beginObject();
        out.name("type");
        switch (value) {
            case StrictService.Cat shape -> {
                out.value("Cat");
                writeCatFields(out, shape);
            }
        }
        out.endObject();
    }
}
