package io.doudou.codec;

import io.doudou.api.Internal;
import io.doudou.codec.MessageShape.Form;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The descriptors of all messages and enums of one service, and which of them its procedures and
 * topics use: the content of a {@code .proto} file. Immutable. Generated classes create it when it
 * is first needed.
 */
@Internal
public final class ServiceShapes {

    private final String packageName;
    private final boolean isFromProto;
    private final Map<String, MessageShape> messages;
    private final Map<String, EnumShape> enums;
    private final Map<String, ProcedureShape> procedures;
    private final Map<String, MessageShape> topics;

    private ServiceShapes(Builder from) {
        this.packageName = from.packageName;
        this.isFromProto = from.isFromProto;
        this.messages = Collections.unmodifiableMap(from.messages);
        this.enums = Collections.unmodifiableMap(from.enums);
        this.procedures = Collections.unmodifiableMap(from.procedures);
        this.topics = Collections.unmodifiableMap(from.topics);
    }

    /**
     * Returns a builder.
     *
     * @param packageName the package of the interface; may be empty
     */
    public static Builder of(String packageName) {
        return new Builder(packageName);
    }

    /** Returns an empty set of descriptors. */
    public static ServiceShapes none() {
        return of("").build();
    }

    public String packageName() {
        return packageName;
    }

    /** See {@link Builder#fromProto}. */
    public boolean isFromProto() {
        return isFromProto;
    }

    /** In definition order. */
    public Collection<MessageShape> messages() {
        return messages.values();
    }

    /** In definition order. */
    public Collection<EnumShape> enums() {
        return enums.values();
    }

    /** The message of that name, which must exist. */
    public MessageShape message(String name) {
        return Objects.requireNonNull(messages.get(name), name);
    }

    /** The procedures by name, such as {@code Greeter.Hello}. */
    public Map<String, ProcedureShape> procedures() {
        return procedures;
    }

    /** The messages of a procedure; empty when there is none of that name. */
    public Optional<ProcedureShape> procedure(String name) {
        return Optional.ofNullable(procedures.get(name));
    }

    Optional<MessageShape> find(String name) {
        return Optional.ofNullable(messages.get(name));
    }

    /** The message of a topic; empty when there is none of that name. */
    public Optional<MessageShape> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /**
     * Builder of descriptors. Each field is added to the message that was begun last, and gets the
     * next number. Not thread-safe; not usable after {@link #build}.
     */
    public static final class Builder {

        private final String packageName;
        private final Map<String, MessageShape> messages = new LinkedHashMap<>();
        private final Map<String, EnumShape> enums = new LinkedHashMap<>();
        private final Map<String, ProcedureShape> procedures = new LinkedHashMap<>();
        private final Map<String, MessageShape> topics = new LinkedHashMap<>();
        private final List<FieldShape> fields = new ArrayList<>();
        private int next = 1;
        private String name = "";
        private Form form = Form.RECORD;
        private String discriminator = "";
        private boolean isFromJava;
        private boolean isFromProto;
        private boolean keepsUnknownFields;

        private Builder(String packageName) {
            this.packageName = packageName;
        }

        /**
         * Marks the service as one of a {@code .proto} file: its gRPC paths have the package, whose
         * other services may run in other programs under the same name.
         */
        public Builder fromProto() {
            isFromProto = true;
            return this;
        }

        /**
         * Marks the messages that follow as derived from Java types. Their fields are identified by
         * name, and may have other numbers in another version; those of a {@code .proto} file are
         * identified by number.
         */
        public Builder fromJava() {
            end();
            isFromJava = true;
            return this;
        }

        /** Adds an enum: its constants from number 0 on; empty for an unused number. */
        public Builder constants(String name, String... constants) {
            enums.put(name, new EnumShape(name, List.of(constants)));
            return this;
        }

        /**
         * Adds an {@link OpenEnum}: its constants as in {@code "PAID=1"}, each before its aliases.
         */
        public Builder openConstants(String name, String... numbered) {
            enums.put(name, new EnumShape(name, numbered));
            return this;
        }

        /** Begins a message whose JSON is an object. */
        public Builder record(String name) {
            return begin(name, Form.RECORD, "");
        }

