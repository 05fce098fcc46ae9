package io.doudou.codec;

import io.doudou.api.Spi;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The descriptor of a message: its fields, whatever its encoding. It is what protobuf calls a
 * message type, and describes the JSON, too. Immutable; {@link ServiceShapes} creates those of a
 * service.
 */
@Spi
public final class MessageShape {

    /** How the JSON of a message relates to its fields. */
    public enum Form {
        /** An object with a member for each field: a record, or the parameters of a method. */
        RECORD,
        /**
         * One of several records, like a protobuf {@code oneof}: the JSON is that record's object,
         * whose member {@link MessageShape#discriminator} holds the field name.
         */
        CHOICE,
        /** Just the value of the only field: a wrapper message for a value that is not a record. */
        VALUE,
        /**
         * An object with the field name in the member {@link MessageShape#discriminator} and the
         * value in {@link MessageShape#VALUE_NAME}. In protobuf the field belongs to the enclosing
         * message, as a {@code oneof} among other fields.
         */
        ONEOF,
        /** Seconds and nanoseconds; in JSON a string such as {@code 2026-11-22T10:15:30Z}. */
        TIMESTAMP,
        /** Seconds and nanoseconds; in JSON a string such as {@code PT1M30S}. */
        DURATION
    }

    /** The member with the value of a {@link Form#ONEOF}. */
    public static final String VALUE_NAME = "value";

    private final String name;
    private final Form form;
    private final String discriminator;
    private final List<FieldShape> fields;
    private final boolean isFromJava;
    private final boolean keepsUnknownFields;
    private final Map<String, FieldShape> byName = new HashMap<>();
    private final Map<Class<?>, Object> derived = new ConcurrentHashMap<>();

    MessageShape(
            String name,
            Form form,
            String discriminator,
            List<FieldShape> fields,
            boolean isFromJava,
            boolean keepsUnknownFields) {
        this.keepsUnknownFields = keepsUnknownFields;
        this.name = name;
        this.form = form;
        this.discriminator = discriminator;
        this.fields = List.copyOf(fields);
        this.isFromJava = isFromJava;
        fields.forEach(field -> byName.put(field.name(), field));
    }

    /** The name, which is unique within the service: {@code PageOfUser}. */
    public String name() {
        return name;
    }

    public Form form() {
        return form;
    }

    /** The member with the name of the chosen record; empty without a choice. */
    public String discriminator() {
        return discriminator;
    }

    /** The fields, sorted by number. */
    public List<FieldShape> fields() {
        return fields;
    }

    /** See {@link ServiceShapes.Builder#fromJava}. */
    public boolean isFromJava() {
        return isFromJava;
    }

    /** Whether its JSON may have the member {@link UnknownFields#MEMBER}. */
    public boolean keepsUnknownFields() {
        return keepsUnknownFields;
    }

    /** The field of that name; null when there is none. */
    public @Nullable FieldShape field(String name) {
        return byName.get(name);
    }

    /** The position in {@link #fields} of the field with this number, or -1. */
    public int index(int number) {
        // Most messages are numbered from 1 without a gap.
        var guess = number - 1;
        if (guess >= 0 && guess < fields.size() && fields.get(guess).isNumbered(number)) {
            return guess;
        }
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).isNumbered(number)) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns data that an encoding derives from this descriptor, computed on first use and cached.
     * Concurrent calls get the same object.
     *
     * @param type distinguishes encodings
     */
    public <T> T derived(Class<T> type, Function<MessageShape, T> make) {
        var known = derived.get(type);
        return type.cast(
                known != null ? known : derived.computeIfAbsent(type, key -> make.apply(this)));
    }

    @Override
    public String toString() {
        return name;
    }
}
