package evolving;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link EvolvingService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class EvolvingServiceJson {

    static final JsonCodec<EvolvingService.Account> ACCOUNT =
            JsonCodec.of(EvolvingServiceJson::readAccount, EvolvingServiceJson::writeAccount);

    static final JsonCodec<List<EvolvingService.Order>> LIST_OF_ORDER =
            JsonCodec.of(
                    EvolvingServiceJson::readListOfOrder, EvolvingServiceJson::writeListOfOrder);

    static final JsonCodec<Long> LONG_TEXT =
            JsonCodec.of(EvolvingServiceJson::readLongText, EvolvingServiceJson::writeLongText);

    static final Scalar<EvolvingService.Color> COLOR_SCALAR =
            Scalar.ofEnum(EvolvingService.Color.class);

    static final Scalar<EvolvingService.Size> SIZE_SCALAR =
            Scalar.ofEnum(EvolvingService.Size.class, EvolvingService.Size.OTHER);

    private static final JsonFields ACCOUNT_FIELDS =
            JsonFields.none()
                    .required("id")
                    .required("balance")
                    .required("owners")
                    .optional("parent")
                    .optional("next")
                    .required("plain");

    private static final JsonFields ORDER_FIELDS =
            JsonFields.none()
                    .required("id")
                    .required("color")
                    .required("size")
                    .required("colors")
                    .required("named");

    private EvolvingServiceJson() {}

    private static EvolvingService.Account readAccount(JsonReader in) {
        long id = 0L;
        BigDecimal balance = null;
        List<Long> owners = null;
        OptionalLong parent = OptionalLong.empty();
        Optional<Long> next = Optional.empty();
        long plain = 0L;
        var object = in.object(ACCOUNT_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.quoted().longValue();
                case 1 -> balance = in.quoted().decimal();
                case 2 -> owners = in.list(EvolvingServiceJson::readLongText2);
                case 3 ->
                        parent =
                                in.takeNull()
                                        ? OptionalLong.empty()
                                        : OptionalLong.of(in.quoted().longValue());
                case 4 ->
                        next = Optional.ofNullable(in.takeNull() ? null : in.quoted().longValue());
                case 5 -> plain = in.longValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new EvolvingService.Account(id, balance, owners, parent, next, plain);
    }

    private static void writeAccount(JsonWriter out, EvolvingService.Account value) {
        out.beginObject();
        out.name(ACCOUNT_FIELDS, 0);
        out.quoted(value.id());
        out.name(ACCOUNT_FIELDS, 1);
        out.quoted(value.balance());
        out.name(ACCOUNT_FIELDS, 2);
        out.list(value.owners(), EvolvingServiceJson::writeLongText2);
        out.name(ACCOUNT_FIELDS, 3);
        writeOptionalOfLongText(out, value.parent());
        out.name(ACCOUNT_FIELDS, 4);
        writeOptionalOfLongText2(out, value.next());
        out.name(ACCOUNT_FIELDS, 5);
        out.value(value.plain());
        out.endObject();
    }

    private static EvolvingService.Color readColor(JsonReader in) {
        return in.scalar(COLOR_SCALAR);
    }

    private static void writeColor(JsonWriter out, EvolvingService.Color value) {
        out.scalar(COLOR_SCALAR, value);
    }

    private static List<EvolvingService.Order> readListOfOrder(JsonReader in) {
        return in.list(EvolvingServiceJson::readOrder);
    }

    private static void writeListOfOrder(JsonWriter out, List<EvolvingService.Order> value) {
        out.list(value, EvolvingServiceJson::writeOrder);
    }

    private static long readLongText(JsonReader in) {
        return in.quoted().longValue();
    }

    private static void writeLongText(JsonWriter out, long value) {
        out.quoted(value);
    }

    private static Long readLongText2(JsonReader in) {
        return in.quoted().longValue();
    }

    private static void writeLongText2(JsonWriter out, Long value) {
        out.quoted(value);
    }

    private static void writeOptionalOfLongText(JsonWriter out, OptionalLong value) {
        if (value.isEmpty()) {
            out.nullValue();
        } else {
            out.quoted(value.getAsLong());
        }
    }

    private static void writeOptionalOfLongText2(JsonWriter out, Optional<Long> value) {
        if (value.isEmpty()) {
            out.nullValue();
        } else {
            out.quoted(value.get());
        }
    }

    private static EvolvingService.Order readOrder(JsonReader in) {
        long id = 0L;
        EvolvingService.Color color = null;
        EvolvingService.Size size = null;
        List<EvolvingService.Color> colors = null;
        Map<String, EvolvingService.Color> named = null;
        var object = in.object(ORDER_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> id = in.longValue();
                case 1 -> color = in.scalar(COLOR_SCALAR);
                case 2 -> size = in.scalar(SIZE_SCALAR);
                case 3 -> colors = in.list(EvolvingServiceJson::readColor);
                case 4 -> named = in.map(EvolvingServiceJson::readColor);
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new EvolvingService.Order(id, color, size, colors, named);
    }

    private static void writeOrder(JsonWriter out, EvolvingService.Order value) {
        out.beginObject();
        out.name(ORDER_FIELDS, 0);
        out.value(value.id());
        out.name(ORDER_FIELDS, 1);
        out.scalar(COLOR_SCALAR, value.color());
        out.name(ORDER_FIELDS, 2);
        out.scalar(SIZE_SCALAR, value.size());
        out.name(ORDER_FIELDS, 3);
        out.list(value.colors(), EvolvingServiceJson::writeColor);
        out.name(ORDER_FIELDS, 4);
        out.map(value.named(), EvolvingServiceJson::writeColor);
        out.endObject();
    }
}
