package foreign;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link ParcelService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ParcelServiceJson {

    static final JsonCodec<ParcelService.Parcel> PARCEL =
            JsonCodec.tolerant(
                    JsonCodec.of(ParcelServiceJson::readParcel, ParcelServiceJson::writeParcel));

    private static final JsonFields PARCEL_FIELDS =
            JsonFields.none().required("id").required("place");

    private ParcelServiceJson() {}

    private static ParcelService.Parcel readParcel(JsonReader in) {
        String id = null;
        String place = null;
        var object = in.object(PARCEL_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.string();
                case 1 -> place = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ParcelService.Parcel(id, place);
    }

    private static void writeParcel(JsonWriter out, ParcelService.Parcel value) {
        out.beginObject();
        out.name(PARCEL_FIELDS, 0);
        out.value(value.id());
        out.name(PARCEL_FIELDS, 1);
        out.value(value.place());
        out.endObject();
    }
}
