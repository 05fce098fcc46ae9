package io.doudou.cli.example;

import io.doudou.codec.tree.Json;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.Types;

/**
 * Writes expressions with example values for any type that a service may return: plausible for the
 * name, and usually valid for its constraints. A parameter of the same name and type is used
 * instead, so that a request for user 7 returns user 7.
 */
final class Examples {

    /** The text of files and streams. */
    static final String CONTENT = "An example.";

    static final String CHANGE = "io.doudou.service.Change";

    /** Records nested less deeply than this always get an example. */
    static final int FULL_DEPTH = 2;

    /**
     * Once an example has this many records, optional deeper ones are left out. Types that all
     * refer to one another would otherwise make a method larger than Java allows.
     */
    private static final int RECORDS_MAX = 30;

    private final Types types;
    private final BoxedTypes boxes;
    private final TypeNames names;
    private final JsonValues values;
    private final List<ScopeValue> known;
    private int records;
    private boolean hasGaps;

    /**
     * A value that is in scope, such as {@code id} or {@code query.pageNo()}.
     *
     * @param name the name of the values that it can be used for; empty for any
     * @param isSent whether it is a value to store, which is used even if it is nullable
     */
    record ScopeValue(String name, TypeMirror type, Expression expression, boolean isSent) {

        /** An expression for the value, with a fallback for null. */
        String orElse(String other) {
            var text = expression.flat();
            return isNullable(this) ? text + " != null ? " + text + " : " + other : text;
        }

        /** A real value of a type, as opposed to an invented example. */
        static ScopeValue result(TypeMirror type, Expression expression) {
            return new ScopeValue("", type, expression, false);
        }
    }

    Examples(Types types, TypeNames names, List<ScopeValue> known) {
        this.types = types;
        this.boxes = new BoxedTypes(types);
        this.names = names;
        this.values = new JsonValues(names);
        this.known = known;
    }

    /** An example for the return type of a method. */
    Expression of(TypeMirror type, String name) {
        return of(type, name, Optional.empty());
    }

    /** As above, with the values of a declared example wherever they fit the type. */
    Expression of(TypeMirror type, String name, Optional<Json> example) {
        var limits = Limits.of(type.getAnnotationMirrors());
        return value(new ValueRequest(type, name, limits, false, example, List.of()));
    }

    Expression of(VariableElement parameter) {
        var annotations = annotations(parameter);
        var name = parameter.getSimpleName().toString();
        var limits = Limits.of(annotations);
        return value(
                new ValueRequest(
                        parameter.asType(),
                        name,
                        limits,
                        false,
                        example(annotations, parameter.asType()),
                        List.of()));
    }

    /** Whether any example so far has null where a record needs a value. */
    boolean hasGaps() {
        return hasGaps;
    }

    /** The annotations of a parameter or a component, wherever the compiler has put them. */
    static List<AnnotationMirror> annotations(Element element) {
        var annotations = new ArrayList<AnnotationMirror>(element.getAnnotationMirrors());
        if (element instanceof RecordComponentElement component) {
            annotations.addAll(component.getAccessor().getAnnotationMirrors());
        }
        annotations.addAll(element.asType().getAnnotationMirrors());
        return annotations;
    }

    /**
     * The requested value.
     *
     * @param mayBeNull whether null is allowed
     * @param declaredExample the value of {@code @Example}, or a part of an enclosing example
     * @param enclosing the enclosing records, outermost first
     */
    private record ValueRequest(
            TypeMirror type,
            String name,
            Limits limits,
            boolean mayBeNull,
            Optional<Json> declaredExample,
            List<Element> enclosing) {

        /** A copy that requests exactly this number, if the constraints allow it. */
        ValueRequest exactly(BigDecimal number) {
            var only = limits.nearest(number).compareTo(number) == 0 ? limits.only(number) : limits;
            return new ValueRequest(type, name, only, mayBeNull, Optional.empty(), enclosing);
        }

        ValueRequest with(Json example) {
            return new ValueRequest(type, name, limits, mayBeNull, Optional.of(example), enclosing);
        }

        /** A request for another type under the same name, without limits. */
        ValueRequest as(TypeMirror other) {
            return new ValueRequest(other, name, Limits.NONE, false, Optional.empty(), enclosing);
        }

        ValueRequest element(TypeMirror elementType) {
            var limits = Limits.of(elementType.getAnnotationMirrors());
            return new ValueRequest(
                    elementType, singular(name), limits, false, Optional.empty(), enclosing);
        }
    }

