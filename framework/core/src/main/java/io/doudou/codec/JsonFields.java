package io.doudou.codec;

import com.fasterxml.jackson.core.io.SerializedString;

import io.doudou.api.Api;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The names of a JSON object's fields, in the order of the record's components, for generated
 * codecs. A field may be known by several names (camel and snake case); the first is written, all
 * are read. Immutable; made once per record, when its codec's class is initialised.
 */
@Api
public final class JsonFields {

    private static final int UNKNOWN_NAMES_MAX = 20;
    private static final int NAME_LENGTH_MAX = 64;

    private static final JsonFields NONE = new JsonFields(List.of(), null, Map.of(), Rest.NONE);

    private final Field[] fields;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final long required;

    /** Unknown names that are ignored; null ignores all. */
    private final @Nullable Set<String> ignoredNames;

    /** The members that hold the value of a {@code oneof}, by each accepted name. */
    private final Map<String, Case> cases;

    /** Which fields have such members. */
    private final BitSet oneofs = new BitSet();

    /** The catch-all field for unknown members. */
    private final Rest rest;

    private final Count count;
    private final boolean ignoresCase;

    /** The name of the record if it is a partial update, and else empty. */
    private final String partialUpdate;

    private final WarnOnce warningOfUnknown = new WarnOnce(UNKNOWN_NAMES_MAX);
    private final WarnOnce warning = new WarnOnce();
    private final WarnOnce warningOfCase = new WarnOnce();

    private JsonFields(
            List<Field> fields,
            @Nullable Set<String> ignoredNames,
            Map<String, Case> cases,
            Rest rest) {
        this(fields, ignoredNames, cases, rest, Count.ANY, false, "");
    }

    private JsonFields(
            List<Field> fields,
            @Nullable Set<String> ignoredNames,
            Map<String, Case> cases,
            Rest rest,
            Count count,
            boolean ignoresCase,
            String partialUpdate) {
        this.partialUpdate = partialUpdate;
        this.ignoresCase = ignoresCase;
        this.count = count;
        this.ignoredNames = ignoredNames;
        this.rest = rest;
        this.cases = cases;
        cases.values().forEach(each -> oneofs.set(each.field()));
        this.fields = fields.toArray(Field[]::new);
        this.required = requiredBits(fields);
        for (int i = 0; i < fields.size(); i++) {
            if (i == rest.field()) {
                continue;
            }
            index(fields.get(i).name(), i);
            for (var name : fields.get(i).otherNames) {
                index(name, i);
            }
        }
    }

    /** Returns an empty field list. */
    public static JsonFields none() {
        return NONE;
    }

    /**
     * Adds a field that must be present and not null.
     *
     * @param otherNames aliases that are also accepted
     * @throws IllegalArgumentException when another field already has one of the names
     */
    public JsonFields required(String name, String... otherNames) {
        return plus(new Field(name, List.of(otherNames), true));
    }

    /** Like {@link #required}, but only a codec {@link JsonCodec#forRequests} requires it. */
    public JsonFields requiredInRequests(String name, String... otherNames) {
        return plus(new Field(name, List.of(otherNames), true, true, null));
    }

    /**
     * Adds a field that may be absent or null.
     *
     * @param otherNames aliases that are also accepted
     * @throws IllegalArgumentException when another field already has one of the names
     */
    public JsonFields optional(String name, String... otherNames) {
        return plus(new Field(name, List.of(otherNames), false));
    }

    /**
     * Returns a copy in which the last field has a custom XML mapping.
     *
     * @param name see {@link XmlForm}, which also describes the other parameters
     * @throws IllegalArgumentException when there is no field
     */
    public JsonFields inXml(String name, String elements, boolean isAttribute) {
        if (fields.length == 0) {
            throw new IllegalArgumentException("no field is called \"" + name + "\" in XML");
        }
        var more = new ArrayList<>(List.of(fields));
        more.add(more.removeLast().with(new XmlForm(name, elements, isAttribute)));
        return new JsonFields(more, ignoredNames, cases, rest);
    }

    /**
     * Adds a catch-all field: a map of all members that match no other field.
     *
     * @param name the field's name in encodings that cannot have extra members
     * @param skipped members that are read elsewhere, such as a discriminator
     */
    public JsonFields rest(String name, String... skipped) {
        var more = new ArrayList<>(List.of(fields));
        more.add(new Field(name, List.of(), false));
        return new JsonFields(more, ignoredNames, cases, new Rest(fields.length, Set.of(skipped)));
    }

