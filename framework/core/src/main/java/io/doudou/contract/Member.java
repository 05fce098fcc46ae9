package io.doudou.contract;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One value of an operation or a type, or one constant or subtype.
 *
 * @param name the name on the wire; empty if its kind has none
 * @param type such as {@code list<Order>}; a question mark allows null; empty for a constant
 * @param number the number in protobuf, or {@link #NO_NUMBER}
 */
public record Member(
        Kind kind, String name, String type, int number, Map<Attribute, String> attributes) {

    public static final int NO_NUMBER = -1;

    /** The type of a removed member of which only the number is known. */
    public static final String UNKNOWN_TYPE = "unknown";

    public static final String READ_ONLY = "read-only";
    public static final String WRITE_ONLY = "write-only";

    /** The first word of its line. */
    public enum Kind {
        PATH,
        QUERY,
        FORM,
        HEADER,
        COOKIE,
        FILE,
        /** A body beside other parameters, which has a name in the message of the procedure. */
        BODY,
        /** A body whose name is never sent. */
        TAKES,
        RETURNS,
        /** The body of error responses. */
        FAILS,
        EVENT,
        COLUMN,
        FIELD,
        CONSTANT,
        SUBTYPE;

        public boolean hasName() {
            return this != TAKES && this != RETURNS && this != FAILS && this != EVENT;
        }

        public boolean isAlternative() {
            return this == CONSTANT || this == SUBTYPE;
        }
    }

    public Member {
        attributes = Map.copyOf(attributes);
    }

    /** A line that only reserves a name and a number. */
    public static Member removed(Kind kind, String name, String type, int number) {
        return new Member(
                kind,
                name,
                kind == Kind.CONSTANT ? "" : type,
                number,
                Map.of(Attribute.REMOVED, ""));
    }

    /** A fixed number stays so, because a {@code .proto} file may give it to several names. */
    public Member asRemoved() {
        return has(Attribute.FIXED)
                ? new Member(
                        kind,
                        name,
                        type,
                        number,
                        Map.of(Attribute.FIXED, "", Attribute.REMOVED, ""))
                : removed(kind, name, type, number);
    }

    public boolean has(Attribute attribute) {
        return attributes.containsKey(attribute);
    }

    /** The value of an attribute; empty if it is absent. */
    public String get(Attribute attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    /** Whether it has a default other than false, zero or the empty text. */
    public boolean hasNonZeroDefault() {
        return !Defaults.isZero(this);
    }

    /** Whether it is the body of a request. */
    public boolean isBody() {
        return kind == Kind.BODY || kind == Kind.TAKES;
    }

    /** Identifies it within its block. Headers ignore case. */
    public String key() {
        return kind + " " + (kind == Kind.HEADER ? name.toLowerCase(Locale.ROOT) : name);
    }

    /** Its name in messages. */
    public String label() {
        return switch (kind) {
            case TAKES -> "body";
            case RETURNS -> "result";
            case FAILS -> "errors";
            case EVENT -> "event";
            default -> name;
        };
    }

    public Member withNumber(int other) {
        return new Member(kind, name, type, other, attributes);
    }

    public Member with(Map<Attribute, String> others) {
        return new Member(kind, name, type, number, others);
    }

    public Member flagged(Attribute flag) {
        var more = new HashMap<>(attributes);
        more.put(flag, "");
        return with(more);
    }

    public boolean isReadOnly() {
        return encodings().contains(READ_ONLY);
    }

    /** Whether it is a map of the members that its record does not know. */
    public boolean isFlattened() {
        return encodings().contains("flattened");
    }

    /** Whether its value counts in this role. */
    public boolean travelsIn(Use.Role role) {
        return switch (role) {
            case REQUEST -> !isReadOnly();
            case RESPONSE -> !encodings().contains(WRITE_ONLY);
            case EVENT, STORED -> true;
        };
    }

    public List<String> encodings() {
        return has(Attribute.ENCODING)
                ? List.of(get(Attribute.ENCODING).split(",", -1))
                : List.of();
    }
}