    /** The name of an element of a list with this name. */
    static String singular(String name) {
        return name.endsWith("s") && name.length() > 1
                ? name.substring(0, name.length() - 1)
                : name;
    }

    private Expression value(ValueRequest request) {
        return fromScope(request)
                .or(() -> declaredExample(request))
                .orElseGet(() -> create(request));
    }

    /** The declared example; empty if there is none, or it does not fit the type. */
    private Optional<Expression> declaredExample(ValueRequest request) {
        return request.declaredExample().flatMap(json -> declaredExample(request, json));
    }

    private Optional<Expression> declaredExample(ValueRequest request, Json json) {
        var type = boxes.name(request.type());
        if (type.equals(CHANGE)) {
            return Optional.empty(); // The example is for its value.
        }
        if (json.isNull()) {
            return Optional.of(Expression.text("null")).filter(_ -> request.mayBeNull());
        }
        if (type.equals("java.lang.Object")) {
            return Optional.of(values.anything(json));
        }
        return switch (json) {
            case Json.Elements(var all) -> elements(request, type, all);
            case Json.Members members -> members(request, type, members);
            case Json.Text _, Json.Literal _ ->
                    json.text().length() > JsonValues.TEXT_MAX
                            ? Optional.empty()
                            : scalar(request, type, json);
        };
    }

    private Optional<Expression> scalar(ValueRequest request, String type, Json json) {
        var text = json.text();
        if (type.equals("java.lang.String")) {
            var limits = request.limits();
            boolean fits =
                    limits.fitted(text).equals(text)
                            && limits.pattern().stream()
                                    .allMatch(pattern -> PatternSample.matches(pattern, text));
            return fits ? Optional.of(Expression.text(Expression.quoted(text))) : Optional.empty();
        }
        if (type.equals("java.lang.Boolean")) {
            return Optional.of(Expression.text(text)).filter(_ -> text.matches("true|false"));
        }
        if (request.type() instanceof ArrayType array) {
            boolean isBytes = array.getComponentType().getKind() == TypeKind.BYTE;
            return isBytes ? values.bytes(text) : Optional.empty();
        }
        return JsonValues.number(json, type)
                .map(number -> create(request.exactly(number)))
                .or(() -> boxes.element(request.type()).flatMap(it -> values.ofText(it, text)));
    }

    private Optional<Expression> elements(ValueRequest request, String type, List<Json> all) {
        if (!type.equals("java.util.List") && !type.equals("java.util.Set")) {
            return Optional.empty();
        }
        var elements = all.stream().map(it -> part(request, it)).filter(it -> !it.isNull());
        var arguments = (type.endsWith("Set") ? elements.distinct() : elements).toList();
        return Optional.of(Expression.call(names.of(type) + ".of", arguments));
    }

    /** An element of a list, or a value of a map. */
    private Expression part(ValueRequest container, Json json) {
        var type = ((DeclaredType) container.type()).getTypeArguments().getLast();
        return json.isNull() ? Expression.text("null") : value(container.element(type).with(json));
    }

    private Optional<Expression> members(ValueRequest request, String type, Json object) {
        if (type.equals("java.util.Map")) {
            var entries =
                    object.members().entrySet().stream()
                            .map(it -> Map.entry(it.getKey(), part(request, it.getValue())));
            return Optional.of(values.map(entries.toList()));
        }
        return boxes.element(request.type())
                .flatMap(it -> JsonValues.alternative(it, object))
                .map(it -> {
                    boolean isOwn = it.getQualifiedName().contentEquals(type);
                    var declared = (DeclaredType) (isOwn ? request.type() : it.asType());
                    return record(request, it, declared, Optional.of(object));
                });
    }

