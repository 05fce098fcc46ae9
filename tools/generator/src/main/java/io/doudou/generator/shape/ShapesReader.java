package io.doudou.generator.shape;

import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape.Form;
import io.doudou.codec.WellKnownShapes;
import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Topics;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.UniqueNames;
import io.doudou.generator.model.Wire;
import io.doudou.generator.shape.Shapes.Constant;
import io.doudou.generator.shape.Shapes.EnumDescriptor;
import io.doudou.generator.shape.Shapes.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Derives the message descriptors of a service. Fields are numbered in component order.
 *
 * <p>A type that protobuf cannot express (a list of lists, a nullable list element, a scalar or
 * list as a result) is wrapped in a message with the single field {@code value}.
 */
public final class ShapesReader {

    private static final String FIELD_MASK = Shapes.WELL_KNOWN + "FieldMask";

    private final Service service;
    private final List<Declaration.ChoiceType> choices;
    private final Set<String> taken = new HashSet<>();
    private final Map<String, String> wrappers = new HashMap<>();
    private final List<Message> syntheticMessages = new ArrayList<>();

    /** The full names of the records and enums that stand for well-known types. */
    private final Map<String, String> wellKnownNames = new HashMap<>();

    private ShapesReader(Service service) {
        this.service = service;
        this.choices = service.declarations(Declaration.ChoiceType.class);
        service.declarations().forEach(declaration -> taken.add(declaration.name()));
        for (var each : service.declarations()) {
            if (each.javaName().packageName().equals(Type.Anything.PACKAGE)) {
                wellKnownNames.put(each.name(), Shapes.WELL_KNOWN + each.javaName().simpleName());
            }
        }
    }

    /** Derives the descriptors for all methods that can be called as procedures. */
    public static Shapes read(Service service) {
        var reader = new ShapesReader(service);
        var procedures =
                service.methods().stream()
                        .filter(method -> Procedures.isProcedure(service, method))
                        .map(reader::procedure)
                        .toList();
        return reader.shapes(procedures, List.of());
    }

    /** Derives the descriptors for a topic interface. */
    public static Shapes read(Topics topics) {
        var reader = new ShapesReader(topics.contract());
        var list = new ArrayList<Shapes.Topic>();
        for (var topic : topics.list()) {
            list.add(
                    new Shapes.Topic(
                            topic.qualifiedName(), reader.messageName(body(topic.event().use()))));
        }
        return reader.shapes(List.of(), list);
    }

    /** A body is never absent, and neither is a value of a stream. */
    private static TypeUse body(TypeUse use) {
        if (use.type() instanceof Type.StreamOf stream) {
            return body(stream.element());
        }
        return TypeUse.of(use.value().type());
    }

    private Shapes shapes(List<Shapes.Procedure> procedures, List<Shapes.Topic> topics) {
        var enums = new ArrayList<EnumDescriptor>();
        var messages = new ArrayList<Message>();
        for (var declaration : service.declarations()) {
            switch (declaration) {
                case Declaration.EnumType each -> enums.add(constants(each));
                case Declaration.RecordType record -> {
                    if (!isCase(record)) {
                        messages.add(record(record));
                    }
                }
                case Declaration.ChoiceType choice ->
                        messages.add(isOneof(choice) ? oneof(choice) : choice(choice));
            }
        }
        messages.addAll(syntheticMessages);
        var shapes = new Shapes(enums, messages, procedures, topics).renamed(this::protobufName);
        return shapes.isFromProto() ? new ProtoFileNames(service, shapes).named() : shapes;
    }

    private String protobufName(String name) {
        return wellKnownNames.getOrDefault(name, name);
    }

    private static EnumDescriptor constants(Declaration.EnumType type) {
        var list = new ArrayList<Constant>();
        for (var each : type.constants()) {
            var wire = each.wire();
            var number = wire.isFromProto() ? wire.number() : list.size();
            list.add(new Constant(number, each.wireName(), wire.isFromProto(), each.doc()));
        }
        return new EnumDescriptor(
                type.name(), type.javaName().canonicalName(), type.doc(), list, List.of());
    }

    private Message record(Declaration.RecordType record) {
        var fields = new ArrayList<Field>();
        for (var each : record.components()) {
            add(fields, each.wireName(), each.use(), each.wire(), each.doc(), each.origin());
            fields.add(fields.removeLast().withDefault(each.hints().defaultValue().isPresent()));
        }
        var owner = owner(record.javaName(), record.arguments());
        return message(record.name(), owner, Form.RECORD, "", record.doc(), fields);
    }