    /**
     * Returns a copy in which the last field is a {@code oneof}: its value may also arrive in a
     * member named after the case, as in protobuf's JSON. Such members are read but never written.
     *
     * @param tag the name of the case, also in the discriminator of the field's value
     * @param otherNames aliases of the member
     * @throws IllegalArgumentException when there is no field, or a name is already in use
     */
    public JsonFields oneof(String tag, String... otherNames) {
        if (fields.length == 0) {
            throw new IllegalArgumentException("no field has the case \"" + tag + "\"");
        }
        var names = new ArrayList<>(List.of(otherNames));
        names.add(tag);
        var more = new HashMap<>(cases);
        for (var name : names) {
            if (indexes.containsKey(name) || more.containsKey(name)) {
                throw new IllegalArgumentException("two fields are named \"" + name + "\"");
            }
            more.put(name, new Case(fields.length - 1, tag));
        }
        return new JsonFields(List.of(fields), ignoredNames, Map.copyOf(more), rest);
    }

    /**
     * Returns a copy that reports unknown members as problems, unless they are read elsewhere.
     *
     * @param ignoredNames names that are read elsewhere, such as the discriminator of a sealed
     *     interface
     */
    public JsonFields closed(String... ignoredNames) {
        return new JsonFields(List.of(fields), Set.of(ignoredNames), cases, rest);
    }

    /** Returns a copy that limits the number of members. Call this last. */
    public JsonFields counted(int min, int max) {
        return new JsonFields(
                List.of(fields),
                ignoredNames,
                cases,
                rest,
                new Count(min, max),
                ignoresCase,
                partialUpdate);
    }

    /** Returns a copy whose names requests and events may write in any case. Call this last. */
    public JsonFields inAnyCase() {
        return new JsonFields(
                List.of(fields), ignoredNames, cases, rest, count, true, partialUpdate);
    }

    /**
     * Returns a copy that logs the unknown members of requests. Call this last.
     *
     * @param record the name for that warning
     */
    public JsonFields ofPartialUpdate(String record) {
        return new JsonFields(
                List.of(fields), ignoredNames, cases, rest, count, ignoresCase, record);
    }