    private Optional<Expression> fromScope(ValueRequest request) {
        return known.stream()
                .filter(it -> it.name().isEmpty() || it.name().equals(request.name()))
                .filter(it ->
                        it.isSent()
                                ? boxes.areSame(it.type(), request.type())
                                : types.isSameType(it.type(), request.type()))
                // Values to store are not copied into nested records.
                .filter(it -> it.isSent() ? request.enclosing().size() < 2 : !isNullable(it))
                .flatMap(it -> new NullElements(boxes, names).removed(it, request.type()).stream())
                .map(it ->
                        isNullable(it) && !request.mayBeNull()
                                ? orElse(it, request)
                                : it.expression())
                .findFirst();
    }

    static boolean isNullable(ScopeValue known) {
        return TypeNames.isNullable(known.type());
    }

    private Expression orElse(ScopeValue sent, ValueRequest request) {
        var example = declaredExample(request).orElseGet(() -> create(request));
        var method = names.of("java.util.Objects") + ".requireNonNullElse";
        return Expression.call(method, List.of(sent.expression(), example));
    }

    private Expression create(ValueRequest request) {
        var type = request.type();
        return switch (type.getKind()) {
            case BOOLEAN ->
                    Expression.text(String.valueOf(ExampleWords.booleanValue(request.name())));
            case CHAR -> Expression.text("'a'");
            case BYTE, SHORT, INT, LONG, FLOAT, DOUBLE -> primitive(request, type.getKind());
            case ARRAY -> array(request, (ArrayType) type);
            case DECLARED -> declared(request, (DeclaredType) type);
            case WILDCARD -> wildcard(request, (WildcardType) type);
            default -> Expression.text("null");
        };
    }

    private Expression wildcard(ValueRequest request, WildcardType type) {
        return Optional.ofNullable(type.getExtendsBound())
                .or(() -> Optional.ofNullable(type.getSuperBound()))
                .map(bound -> value(request.element(bound)))
                .orElse(Expression.text("null"));
    }

    private static Expression primitive(ValueRequest request, TypeKind kind) {
        var number = number(request);
        return Expression.text(
                switch (kind) {
                    case LONG -> whole(request) + "L";
                    case FLOAT -> number.toPlainString() + "f";
                    case DOUBLE -> fraction(number);
                    case BYTE -> "(byte) " + whole(request);
                    case SHORT -> "(short) " + whole(request);
                    default -> whole(request);
                });
    }

    private static String whole(ValueRequest request) {
        var number = number(request);
        var cut = number.setScale(0, RoundingMode.DOWN);
        return (request.limits().allows(cut) ? cut : number.setScale(0, RoundingMode.UP))
                .toPlainString();
    }

    private static String fraction(BigDecimal number) {
        var text = number.toPlainString();
        return text.contains(".") ? text : text + ".0";
    }

    private Expression array(ValueRequest request, ArrayType type) {
        if (type.getComponentType().getKind() == TypeKind.BYTE) {
            return Expression.text("new byte[] {1, 2, 3}");
        }
        var element = value(request.element(type.getComponentType())).flat();
        return Expression.text("new " + names.of(type) + " {" + element + "}");
    }

