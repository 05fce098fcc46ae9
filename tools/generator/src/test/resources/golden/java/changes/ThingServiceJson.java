package changes;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.service.Change;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** How the types of {@link ThingService} are read and written as JSON. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
final class ThingServiceJson {

    static final JsonCodec<ThingService.ThingChange> THING_CHANGE =
            JsonCodec.of(ThingServiceJson::readThingChange, ThingServiceJson::writeThingChange);

    private static final JsonFields PART_FIELDS = JsonFields.none().required("size");

    private static final JsonFields THING_CHANGE_FIELDS =
            JsonFields.none()
                    .optional("name")
                    .optional("remark")
                    .optional("part")
                    .optional("tags")
                    .optional("code")
                    .optional("owner")
                    .ofPartialUpdate("ThingChange");

    private ThingServiceJson() {}

    private static List<String> readCheckedListOfString(JsonReader in) {
        in.refuseNull();
        return in.list(JsonReader::string);
    }

    private static String readCheckedString(JsonReader in) {
        String value = in.string();
        in.check(value.codePointCount(0, value.length()) <= 5, "must have at most 5 characters");
        return value;
    }

    private static void writeNullablePart(JsonWriter out, ThingService.Part value) {
        if (value == null) {
            out.nullValue();
        } else {
            writePart(out, value);
        }
    }

    private static Optional<String> readOptionalOfString(JsonReader in) {
        Optional<String> value = Optional.ofNullable(in.takeNull() ? null : in.string());
        in.check(
                value.isEmpty() || value.get().codePointCount(0, value.get().length()) >= 2,
                "must have at least 2 characters");
        return value;
    }

    private static void writeOptionalOfString(JsonWriter out, Optional<String> value) {
        if (value.isEmpty()) {
            out.nullValue();
        } else {
            out.value(value.get());
        }
    }

    private static void writeOptionalOfString2(JsonWriter out, Optional<String> value) {
        if (value.isEmpty()) {
            out.nullValue();
        } else {
            out.value(value.get());
        }
    }

    private static ThingService.Part readPart(JsonReader in) {
        int size = 0;
        var object = in.object(PART_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> size = in.intValue();
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ThingService.Part(size);
    }

    private static void writePart(JsonWriter out, ThingService.Part value) {
        out.beginObject();
        out.name(PART_FIELDS, 0);
        out.value(value.size());
        out.endObject();
    }

    private static ThingService.ThingChange readThingChange(JsonReader in) {
        Change<String> name = Change.none();
        Change<Optional<String>> remark = Change.none();
        Change<ThingService.Part> part = Change.none();
        Change<List<String>> tags = Change.none();
        Change<Optional<String>> code = Change.none();
        Change<Long> owner = Change.none();
        var object = in.object(THING_CHANGE_FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> name = Change.to(readCheckedString(in));
                case 1 ->
                        remark = Change.to(Optional.ofNullable(in.takeNull() ? null : in.string()));
                case 2 -> part = Change.to(in.takeNull() ? null : readPart(in));
                case 3 -> tags = Change.to(readCheckedListOfString(in));
                case 4 -> code = Change.to(readOptionalOfString(in));
                case 5 -> owner = Change.to(in.longValue());
                default -> throw new IllegalStateException("no field " + field);
            }
        }
        if (!object.complete()) {
            return null;
        }
        return new ThingService.ThingChange(name, remark, part, tags, code, owner);
    }

    private static void writeThingChange(JsonWriter out, ThingService.ThingChange value) {
        out.beginObject();
        if (value.name().isPresent()) {
            out.name(THING_CHANGE_FIELDS, 0);
            out.value(value.name().get());
        }
        if (value.remark().isPresent()) {
            out.name(THING_CHANGE_FIELDS, 1);
            writeOptionalOfString2(out, value.remark().get());
        }
        if (value.part().isPresent()) {
            out.name(THING_CHANGE_FIELDS, 2);
            writeNullablePart(out, value.part().get());
        }
        if (value.tags().isPresent()) {
            out.name(THING_CHANGE_FIELDS, 3);
            out.list(value.tags().get(), JsonWriter::value);
        }
        if (value.code().isPresent()) {
            out.name(THING_CHANGE_FIELDS, 4);
            writeOptionalOfString(out, value.code().get());
        }
        if (value.owner().isPresent()) {
            out.name(THING_CHANGE_FIELDS, 5);
            out.value(value.owner().get());
        }
        out.endObject();
    }
}
