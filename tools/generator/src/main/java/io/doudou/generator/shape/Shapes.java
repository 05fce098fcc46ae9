package io.doudou.generator.shape;

import io.doudou.codec.MessageShape.Form;
import io.doudou.generator.model.Method;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The message descriptors of one service: its messages, enums, procedures and topics.
 *
 * @param enums sorted by name
 * @param messages those of the service's own types, then generated wrapper messages
 */
public record Shapes(
        List<EnumDescriptor> enums,
        List<Message> messages,
        List<Procedure> procedures,
        List<Topic> topics) {

    /** The name prefix of protobuf's well-known types. */
    static final String WELL_KNOWN = "google.protobuf.";

    public Shapes {
        enums = List.copyOf(enums);
        messages = List.copyOf(messages);
        procedures = List.copyOf(procedures);
        topics = List.copyOf(topics);
    }

    /** Whether everything was generated from a {@code .proto} file, ignoring well-known types. */
    public boolean isFromProto() {
        var own = ownFields();
        return (!own.isEmpty() || messages.stream().anyMatch(Message::isWellKnown))
                && own.stream().allMatch(Field::isFixed);
    }

    /**
     * Whether only well-known types keep it from being {@link #isFromJava}, and so from matching
     * the fields of another version by name.
     */
    public boolean hasStrayWellKnownTypes() {
        return !isFromJava() && !isFromProto() && ownFields().stream().noneMatch(Field::isFixed);
    }

    private List<Field> ownFields() {
        return messages.stream()
                .filter(each -> !each.isWellKnown())
                .flatMap(each -> each.fields().stream())
                .toList();
    }

    /** Whether no message was generated from a {@code .proto} file. */
    public boolean isFromJava() {
        return messages.stream().flatMap(each -> each.fields().stream()).noneMatch(Field::isFixed);
    }

    /**
     * A copy in the order of the numbers, for types that have all theirs from {@code .proto} files.
     */
    public Shapes sorted() {
        return new Shapes(
                enums.stream().map(EnumDescriptor::sorted).toList(),
                messages.stream().map(Message::sorted).toList(),
                procedures,
                topics);
    }

    /** A copy with renamed messages and enums. */
    Shapes renamed(UnaryOperator<String> names) {
        return new Shapes(
                enums.stream().map(each -> each.renamed(names)).toList(),
                messages.stream().map(each -> each.renamed(names)).toList(),
                procedures.stream().map(each -> each.renamed(names)).toList(),
                topics.stream().map(each -> each.renamed(names)).toList());
    }

    /**
     * An enum.
     *
     * @param owner the qualified name of the Java type
     * @param list the constants, sorted by number
     * @param removed the reserved numbers and names
     */
    public record EnumDescriptor(
            String name, String owner, String doc, List<Constant> list, List<Removed> removed) {

        public EnumDescriptor {
            list = List.copyOf(list);
            removed = List.copyOf(removed);
        }

        private EnumDescriptor sorted() {
            return new EnumDescriptor(
                    name,
                    owner,
                    doc,
                    list.stream().sorted(Comparator.comparingInt(Constant::number)).toList(),
                    removed);
        }

        EnumDescriptor renamed(UnaryOperator<String> names) {
            return new EnumDescriptor(names.apply(name), owner, doc, list, removed);
        }
    }

    /**
     * One constant of an enum.
     *
     * @param isFixed whether the number comes from a {@code .proto} file
     */
    public record Constant(int number, String name, boolean isFixed, String doc) {}

    /**
     * A message.
     *
     * @param owner the qualified name of the Java type, or of the method whose parameters it holds;
     *     empty for a wrapper or an empty message
     * @param discriminator that of a {@link Form#CHOICE}; otherwise empty
     * @param fields sorted by number
     * @param removed the reserved numbers and names
     */
    public record Message(
            String name,
            String owner,
            Form form,
            String discriminator,
            String doc,
            List<Field> fields,
            List<Removed> removed) {

        private Message sorted() {
            return with(
                    fields.stream().sorted(Comparator.comparingInt(Field::number)).toList(),
                    removed);
        }

        Message with(List<Field> present, List<Removed> gone) {
            return new Message(name, owner, form, discriminator, doc, present, gone);
        }

        Message renamed(UnaryOperator<String> names) {
            return new Message(
                    names.apply(name),
                    owner,
                    form,
                    discriminator,
                    doc,
                    fields.stream()
                            .map(field -> field.withType(names.apply(field.type())))
                            .toList(),
                    removed);
        }

        /** Whether it is one of protobuf's well-known types. */
        public boolean isWellKnown() {
            return name.startsWith(WELL_KNOWN);
        }

        public Message {
            fields = List.copyOf(fields);
            removed = List.copyOf(removed);
        }
    }

    /** A removed field or constant. */
    public record Removed(int number, String name) {}

    /**
     * A procedure.
     *
     * @param endpoint such as {@code Greeter.Hello}
     * @param request the name of the request message
     * @param response the name of the response message
     */
    public record Procedure(Method method, String endpoint, String request, String response) {

        Procedure renamed(UnaryOperator<String> names) {
            return new Procedure(method, endpoint, names.apply(request), names.apply(response));
        }
    }

    /** A topic, and the name of the message that is published under it. */
    public record Topic(String name, String message) {

        Topic renamed(UnaryOperator<String> names) {
            return new Topic(name, names.apply(message));
        }
    }
}
