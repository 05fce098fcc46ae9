package io.doudou.codec.binary;

import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * The names that other languages use for a message's fields: the JSON name, the {@code .proto} name
 * ({@code order_id}), and the name in a Go struct without tags ({@code OrderId}). Immutable.
 */
final class JsonNames {

    private final Map<String, FieldRef> exact = new HashMap<>();
    private final Map<String, FieldRef> loose = new HashMap<>();

    /**
     * The field to which a value belongs.
     *
     * @param index the index of the field in its message
     * @param chosen the chosen field if that is a {@code oneof}, whose fields are members of the
     *     outer message; else null
     */
    record FieldRef(int index, @Nullable FieldShape chosen) {}

    private JsonNames(MessageShape message) {
        var fields = message.fields();
        for (int i = 0; i < fields.size(); i++) {
            put(fields.get(i).name(), new FieldRef(i, null));
        }
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).isOneof()) {
                for (var chosen : fields.get(i).message().fields()) {
                    put(chosen.name(), new FieldRef(i, chosen));
                }
            }
        }
    }

    static JsonNames of(MessageShape message) {
        return message.derived(JsonNames.class, JsonNames::new);
    }

    private void put(String name, FieldRef ref) {
        exact.putIfAbsent(name, ref);
        loose.putIfAbsent(loosely(name), ref);
    }

    /** The field with this name; null when there is none. */
    @Nullable FieldRef find(String name) {
        var ref = exact.get(name);
        return ref != null ? ref : loose.get(loosely(name));
    }

    /** Like {@link #find}, without the spellings of other languages. */
    @Nullable FieldRef findExact(String name) {
        return exact.get(name);
    }

    /** Whether Go has this name for the {@code oneof} of a sealed interface: {@code TypeOf}. */
    static boolean isOneofInGo(MessageShape choice, String name) {
        return name.endsWith("Of")
                && Character.isUpperCase(name.charAt(0))
                && loosely(name).equals(loosely(choice.discriminator() + "_of"))
                && choice.field(name) == null;
    }

    private static String loosely(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
