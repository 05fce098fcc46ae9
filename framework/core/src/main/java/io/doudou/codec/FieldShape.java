package io.doudou.codec;

import io.doudou.api.Spi;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * The descriptor of one field of a message. Immutable; created by {@link ServiceShapes}.
 *
 * <p>Two fields are equal only when they are the same object.
 */
@Spi
public final class FieldShape {

    private final int number;
    private final String name;
    private final FieldKind kind;
    private final Cardinality cardinality;
    private final String type;
    private final boolean hasDefault;
    private final boolean isUnpacked;
    private final Map<String, MessageShape> messages;
    private final Map<String, EnumShape> enums;
    private final @Nullable MessageShape entry;

    /**
     * @param type the name of the message or enum; empty for other kinds
     * @param messages must be complete before the first use
     * @param enums must be complete before the first use
     */
    FieldShape(
            int number,
            String name,
            FieldKind kind,
            Cardinality cardinality,
            String type,
            Map<String, MessageShape> messages,
            Map<String, EnumShape> enums) {
        this.number = number;
        this.name = name;
        this.kind = kind;
        this.cardinality = cardinality;
        this.type = type;
        this.hasDefault = false;
        this.isUnpacked = false;
        this.messages = messages;
        this.enums = enums;
        this.entry = isMap() ? entryShape(FieldKind.STRING) : null;
    }

    private FieldShape(
            FieldShape from, boolean hasDefault, boolean isUnpacked, @Nullable MessageShape entry) {
        this.number = from.number;
        this.name = from.name;
        this.kind = from.kind;
        this.cardinality = from.cardinality;
        this.type = from.type;
        this.messages = from.messages;
        this.enums = from.enums;
        this.entry = entry;
        this.isUnpacked = isUnpacked;
        this.hasDefault = hasDefault;
    }

    /** A map is a list of messages with a key and a value, as in protobuf. */
    private MessageShape entryShape(FieldKind keys) {
        var key = new FieldShape(1, "key", keys, Cardinality.ONE, "", messages, enums);
        var value = new FieldShape(2, "value", kind, Cardinality.ONE, type, messages, enums);
        return new MessageShape(
                name + "Entry", MessageShape.Form.RECORD, "", List.of(key, value), false, false);
    }

    FieldShape withDefault() {
        return new FieldShape(this, true, isUnpacked, entry);
    }

    FieldShape keyedBy(FieldKind keys) {
        return new FieldShape(this, hasDefault, isUnpacked, entryShape(keys));
    }

    FieldShape unpacked() {
        return new FieldShape(this, hasDefault, true, entry);
    }

    /** The field number, from 1; for a {@code oneof}, the smallest number of its fields. */
    public int number() {
        return number;
    }

    /** Whether this field has that number; a {@code oneof} has the numbers of all its fields. */
    boolean isNumbered(int other) {
        return isOneof() ? message().index(other) >= 0 : number == other;
    }

    /** Whether it is a {@code oneof}, whose fields belong to the enclosing message. */
    public boolean isOneof() {
        return kind == FieldKind.MESSAGE && message().form() == MessageShape.Form.ONEOF;
    }

    /** Its name in JSON. */
    public String name() {
        return name;
    }

    public FieldKind kind() {
        return kind;
    }

    public Cardinality cardinality() {
        return cardinality;
    }

    /** Whether the field is repeated. */
    public boolean isRepeated() {
        return cardinality == Cardinality.MANY || cardinality == Cardinality.OPTIONAL_MANY;
    }

    /** Whether protobuf writes each of its repeated numbers with a tag, as proto2 does. */
    public boolean isUnpacked() {
        return isUnpacked;
    }

    /** Whether the field is a map. */
    public boolean isMap() {
        return cardinality == Cardinality.MAP || cardinality == Cardinality.OPTIONAL_MAP;
    }

    /** The type of a map's keys in protobuf. In JSON they are strings. */
    public FieldKind keyKind() {
        return entry().fields().getFirst().kind();
    }

    /** Whether an absent value differs from zero. */
    public boolean isOptional() {
        return switch (cardinality) {
            case OPTIONAL, OPTIONAL_MANY, OPTIONAL_MAP -> true;
            case ONE, MANY, MAP -> false;
        };
    }

    /** Whether its component or parameter has {@code @Default}. */
    public boolean hasDefault() {
        return hasDefault;
    }

    /** Whether an absent value means zero in an encoding that leaves out zeros. */
    public boolean hasZero() {
        return switch (cardinality) {
            case ONE -> kind.hasZero();
            case MANY, MAP -> true;
            case OPTIONAL, OPTIONAL_MANY, OPTIONAL_MAP -> false;
        };
    }

    /**
     * The message descriptor of the values.
     *
     * @throws IllegalStateException when they are not messages
     */
    public MessageShape message() {
        var message = messages.get(type);
        if (message == null) {
            throw new IllegalStateException(name + " holds no messages");
        }
        return message;
    }

    /**
     * The message descriptor of a map's entries in protobuf, with the fields {@code key} and {@code
     * value}.
     *
     * @throws IllegalStateException when it is not a map
     */
    public MessageShape entry() {
        if (entry == null) {
            throw new IllegalStateException(name + " is no map");
        }
        return entry;
    }

    /**
     * The enum of the values.
     *
     * @throws IllegalStateException when they are not constants
     */
    public EnumShape enumeration() {
        var enumeration = enums.get(type);
        if (enumeration == null) {
            throw new IllegalStateException(name + " holds no constants of an enum");
        }
        return enumeration;
    }

    @Override
    public String toString() {
        return number + " " + name;
    }
}
