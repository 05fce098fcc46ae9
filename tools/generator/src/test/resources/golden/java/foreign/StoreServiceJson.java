package foreign;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import java.util.List;
import java.util.Map;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link StoreService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class StoreServiceJson {

    static final JsonCodec<StoreService.Item> ITEM =
            JsonCodec.of(StoreServiceJson::readItem, StoreServiceJson::writeItem);

    static final JsonCodec<List<StoreService.Item>> LIST_OF_ITEM =
            JsonCodec.of(StoreServiceJson::readListOfItem, StoreServiceJson::writeListOfItem);

    static final JsonCodec<Map<String, Object>> MAP_OF_NULLABLE_ANYTHING =
            JsonCodec.of(
                    StoreServiceJson::readMapOfNullableAnything,
                    StoreServiceJson::writeMapOfNullableAnything);

    static final JsonCodec<StoreService.Owner> OWNER =
            JsonCodec.of(StoreServiceJson::readOwner, StoreServiceJson::writeOwner);

    static final JsonCodec<String> STRING = JsonCodec.of(JsonReader::string, JsonWriter::value);

    static final Scalar<StoreService.Level> LEVEL_SCALAR =
            Scalar.ofEnum(
                    StoreService.Level.class, -1465976536, List.of("in-stock", "sold out"), null);

    private static final JsonFields COMPANY_FIELDS = JsonFields.none().required("vat-number");

    private static final JsonFields ITEM_FIELDS =
            JsonFields.none().required("id").required("name").required("level").optional("extra");

    private static final JsonFields PERSON_FIELDS = JsonFields.none().required("name");

    private StoreServiceJson() {}

    private static StoreService.Company readCompany(JsonReader in) {
        String vatNumber = null;
        var object = in.object(COMPANY_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> vatNumber = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new StoreService.Company(vatNumber);
    }

    private static void writeCompanyFields(JsonWriter out, StoreService.Company value) {
        out.name(COMPANY_FIELDS, 0);
        out.value(value.vatNumber());
    }

    private static StoreService.Item readItem(JsonReader in) {
        long id = 0L;
        String name = null;
        StoreService.Level level = null;
        Object extra = null;
        var object = in.object(ITEM_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.longValue();
                case 1 -> name = in.string();
                case 2 -> level = in.scalar(LEVEL_SCALAR);
                case 3 -> extra = in.takeNull() ? null : in.any();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new StoreService.Item(id, name, level, extra);
    }

    private static void writeItem(JsonWriter out, StoreService.Item value) {
        out.beginObject();
        out.name(ITEM_FIELDS, 0);
        out.value(value.id());
        out.name(ITEM_FIELDS, 1);
        out.value(value.name());
        out.name(ITEM_FIELDS, 2);
        out.scalar(LEVEL_SCALAR, value.level());
        out.name(ITEM_FIELDS, 3);
        writeNullableAnything(out, value.extra());
        out.endObject();
    }

    private static List<StoreService.Item> readListOfItem(JsonReader in) {
        return in.list(StoreServiceJson::readItem);
    }

    private static void writeListOfItem(JsonWriter out, List<StoreService.Item> value) {
        out.list(value, StoreServiceJson::writeItem);
    }

    private static Map<String, Object> readMapOfNullableAnything(JsonReader in) {
        return in.map(StoreServiceJson::readNullableAnything);
    }

    private static void writeMapOfNullableAnything(JsonWriter out, Map<String, Object> value) {
        out.map(value, StoreServiceJson::writeNullableAnything);
    }

    private static Object readNullableAnything(JsonReader in) {
        return in.takeNull() ? null : in.any();
    }

    private static void writeNullableAnything(JsonWriter out, Object value) {
        if (value == null) {
            out.nullValue();
        } else {
            out.any(value);
        }
    }

    private static StoreService.Owner readOwner(JsonReader in) {
        return switch (in.discriminator("kind")) {
            case "company" -> readCompany(in);
            case "person" -> readPerson(in);
            case "" -> null;
            default -> {
                in.problem("must have as its kind one of company, person");
                in.skip();
                yield null;
            }
        };
    }

    private static void writeOwner(JsonWriter out, StoreService.Owner value) {
        out.beginObject();
        out.name("kind");
        switch (value) {
            case StoreService.Company shape -> {
                out.value("company");
                writeCompanyFields(out, shape);
            }
            case StoreService.Person shape -> {
                out.value("person");
                writePersonFields(out, shape);
            }
        }
        out.endObject();
    }

    private static StoreService.Person readPerson(JsonReader in) {
        String name = null;
        var object = in.object(PERSON_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = in.string();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new StoreService.Person(name);
    }

    private static void writePersonFields(JsonWriter out, StoreService.Person value) {
        out.name(PERSON_FIELDS, 0);
        out.value(value.name());
    }
}