    private Expression declared(ValueRequest request, DeclaredType type) {
        var element = (TypeElement) type.asElement();
        return switch (element.getQualifiedName().toString()) {
            case "java.lang.String", "java.lang.CharSequence" -> text(request);
            case "java.lang.Boolean" ->
                    create(request.as(types.getPrimitiveType(TypeKind.BOOLEAN)));
            case "java.lang.Character" -> create(request.as(types.getPrimitiveType(TypeKind.CHAR)));
            case "java.lang.Byte" -> primitive(request, TypeKind.BYTE);
            case "java.lang.Short" -> primitive(request, TypeKind.SHORT);
            case "java.lang.Integer" -> primitive(request, TypeKind.INT);
            case "java.lang.Long" -> primitive(request, TypeKind.LONG);
            case "java.lang.Float" -> primitive(request, TypeKind.FLOAT);
            case "java.lang.Double" -> primitive(request, TypeKind.DOUBLE);
            case "java.math.BigDecimal" ->
                    constructorCall(element, Expression.quoted(number(request).toPlainString()));
            case "java.math.BigInteger" ->
                    constructorCall(element, Expression.quoted(whole(request)));
            case "java.util.Optional" -> optional(request, element, type);
            case "java.util.OptionalInt" ->
                    create(element, ".of", primitive(request, TypeKind.INT));
            case "java.util.OptionalLong" ->
                    create(element, ".of", primitive(request, TypeKind.LONG));
            case "java.util.OptionalDouble" ->
                    create(element, ".of", primitive(request, TypeKind.DOUBLE));
            case "java.util.List", "java.util.Collection", "java.lang.Iterable" ->
                    collection(request, "java.util.List", type);
            case "java.util.Set" -> collection(request, "java.util.Set", type);
            case "java.util.Map" -> map(request, type);
            // No example of a message is known to fit.
            case "io.doudou.wellknown.Any" -> Expression.text("null");
            case CHANGE -> change(request, element, type);
            case "io.doudou.service.Download", "io.doudou.service.Upload" -> file(element);
            case "java.io.InputStream" ->
                    Expression.call("new " + names.of("java.io.ByteArrayInputStream"), bytes());
            case "io.doudou.stream.Source" ->
                    create(element, ".of", collection(request, "java.util.List", type));
            default -> ofOwnType(request, element, type);
        };
    }

    private Expression ofOwnType(ValueRequest request, TypeElement element, DeclaredType type) {
        var time = ExampleTimes.of(element.getQualifiedName().toString(), request.limits());
        if (time.isPresent()) {
            return Expression.text(names.of(element) + time.get());
        }
        if (request.enclosing().contains(element)) {
            return Expression.text("null"); // Ends the recursion of a record that contains itself.
        }
        if (request.mayBeNull() && isFull(request) && element.getKind() != ElementKind.ENUM) {
            return Expression.text("null");
        }
        return switch (element.getKind()) {
            case ENUM -> constant(element);
            case RECORD -> record(request, element, type, Optional.empty());
            case INTERFACE -> permitted(request, element);
            default -> Expression.text("null");
        };
    }

    private boolean isFull(ValueRequest request) {
        return records >= RECORDS_MAX && request.enclosing().size() >= FULL_DEPTH;
    }

    private static BigDecimal number(ValueRequest request) {
        return request.limits().nearest(ExampleWords.number(request.name()));
    }

    private static Expression text(ValueRequest request) {
        var limits = request.limits();
        var sample = limits.email() ? "ada@example.com" : ExampleWords.text(request.name());
        var fitted = limits.fitted(sample);
        var text =
                limits.pattern()
                        .filter(pattern -> !PatternSample.matches(pattern, fitted))
                        .flatMap(PatternSample::of)
                        .orElse(fitted);
        return Expression.text(Expression.quoted(text));
    }

    private Expression constructorCall(TypeElement type, String argument) {
        return Expression.call("new " + names.of(type), argument);
    }

    private Expression create(TypeElement type, String factory, Expression argument) {
        return Expression.call(names.of(type) + factory, List.of(argument));
    }

    private Expression optional(ValueRequest request, TypeElement element, DeclaredType type) {
        if (isFull(request)) {
            return Expression.call(names.of(element) + ".empty", List.of());
        }
        var content = value(request.element(type.getTypeArguments().getFirst()));
        return content.isNull()
                ? Expression.call(names.of(element) + ".empty", List.of())
                : create(element, ".of", content);
    }

    private Expression collection(ValueRequest request, String name, DeclaredType type) {
        if (type.getTypeArguments().isEmpty() || mayStayEmpty(request)) {
            return Expression.call(names.of(name) + ".of", List.of());
        }
        var element = value(request.element(type.getTypeArguments().getFirst()));
        var elements =
                element.isNull()
                        ? List.<Expression>of()
                        : Collections.nCopies(
                                name.endsWith("Set") ? 1 : Math.max(1, request.limits().minSize()),
                                element);
        return Expression.call(names.of(name) + ".of", elements);
    }

