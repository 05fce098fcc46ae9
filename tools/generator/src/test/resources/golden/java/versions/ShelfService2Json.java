package versions;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link ShelfService2} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ShelfService2Json {

    static final JsonCodec<ShelfService2.Shelf> SHELF =
            JsonCodec.of(ShelfService2Json::readShelf, ShelfService2Json::writeShelf);

    private static final JsonFields SHELF_FIELDS =
            JsonFields.none().required("id").required("books");

    private ShelfService2Json() {}

    private static ShelfService2.Shelf readShelf(JsonReader in) {
        long id = 0L;
        List<String> books = null;
        var object = in.object(SHELF_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.longValue();
                case 1 -> books = in.list(JsonReader::string);
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ShelfService2.Shelf(id, books);
    }

    private static void writeShelf(JsonWriter out, ShelfService2.Shelf value) {
        out.beginObject();
        out.name(SHELF_FIELDS, 0);
        out.value(value.id());
        out.name(SHELF_FIELDS, 1);
        out.list(value.books(), JsonWriter::value);
        out.endObject();
    }
}