    private static Message choice(Declaration.ChoiceType choice) {
        var fields = new ArrayList<Field>();
        for (var variant : choice.variants()) {
            fields.add(
                    new Field(
                            fields.size() + 1,
                            variant.tag(),
                            Cardinality.OPTIONAL,
                            FieldKind.MESSAGE,
                            variant.type().name(),
                            false,
                            "",
                            choice.origin()));
        }
        return choice(choice, Form.CHOICE, fields);
    }

    /** Each of its records holds one field of the message that contains the oneof. */
    private Message oneof(Declaration.ChoiceType choice) {
        var fields = new ArrayList<Field>();
        for (var variant : choice.variants()) {
            var each = component(variant);
            add(fields, variant.tag(), each.use(), each.wire(), each.doc(), choice.origin());
        }
        var optional = new ArrayList<Field>();
        fields.stream()
                .sorted(Comparator.comparingInt(Field::number))
                .forEach(each -> optional.add(each.with(Cardinality.OPTIONAL)));
        return choice(choice, Form.ONEOF, optional);
    }

    private boolean isOneof(Declaration.ChoiceType choice) {
        return choice.variants().stream()
                .map(variant -> service.record(variant.type()).components())
                .allMatch(all -> all.size() == 1 && all.getFirst().wire().isFromProto());
    }

    private Component component(Declaration.Variant variant) {
        return service.record(variant.type()).components().getFirst();
    }

    /** Whether a record only wraps one field of a oneof. */
    private boolean isCase(Declaration.RecordType record) {
        return choices.stream().anyMatch(choice -> choice.permits(record) && isOneof(choice));
    }

    private static Message choice(Declaration.ChoiceType choice, Form form, List<Field> fields) {
        var owner = owner(choice.javaName(), choice.arguments());
        var discriminator = choice.discriminator();
        return message(choice.name(), owner, form, discriminator, choice.doc(), fields);
    }

    private static Message message(
            String name,
            String owner,
            Form form,
            String discriminator,
            String doc,
            List<Field> fields) {
        return new Message(name, owner, form, discriminator, doc, fields, List.of());
    }

    /** A wrapper message or an empty message. */
    private static Message message(String name, Form form, List<Field> fields) {
        return message(name, "", form, "", "", fields);
    }

    /** A generic type counts once for each set of type arguments. */
    private static String owner(JavaName type, List<TypeUse> arguments) {
        return arguments.isEmpty()
                ? type.canonicalName()
                : type.canonicalName() + arguments.stream().map(TypeUse::label).toList();
    }

    private Shapes.Procedure procedure(Method method) {
        var request = request(method);
        var endpoint = Procedures.endpoint(service, method);
        return new Shapes.Procedure(method, endpoint, request, response(method));
    }

    /** The request message: the body, or a message with one field for each flattened parameter. */
    private String request(Method method) {
        if (Procedures.hasOnlyBody(method) || isFlattenedMessage(method)) {
            var body = method.parameters().getFirst();
            return body.wire().number() == 0 && body.wire().type().startsWith(Shapes.WELL_KNOWN)
                    ? wellKnown(body.wire().type())
                    : messageName(body(body.use()));
        }
        var name = unique(Procedures.capitalised(method.name()) + "Request");
        var fields = new ArrayList<Field>();
        method.parameters().forEach(parameter -> addLeaves(parameter, false, fields));
        var owner = service.javaName().canonicalName() + "." + method.name();
        syntheticMessages.add(message(name, owner, Form.RECORD, "", "", fields));
        return name;
    }

    /** Whether the only parameter is a message whose fields are the query parameters. */
    private static boolean isFlattenedMessage(Method method) {
        return method.parameters().size() == 1
                && !method.parameters().getFirst().components().isEmpty()
                && method.parameters().getFirst().components().stream()
                        .allMatch(each -> each.wire().isFromProto() && each.components().isEmpty());
    }

    /** The components of an optional record are optional, too. */
    private void addLeaves(Parameter parameter, boolean isOptional, List<Field> fields) {
        if (parameter.components().isEmpty()) {
            var use = parameter.use();
            var origin = parameter.origin();
            var cardinality = cardinality(use, isOptional);
            var name = parameter.wireName();
            add(fields, name, use, cardinality, parameter.wire(), parameter.doc(), origin);
            fields.add(
                    fields.removeLast().withDefault(parameter.hints().defaultValue().isPresent()));
            return;
        }
        var within = isOptional || parameter.use().nullable();
        parameter.components().forEach(each -> addLeaves(each, within, fields));
    }