    private boolean mayStayEmpty(ValueRequest request) {
        return isFull(request) && request.limits().minSize() == 0;
    }

    private Expression map(ValueRequest request, DeclaredType type) {
        var name = names.of("java.util.Map") + ".of";
        if (type.getTypeArguments().size() < 2 || mayStayEmpty(request)) {
            return Expression.call(name, List.of());
        }
        var value = value(request.element(type.getTypeArguments().get(1)));
        return value.isNull()
                ? Expression.call(name, List.of())
                : Expression.call(
                        name, List.of(key(request, type.getTypeArguments().getFirst()), value));
    }

    private Expression key(ValueRequest map, TypeMirror type) {
        return boxes.name(type).equals("java.lang.String")
                ? Expression.text("\"example\"")
                : create(map.as(type));
    }

    private Expression file(TypeElement type) {
        return Expression.call(
                names.of(type) + ".of", "\"example.txt\"", "\"text/plain\"", bytes());
    }

    private String bytes() {
        var charset = names.of("java.nio.charset.StandardCharsets");
        return Expression.quoted(CONTENT) + ".getBytes(" + charset + ".UTF_8)";
    }

    private Expression constant(TypeElement type) {
        return type.getEnclosedElements().stream()
                .filter(it -> it.getKind() == ElementKind.ENUM_CONSTANT)
                .findFirst()
                .map(it -> Expression.text(names.of(type) + "." + it.getSimpleName()))
                .orElse(Expression.text("null"));
    }

    private Expression record(
            ValueRequest request, TypeElement element, DeclaredType type, Optional<Json> object) {
        var enclosing = new ArrayList<>(request.enclosing());
        enclosing.add(element);
        records++;
        var arguments =
                element.getRecordComponents().stream()
                        // Such a record also has a constructor without them.
                        .filter(it ->
                                !boxes.name(it.asType()).equals("io.doudou.codec.UnknownFields"))
                        .map(component -> component(component, type, enclosing, object))
                        .toList();
        if (arguments.stream().anyMatch(Expression::isNull) && isFromProto(element)) {
            return Expression.text("null"); // The list or Optional around it stays empty.
        }
        var diamond = element.getTypeParameters().isEmpty() ? "" : "<>";
        return Expression.call("new " + names.of(element) + diamond, arguments);
    }

    private static boolean isFromProto(TypeElement record) {
        return record.getRecordComponents().stream()
                .anyMatch(it -> TestArguments.has(annotations(it), "OnWire"));
    }

    /** An example for one component of a record. */
    Expression componentOf(DeclaredType record, RecordComponentElement component) {
        return componentOf(record, component, Optional.empty());
    }

    /** As above, from the declared example of the record. */
    Expression componentOf(
            DeclaredType record, RecordComponentElement component, Optional<Json> object) {
        return component(component, record, List.of(), object);
    }

    private Expression component(
            RecordComponentElement component,
            DeclaredType type,
            List<Element> enclosing,
            Optional<Json> object) {
        // Only the accessor, not the component, can be resolved with type arguments.
        var accessor = (ExecutableType) types.asMemberOf(type, component.getAccessor());
        var annotations = annotations(component);
        var member = object.flatMap(it -> member(type, component, it));
        var request =
                new ValueRequest(
                        accessor.getReturnType(),
                        component.getSimpleName().toString(),
                        Limits.of(annotations),
                        TypeNames.nullable(annotations).isPresent(),
                        member.or(() -> example(annotations, accessor.getReturnType())),
                        enclosing);
        if (isChange(request.type()) && object.isPresent() && member.isEmpty()) {
            return fromScope(request).orElseGet(() -> Expression.call(names.of(CHANGE) + ".none"));
        }
        var value = value(request);
        // Object stands for any non-null JSON; a string is accepted most often.
        boolean isAnything = boxes.name(request.type()).equals("java.lang.Object");
        boolean isMissing = !request.mayBeNull() && value.isNull();
        hasGaps |= isMissing && !isAnything;
        return isMissing && isAnything ? text(request) : value;
    }

