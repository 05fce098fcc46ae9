package versions;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link ShelfService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@SuppressWarnings({"deprecation", "removal"})
@NullUnmarked
final class ShelfServiceJson {

    static final JsonCodec<List<String>> LIST_OF_STRING =
            JsonCodec.of(ShelfServiceJson::readListOfString, ShelfServiceJson::writeListOfString);

    private ShelfServiceJson() {}

    private static List<String> readListOfString(JsonReader in) {
        return in.list(JsonReader::string);
    }

    private static void writeListOfString(JsonWriter out, List<String> value) {
        out.list(value, JsonWriter::value);
    }
}