    /** The caller of a partial update takes a mistyped member for a change that was made. */
    void warnOfUnknown(String name) {
        if (partialUpdate.isEmpty()) {
            return;
        }
        var shown = name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX));
        if (warningOfUnknown.isDue(shown)) {
            System.getLogger(JsonFields.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "a partial update has the member {0}, which changes nothing because {1}"
                                    + " lacks it: write @NoOtherMembers on {1} to refuse such a"
                                    + " request",
                            shown.replaceAll("[^\\p{L}\\p{N}_.-]", "?"),
                            partialUpdate);
        }
    }

    /** For a tolerant request: the field that accepts this name in another case, or -1. */
    int indexInOtherCase(String name) {
        if (ignoresCase) {
            return onlyIndexIgnoringCase(name);
        }
        int meant = warningOfCase.wasGiven() ? -1 : onlyIndexIgnoringCase(name);
        if (meant >= 0 && warningOfCase.isDue()) {
            System.getLogger(JsonFields.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "a request or event has the member {0} in another case, which is not"
                                + " read. With doudou.defaults 0.4.0 it is; first let filters that"
                                + " check a body ignore case too",
                            name(meant));
        }
        return -1;
    }

    private int onlyIndexIgnoringCase(String name) {
        int found = -1;
        for (var each : indexes.entrySet()) {
            if (each.getKey().equalsIgnoreCase(name)) {
                if (found >= 0 && found != each.getValue()) {
                    return -1;
                }
                found = each.getValue();
            }
        }
        return found;
    }

    /** How many members an object may have. */
    Count count() {
        return count;
    }

    /** Whether an unknown name is a problem. */
    boolean refuses(String name) {
        return ignoredNames != null && !ignoredNames.contains(name);
    }

    /** Whether an unknown member belongs in the catch-all map. */
    boolean isInRest(String name) {
        return rest.field() >= 0 && !rest.skipped().contains(name);
    }

    /** The index of the catch-all field, or -1. */
    int restIndex() {
        return rest.field();
    }

    /** The {@code oneof} case whose value is in the member of that name, or null. */
    @Nullable Case caseIn(String name) {
        return cases.get(name);
    }

    boolean hasCases() {
        return !cases.isEmpty();
    }

    /** Whether the value of a field may be in members named after its cases. */
    boolean isOneof(int index) {
        return oneofs.get(index);
    }

    /** The number of fields. */
    public int size() {
        return fields.length;
    }

    /** The name that is written for a field, by its position from 0. */
    public String name(int index) {
        return fields[index].name();
    }

    /** How a field is written in XML. */
    public XmlForm xml(int index) {
        var own = fields[index].xml;
        return own == null ? XmlForm.of(name(index)) : own;
    }

    /** Whether a field must be present and not null. */
    public boolean isRequired(int index) {
        return fields[index].isRequired();
    }

    Field get(int index) {
        return fields[index];
    }

    /** The index of the field that is known by this name, or -1. */
    public int indexOf(String name) {
        var index = indexes.get(name);
        return index == null ? -1 : index;
    }

    /**
     * Whether the given fields, one bit each, include all required ones. False for records with
     * more fields than bits, which the caller has to check one by one.
     */
    boolean areAllRequiredIn(long seen) {
        return (required & ~seen) == 0 && fields.length <= Long.SIZE;
    }

    private JsonFields plus(Field field) {
        var more = new ArrayList<>(List.of(fields));
        more.add(field);
        return new JsonFields(more, ignoredNames, cases, rest);
    }

    private static long requiredBits(List<Field> fields) {
        long bits = 0;
        for (int i = 0; i < Math.min(fields.size(), Long.SIZE); i++) {
            bits |= fields.get(i).isRequired() ? 1L << i : 0;
        }
        return bits;
    }

    private void index(String name, int index) {
        var before = indexes.put(name, index);
        if (cases.containsKey(name)) {
            throw new IllegalArgumentException(
                    "a field and a case of a oneof are named \"" + name + "\"");
        }
        if (before != null && before != index) {
            throw new IllegalArgumentException(
                    "two fields are named \"" + name + "\": number " + before + " and " + index);
        }
    }

    /**
     * A case of a {@code oneof}.
     *
     * @param field the index of the field that it is a value of
     * @param tag its name in the discriminator
     */
    record Case(int field, String tag) {}

    /** How many members an object may have. */
    record Count(int min, int max) {
        static final Count ANY = new Count(0, Integer.MAX_VALUE);

        boolean allows(int members) {
            return members >= min && members <= max;
        }

        String description() {
            var number =
                    max == Integer.MAX_VALUE
                            ? "at least " + min
                            : min == 0 ? "at most " + max : min + " to " + max;
            return number + (number.endsWith(" 1") ? " member" : " members");
        }
    }

    /** The catch-all field, and the members that it leaves out because they are read elsewhere. */
    private record Rest(int field, Set<String> skipped) {
        static final Rest NONE = new Rest(-1, Set.of());
    }

    /** A field with prepared values for reading and writing it. */
    static final class Field {

        private final SerializedString name;
        private final List<String> otherNames;
        private final boolean required;
        private final boolean isOnlyForRequests;
        private final TextConstant first;
        private final TextConstant later;

        /** Null if the XML name is derived from the JSON name. */
        private final @Nullable XmlForm xml;

        Field(String name, List<String> otherNames, boolean required) {
            this(name, otherNames, required, false, null);
        }

        private Field(
                String name,
                List<String> otherNames,
                boolean required,
                boolean isOnlyForRequests,
                @Nullable XmlForm xml) {
            this.name = new SerializedString(name);
            this.otherNames = otherNames;
            this.required = required;
            this.isOnlyForRequests = isOnlyForRequests;
            var quoted = "\"" + new String(this.name.asQuotedChars()) + "\":";
            this.first = TextConstant.of(quoted);
            this.later = TextConstant.of("," + quoted);
            this.xml = xml;
        }

        Field with(XmlForm form) {
            return new Field(name(), otherNames, required, isOnlyForRequests, form);
        }

        String name() {
            return name.getValue();
        }

        SerializedString serialized() {
            return name;
        }

        boolean isRequired() {
            return required;
        }

        /** Whether only requests require it. */
        boolean isOnlyForRequests() {
            return isOnlyForRequests;
        }

        /** {@code "name":} in UTF-8: the beginning of the field when it is the first one. */
        TextConstant first() {
            return first;
        }

        /** {@code ,"name":} in UTF-8: the beginning of the field after another one. */
        TextConstant later() {
            return later;
        }
    }

    /** True only once, so that a record's lost remainder does not flood the log. */
    boolean mayWarnOfRemainder() {
        return warning.isDue();
    }
}
