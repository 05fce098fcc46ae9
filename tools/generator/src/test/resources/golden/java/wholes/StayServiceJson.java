package wholes;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link StayService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class StayServiceJson {

    static final JsonCodec<StayService.Stay> STAY =
            JsonCodec.of(StayServiceJson::readStay, StayServiceJson::writeStay);

    static final JsonCodec<String> STRING = JsonCodec.of(JsonReader::string, JsonWriter::value);

    private static final JsonFields STAY_FIELDS =
            JsonFields.none().required("from").required("to").required("guest");

    private StayServiceJson() {}

    private static StayService.Stay readStay(JsonReader in) {
        int from = 0;
        int to = 0;
        String guest = null;
        var object = in.object(STAY_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> from = in.intValue();
                case 1 -> to = in.intValue();
                case 2 -> guest = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        StayService.Stay made;
        try {
            made = new StayService.Stay(from, to, guest);
        } catch (IllegalArgumentException rejected) {
            object.rejected(rejected);
            return null;
        }
        in.check(made.isOrdered(), "must end after it begins");
        in.check(made.nights() <= 30, "nights must be at most 30");
        in.check(made.label() == null || !made.label().isBlank(), "label must not be blank");
        in.check(made.label() != null, "label must not be null");
        return made;
    }

    private static void writeStay(JsonWriter out, StayService.Stay value) {
        out.beginObject();
        out.name(STAY_FIELDS, 0);
        out.value(value.from());
        out.name(STAY_FIELDS, 1);
        out.value(value.to());
        out.name(STAY_FIELDS, 2);
        out.value(value.guest());
        out.endObject();
    }
}