    /**
     * The member for a component in the example of its record. An optional one that the example
     * leaves out is null.
     */
    private Optional<Json> member(
            DeclaredType record, RecordComponentElement component, Json object) {
        var annotations = annotations(component);
        if (TestArguments.has(annotations, "OtherMembers")) {
            var others = object.copy();
            boxes.components(record).stream()
                    .filter(it -> !it.equals(component))
                    .forEach(it -> others.remove(JsonValues.wireName(it)));
            return Optional.of(others);
        }
        var name = JsonValues.wireName(component);
        return object.has(name) || TypeNames.nullable(annotations).isPresent()
                ? Optional.of(object.at(name))
                : JsonValues.text(annotations, "Default").map(Json.Text::new);
    }

    /** The value of {@code @Example}, which is JSON unless the type is a scalar or an enum. */
    private Optional<Json> example(List<AnnotationMirror> annotations, TypeMirror type) {
        var value = isChange(type) ? ((DeclaredType) type).getTypeArguments().getFirst() : type;
        boolean isJson =
                boxes.name(value).matches("java\\.(lang\\.Object|util\\.(List|Set|Map))")
                        || boxes.element(value)
                                .filter(it ->
                                        it.getKind() == ElementKind.RECORD
                                                || it.getKind() == ElementKind.INTERFACE)
                                .isPresent();
        return JsonValues.text(annotations, "Example")
                .flatMap(text ->
                        isJson ? JsonValues.parsed(text) : Optional.of(new Json.Text(text)));
    }

    private boolean isChange(TypeMirror type) {
        return boxes.name(type).equals(CHANGE);
    }

    private Expression change(ValueRequest request, TypeElement element, DeclaredType type) {
        var content = type.getTypeArguments().getFirst();
        var inner =
                new ValueRequest(
                        content,
                        request.name(),
                        request.limits(),
                        TypeNames.isNullable(content),
                        request.declaredExample(),
                        request.enclosing());
        return create(element, ".to", value(inner));
    }

    /** The first record of a sealed interface; other interfaces have no example. */
    private Expression permitted(ValueRequest request, TypeElement element) {
        return element.getPermittedSubclasses().stream()
                .findFirst()
                .map(it -> value(request.as(it)))
                .orElse(Expression.text("null"));
    }

    /** The values that a method can use: its parameters, and the components of its records. */
    static List<ScopeValue> known(List<Parameter> parameters, Types types) {
        return known(parameters, types, false);
    }

    /** As {@link #known}, for a method that stores the values. */
    static List<ScopeValue> sent(List<Parameter> parameters, Types types) {
        return known(parameters, types, true);
    }

    private static List<ScopeValue> known(List<Parameter> parameters, Types types, boolean isSent) {
        var known = new ArrayList<ScopeValue>();
        for (var parameter : parameters) {
            var text = Expression.text(parameter.name());
            known.add(new ScopeValue(parameter.name(), parameter.type(), text, isSent));
        }
        for (var parameter : parameters) {
            for (var component : new BoxedTypes(types).components(parameter.type())) {
                if (TestArguments.has(annotations(component), "ReadOnly")) {
                    continue;
                }
                var name = component.getSimpleName().toString();
                var accessor = Expression.text(parameter.name() + "." + name + "()");
                known.add(new ScopeValue(name, component.asType(), accessor, isSent));
                if (isSent && new BoxedTypes(types).name(component.asType()).equals(CHANGE)) {
                    var content = ((DeclaredType) component.asType()).getTypeArguments().getFirst();
                    var value = Expression.text(accessor.flat() + ".orElse(null)");
                    if (TypeNames.isNullable(content)) {
                        known.add(new ScopeValue(name, content, value, true));
                    }
                }
            }
        }
        return List.copyOf(known);
    }

    /** A parameter of a method with its type as the implementation sees it. */
    record Parameter(String name, TypeMirror type) {}
}