        /**
         * Begins a message whose fields are given as strings, which compile faster than method
         * calls.
         *
         * @param fields cardinality, kind and name of each, as in {@code "ONE INT64 id"}; an
         *     asterisk precedes the name of a message or enum, as in {@code "MANY *Order orders"}
         */
        public Builder record(String name, String... fields) {
            record(name);
            for (var field : fields) {
                var words = field.split(" ", 3);
                var count = Cardinality.valueOf(words[0]);
                if (words[1].startsWith("*")) {
                    field(words[2], count, words[1].substring(1));
                } else {
                    field(words[2], count, FieldKind.valueOf(words[1]));
                }
            }
            return this;
        }

        /** Begins a message that contains one of several others, each of which is a field. */
        public Builder choice(String name, String discriminator) {
            return begin(name, Form.CHOICE, discriminator);
        }

        /** Begins a message with one field, whose JSON is the value alone. */
        public Builder value(String name) {
            return begin(name, Form.VALUE, "");
        }

        /** Begins a {@code oneof}: one of its fields is set, and belongs to the outer message. */
        public Builder oneof(String name, String discriminator) {
            return begin(name, Form.ONEOF, discriminator);
        }

        /** Adds a message with the fields of {@code google.protobuf.Timestamp}. */
        public Builder timestamp(String name) {
            return begin(name, Form.TIMESTAMP, "").seconds();
        }

        /** Adds a message with the fields of {@code google.protobuf.Duration}. */
        public Builder duration(String name) {
            return begin(name, Form.DURATION, "").seconds();
        }

        private Builder seconds() {
            return field("seconds", Cardinality.ONE, FieldKind.INT64)
                    .field("nanos", Cardinality.ONE, FieldKind.INT32);
        }

        /** Sets the number of the next field, which must be above that of the last one. */
        public Builder at(int number) {
            if (number < next) {
                throw new IllegalArgumentException(number + " is below the next number " + next);
            }
            next = number;
            return this;
        }

        /** Adds a field to the message that was begun last. */
        public Builder field(String name, Cardinality cardinality, FieldKind kind) {
            return add(name, kind, cardinality, "");
        }

        /**
         * Adds a field of a named type: an enum if one of that name was added before, otherwise a
         * message, which may be added later.
         */
        public Builder field(String name, Cardinality cardinality, String type) {
            var kind = enums.containsKey(type) ? FieldKind.ENUM : FieldKind.MESSAGE;
            return add(name, kind, cardinality, type);
        }

        /** Gives the last field, which is a map, keys other than strings. */
        public Builder keyedBy(FieldKind keys) {
            fields.add(fields.removeLast().keyedBy(keys));
            return this;
        }

        /** Marks the last field as one with {@code @Default}. */
        public Builder withDefault() {
            fields.add(fields.removeLast().withDefault());
            return this;
        }

        /** Marks the last field; see {@link FieldShape#isUnpacked}. */
        public Builder unpacked() {
            fields.add(fields.removeLast().unpacked());
            return this;
        }

        /** Marks the message that was begun last as one with {@link UnknownFields}. */
        public Builder keepUnknownFields() {
            keepsUnknownFields = true;
            return this;
        }

        /** Adds a procedure with the names of its request and response, described before. */
        public Builder procedure(String name, String request, String response) {
            end();
            procedures.put(name, new ProcedureShape(known(request), known(response)));
            return this;
        }

        /** Adds a topic with the name of its message, which must have been added before. */
        public Builder topic(String name, String message) {
            end();
            topics.put(name, known(message));
            return this;
        }

        /** Returns the descriptors. */
        public ServiceShapes build() {
            end();
            var shapes = new ServiceShapes(this);
            // An Any looks up the types that it holds there.
            shapes.find(WellKnownShapes.ANY)
                    .ifPresent(any -> any.derived(ServiceShapes.class, _ -> shapes));
            return shapes;
        }

        private Builder begin(String name, Form form, String discriminator) {
            end();
            this.name = name;
            this.form = form;
            this.discriminator = discriminator;
            return this;
        }

        private void end() {
            if (!name.isEmpty()) {
                messages.put(
                        name,
                        new MessageShape(
                                name, form, discriminator, fields, isFromJava, keepsUnknownFields));
                keepsUnknownFields = false;
                name = "";
                next = 1;
                fields.clear();
            }
        }

        private Builder add(String name, FieldKind kind, Cardinality cardinality, String type) {
            fields.add(new FieldShape(next++, name, kind, cardinality, type, messages, enums));
            return this;
        }

        private MessageShape known(String name) {
            var message = messages.get(name);
            if (message == null) {
                throw new IllegalArgumentException("there is no message " + name);
            }
            return message;
        }
    }
}