    private String response(Method method) {
        var result = method.result();
        if (result.type() instanceof Type.Nothing) {
            return wrappers.computeIfAbsent("", _ -> empty());
        }
        var stated = method.settings().resultOnWire();
        return stated.isEmpty() ? messageName(result) : wellKnown(stated);
    }

    private String empty() {
        var name = unique("Empty");
        syntheticMessages.add(message(name, Form.RECORD, List.of()));
        return name;
    }

    /** The message for a body or result; for a stream, that of its elements. */
    private String messageName(TypeUse use) {
        if (use.type() instanceof Type.StreamOf stream) {
            return messageName(stream.element());
        }
        if (!use.nullable() && use.type() instanceof Type.Anything any && any.isWellKnown()) {
            return wellKnown(Shapes.WELL_KNOWN + any.wellKnown());
        }
        return isMessage(use) ? ((Type.Reference) use.type()).name() : wrapper(use);
    }

    private static boolean isMessage(TypeUse use) {
        return !use.nullable()
                && (use.type() instanceof Type.RecordRef || use.type() instanceof Type.ChoiceRef);
    }

    private String wrapper(TypeUse use) {
        var label = use.label();
        var known = wrappers.get(label);
        if (known != null) {
            return known;
        }
        var name = unique(Procedures.capitalised(label));
        wrappers.put(label, name);
        var fields = new ArrayList<Field>();
        add(fields, "value", use, Wire.NONE, "", Origin.NONE);
        syntheticMessages.add(message(name, Form.VALUE, fields));
        return name;
    }

    private String unique(String name) {
        return UniqueNames.of(name, "", taken::add);
    }

    private void add(
            List<Field> fields, String name, TypeUse use, Wire wire, String doc, Origin origin) {
        boolean isChange = use.type() instanceof Type.ChangeOf;
        var value = use.type() instanceof Type.ChangeOf change ? change.value() : use;
        add(fields, name, value, cardinality(value, isChange), wire, doc, origin);
    }

    private void add(
            List<Field> fields,
            String name,
            TypeUse use,
            Cardinality cardinality,
            Wire wire,
            String doc,
            Origin origin) {
        if (wire.valueType().equals(FIELD_MASK)
                && use.value().element().filter(each -> each.type().isScalar()).isPresent()) {
            fields.add(fieldMask(wire.number(), name, doc, origin));
            return;
        }
        var valueType = valueType(use, cardinality, wire);
        var number = wire.isFromProto() ? wire.number() : fields.size() + 1;
        if (wire.isOneof()) {
            number = numberOf((Type.ChoiceRef) use.value().type());
        }
        var kind = valueType.kind();
        boolean isFixed = wire.isFromProto();
        // A required zero is written, and an absent value is no zero.
        var presence = wire.isRequired() ? Cardinality.OPTIONAL : cardinality;
        fields.add(
                new Field(number, name, presence, kind, valueType.type(), isFixed, doc, origin)
                        .keyedBy(wire.keyType()));
    }

    /** {@code FieldMask}, the only well-known type that is a list in Java. */
    private Field fieldMask(int number, String name, String doc, Origin origin) {

        return new Field(
                number,
                name,
                Cardinality.OPTIONAL,
                FieldKind.MESSAGE,
                wellKnown(FIELD_MASK),
                true,
                doc,
                origin);
    }

    /** The smallest number of a oneof's fields. */
    private int numberOf(Type.ChoiceRef reference) {
        return service.choice(reference).variants().stream()
                .mapToInt(variant -> component(variant).wire().number())
                .min()
                .orElseThrow();
    }

    private static Cardinality cardinality(TypeUse use, boolean isOptional) {
        var value = use.value();
        var mayBeAbsent = isOptional || use.nullable();
        if (value.element().isPresent()) {
            return mayBeAbsent ? Cardinality.OPTIONAL_MANY : Cardinality.MANY;
        }
        if (value.type() instanceof Type.MapOf) {
            return mayBeAbsent ? Cardinality.OPTIONAL_MAP : Cardinality.MAP;
        }
        return mayBeAbsent ? Cardinality.OPTIONAL : Cardinality.ONE;
    }

    /** The protobuf type of a single value. */
    private record ValueType(FieldKind kind, String type) {}

    private ValueType valueType(TypeUse use, Cardinality cardinality, Wire wire) {
        var value = use.value();
        return switch (cardinality) {
            case ONE, OPTIONAL -> type(value.type(), wire);
            case MANY, OPTIONAL_MANY -> valueType(value.element().orElseThrow(), wire);
            case MAP, OPTIONAL_MAP -> valueType(((Type.MapOf) value.type()).value(), wire);
        };
    }

    /**
     * The type of a collection element, which protobuf requires to be non-null and not repeated.
     */
    private ValueType valueType(TypeUse use, Wire wire) {
        var isMany = use.element().isPresent() || use.type() instanceof Type.MapOf;
        return use.nullable() || (isMany && !wire.valueType().equals(FIELD_MASK))
                ? new ValueType(FieldKind.MESSAGE, wrapper(use))
                : type(use.type(), wire);
    }

    private ValueType type(Type type, Wire wire) {
        if (wire.valueType().startsWith(Shapes.WELL_KNOWN)) {
            return new ValueType(FieldKind.MESSAGE, wellKnown(wire.valueType()));
        }
        if (type instanceof Type.Anything any && any.isWellKnown()) {
            return new ValueType(FieldKind.MESSAGE, wellKnown(Shapes.WELL_KNOWN + any.wellKnown()));
        }
        if (type instanceof Type.Scalar && !wire.valueType().isEmpty()) {
            return new ValueType(FieldKind.valueOf(wire.valueType().toUpperCase(Locale.ROOT)), "");
        }
        return type(type);
    }

    /** Registers a well-known message that is no record in Java, and those that it holds. */
    private String wellKnown(String name) {
        if (taken.add(name)) {
            var shape =
                    WellKnownShapes.named(name)
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            name + " is not a well-known message"));
            boolean isTime = shape.form() == Form.TIMESTAMP || shape.form() == Form.DURATION;
            var fields =
                    isTime
                            ? List.<Field>of()
                            : shape.fields().stream().map(this::wellKnown).toList();
            syntheticMessages.add(message(name, shape.form(), fields));
        }
        return name;
    }

    private Field wellKnown(FieldShape field) {
        var type = field.kind() == FieldKind.MESSAGE ? wellKnown(field.message().name()) : "";
        return new Field(
                field.number(),
                field.name(),
                field.cardinality(),
                field.kind(),
                type,
                true,
                "",
                Origin.NONE);
    }

    private static ValueType type(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> new ValueType(kind(scalar.kind()), "");
            case Type.EnumRef reference -> new ValueType(FieldKind.ENUM, reference.name());
            case Type.RecordRef reference -> new ValueType(FieldKind.MESSAGE, reference.name());
            case Type.ChoiceRef reference -> new ValueType(FieldKind.MESSAGE, reference.name());
            // Never sent: no method that takes or returns it is a procedure.
            case Type.Anything _ -> new ValueType(FieldKind.STRING, "");
            case Type.Sequence _,
                    Type.MapOf _,
                    Type.OptionalOf _,
                    Type.ChangeOf _,
                    Type.StreamOf _,
                    Type.Raw _,
                    Type.Upload _,
                    Type.Download _,
                    Type.Nothing _ ->
                    throw new IllegalArgumentException("no single value: " + type);
        };
    }

    /** The proto3 type of a scalar. Dates, UUIDs and large numbers are sent as strings. */
    private static FieldKind kind(ScalarKind kind) {
        return switch (kind) {
            case BOOLEAN -> FieldKind.BOOL;
            case BYTE, SHORT, INT -> FieldKind.INT32;
            case LONG, CLAMPED_LONG -> FieldKind.INT64;
            case FLOAT -> FieldKind.FLOAT;
            case DOUBLE -> FieldKind.DOUBLE;
            case STRING, URI -> FieldKind.STRING;
            case DECIMAL, BIG_INTEGER -> FieldKind.DECIMAL;
            case BYTES -> FieldKind.BYTES;
            case CHAR,
                    UUID,
                    INSTANT,
                    LOCAL_DATE,
                    LOCAL_TIME,
                    LOCAL_DATE_TIME,
                    OFFSET_DATE_TIME,
                    ZONED_DATE_TIME,
                    YEAR_MONTH,
                    DATE_TIME,
                    DURATION ->
                    FieldKind.TEXT;
        };
    }
}
