package io.doudou.cli.code;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;

/**
 * Writes expressions with example values for any type that a service may return: plausible for the
 * name, and usually valid for its constraints. A parameter of the same name and type is used
 * instead, so that a request for user 7 returns user 7.
 */
final class Examples {

    /** The text of files and streams. */
    static final String CONTENT = "An example.";

    /** Records nested less deeply than this always get an example. */
    static final int FULL_DEPTH = 2;

    /**
     * Once an example has this many records, optional deeper ones are left out. Types that all
     * refer to one another would otherwise make a method larger than Java allows.
     */
    private static final int RECORDS_MAX = 30;

    private final Types types;
    private final TypeNames names;
    private final List<Known> known;
    private int records;
    private boolean hasGaps;

    /**
     * A value that is in scope, such as {@code id} or {@code query.pageNo()}.
     *
     * @param name the name of the values that it can be used for; empty for any
     * @param isSent whether it is a value to store, which is used even if it is nullable
     */
    record Known(String name, TypeMirror type, Expression expression, boolean isSent) {

        /** An expression for the value, with a fallback for null. */
        String orElse(String other) {
            var text = expression.flat();
            return isNullable(this) ? text + " != null ? " + text + " : " + other : text;
        }

        /** A real value of a type, as opposed to an invented example. */
        static Known result(TypeMirror type, Expression expression) {
            return new Known("", type, expression, false);
        }
    }

    Examples(Types types, TypeNames names, List<Known> known) {
        this.types = types;
        this.names = names;
        this.known = known;
    }

    private Boxes boxes() {
        return new Boxes(types);
    }

    /** An example for the return type of a method. */
    Expression of(TypeMirror type, String name) {
        var limits = Limits.of(type.getAnnotationMirrors());
        return value(new Wanted(type, name, limits, false, Optional.empty(), List.of()));
    }

    /** An example for a parameter. */
    Expression of(VariableElement parameter) {
        var annotations = annotations(parameter);
        var name = parameter.getSimpleName().toString();
        var limits = Limits.of(annotations);
        return value(
                new Wanted(
                        parameter.asType(), name, limits, false, example(annotations), List.of()));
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
     * @param declaredExample the value of {@code @Example}
     * @param inside the enclosing records, outermost first
     */
    private record Wanted(
            TypeMirror type,
            String name,
            Limits limits,
            boolean mayBeNull,
            Optional<String> declaredExample,
            List<Element> inside) {

        /** A copy that requests exactly this number, if the constraints allow it. */
        Wanted exactly(BigDecimal number) {
            var only = limits.nearest(number).compareTo(number) == 0 ? limits.only(number) : limits;
            return new Wanted(type, name, only, mayBeNull, Optional.empty(), inside);
        }

        /** A request for another type under the same name, without limits. */
        Wanted as(TypeMirror other) {
            return new Wanted(other, name, Limits.NONE, false, Optional.empty(), inside);
        }

        Wanted element(TypeMirror elementType) {
            var limits = Limits.of(elementType.getAnnotationMirrors());
            return new Wanted(elementType, singular(name), limits, false, Optional.empty(), inside);
        }
    }

    /** The name of an element of a list with this name. */
    static String singular(String name) {
        return name.endsWith("s") && name.length() > 1
                ? name.substring(0, name.length() - 1)
                : name;
    }

    private Expression value(Wanted wanted) {
        return given(wanted).or(() -> declaredExample(wanted)).orElseGet(() -> made(wanted));
    }

    /** The value of {@code @Example}, for strings, numbers and booleans. */
    private Optional<Expression> declaredExample(Wanted wanted) {
        if (wanted.declaredExample().isEmpty()) {
            return Optional.empty();
        }
        var text = wanted.declaredExample().get();
        var type = wanted.type().toString().replaceAll(".*[. ]", "");
        if (type.equals("String")) {
            var limits = wanted.limits();
            boolean fits =
                    limits.fitted(text).equals(text)
                            && limits.pattern().stream()
                                    .allMatch(pattern -> PatternSample.matches(pattern, text));
            return fits ? Optional.of(Expression.text(quoted(text))) : Optional.empty();
        }
        if (type.equalsIgnoreCase("boolean")) {
            return Optional.of(Expression.text(text));
        }
        return text.matches("-?\\d+(\\.\\d+)?")
                ? Optional.of(made(wanted.exactly(new BigDecimal(text))))
                : Optional.empty();
    }

    private Optional<Expression> given(Wanted wanted) {
        return known.stream()
                .filter(it -> it.name().isEmpty() || it.name().equals(wanted.name()))
                .filter(
                        it ->
                                it.isSent()
                                        ? boxes().areSame(it.type(), wanted.type())
                                        : types.isSameType(it.type(), wanted.type()))
                // Values to store are not copied into nested records.
                .filter(it -> it.isSent() ? wanted.inside().size() < 2 : !isNullable(it))
                .map(
                        it ->
                                isNullable(it) && !wanted.mayBeNull()
                                        ? orElse(it, wanted)
                                        : it.expression())
                .findFirst();
    }

    private static boolean isNullable(Known known) {
        return TypeNames.nullable(known.type().getAnnotationMirrors()).isPresent();
    }

    private Expression orElse(Known sent, Wanted wanted) {
        var example = declaredExample(wanted).orElseGet(() -> made(wanted));
        var method = names.of("java.util.Objects") + ".requireNonNullElse";
        return Expression.call(method, List.of(sent.expression(), example));
    }

    private Expression made(Wanted wanted) {
        var type = wanted.type();
        return switch (type.getKind()) {
            case BOOLEAN -> Expression.text(String.valueOf(ExampleWords.truth(wanted.name())));
            case CHAR -> Expression.text("'a'");
            case BYTE, SHORT, INT, LONG, FLOAT, DOUBLE -> primitive(wanted, type.getKind());
            case ARRAY -> array(wanted, (ArrayType) type);
            case DECLARED -> declared(wanted, (DeclaredType) type);
            case WILDCARD -> wildcard(wanted, (WildcardType) type);
            default -> Expression.text("null");
        };
    }

    private Expression wildcard(Wanted wanted, WildcardType type) {
        return Optional.ofNullable(type.getExtendsBound())
                .or(() -> Optional.ofNullable(type.getSuperBound()))
                .map(bound -> value(wanted.element(bound)))
                .orElse(Expression.text("null"));
    }

    private static Expression primitive(Wanted wanted, TypeKind kind) {
        var number = wanted.limits().nearest(ExampleWords.number(wanted.name()));
        return Expression.text(
                switch (kind) {
                    case LONG -> whole(number) + "L";
                    case FLOAT -> number.toPlainString() + "f";
                    case DOUBLE -> fraction(number);
                    case BYTE -> "(byte) " + whole(number);
                    case SHORT -> "(short) " + whole(number);
                    default -> whole(number);
                });
    }

    private static String whole(BigDecimal number) {
        return number.toBigInteger().toString();
    }

    private static String fraction(BigDecimal number) {
        var text = number.toPlainString();
        return text.contains(".") ? text : text + ".0";
    }

    private Expression array(Wanted wanted, ArrayType type) {
        if (type.getComponentType().getKind() == TypeKind.BYTE) {
            return Expression.text("new byte[] {1, 2, 3}");
        }
        var element = value(wanted.element(type.getComponentType())).flat();
        return Expression.text("new " + names.of(type) + " {" + element + "}");
    }

    private Expression declared(Wanted wanted, DeclaredType type) {
        var element = (TypeElement) type.asElement();
        return switch (element.getQualifiedName().toString()) {
            case "java.lang.String", "java.lang.CharSequence" -> text(wanted);
            case "java.lang.Boolean" -> made(wanted.as(types.getPrimitiveType(TypeKind.BOOLEAN)));
            case "java.lang.Character" -> made(wanted.as(types.getPrimitiveType(TypeKind.CHAR)));
            case "java.lang.Byte" -> primitive(wanted, TypeKind.BYTE);
            case "java.lang.Short" -> primitive(wanted, TypeKind.SHORT);
            case "java.lang.Integer" -> primitive(wanted, TypeKind.INT);
            case "java.lang.Long" -> primitive(wanted, TypeKind.LONG);
            case "java.lang.Float" -> primitive(wanted, TypeKind.FLOAT);
            case "java.lang.Double" -> primitive(wanted, TypeKind.DOUBLE);
            case "java.math.BigDecimal" -> created(element, quoted(number(wanted).toPlainString()));
            case "java.math.BigInteger" -> created(element, quoted(whole(number(wanted))));
            case "java.util.Optional" -> optional(wanted, element, type);
            case "java.util.OptionalInt" -> made(element, ".of", primitive(wanted, TypeKind.INT));
            case "java.util.OptionalLong" -> made(element, ".of", primitive(wanted, TypeKind.LONG));
            case "java.util.OptionalDouble" ->
                    made(element, ".of", primitive(wanted, TypeKind.DOUBLE));
            case "java.util.List", "java.util.Collection", "java.lang.Iterable" ->
                    collection(wanted, "java.util.List", type);
            case "java.util.Set" -> collection(wanted, "java.util.Set", type);
            case "java.util.Map" -> map(wanted, type);
            case "io.doudou.service.Download", "io.doudou.service.Upload" -> file(element);
            case "java.io.InputStream" ->
                    Expression.call("new " + names.of("java.io.ByteArrayInputStream"), bytes());
            case "io.doudou.stream.Source" ->
                    made(element, ".of", collection(wanted, "java.util.List", type));
            default -> ofOwnType(wanted, element, type);
        };
    }

    private Expression ofOwnType(Wanted wanted, TypeElement element, DeclaredType type) {
        var time = ExampleTimes.of(element.getQualifiedName().toString(), wanted.limits());
        if (time.isPresent()) {
            return Expression.text(names.of(element) + time.get());
        }
        if (wanted.inside().contains(element)) {
            return Expression.text("null"); // Ends the recursion of a record that contains itself.
        }
        if (wanted.mayBeNull() && isFull(wanted) && element.getKind() != ElementKind.ENUM) {
            return Expression.text("null");
        }
        return switch (element.getKind()) {
            case ENUM -> constant(element);
            case RECORD -> record(wanted, element, type);
            case INTERFACE -> permitted(wanted, element);
            default -> Expression.text("null");
        };
    }

    private boolean isFull(Wanted wanted) {
        return records >= RECORDS_MAX && wanted.inside().size() >= FULL_DEPTH;
    }

    private static BigDecimal number(Wanted wanted) {
        return wanted.limits().nearest(ExampleWords.number(wanted.name()));
    }

    private static Expression text(Wanted wanted) {
        var limits = wanted.limits();
        var usual = limits.email() ? "ada@example.com" : ExampleWords.text(wanted.name());
        var fitted = limits.fitted(usual);
        var text =
                limits.pattern()
                        .filter(pattern -> !PatternSample.matches(pattern, fitted))
                        .flatMap(PatternSample::of)
                        .orElse(fitted);
        return Expression.text(quoted(text));
    }

    static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    private Expression created(TypeElement type, String argument) {
        return Expression.call("new " + names.of(type), argument);
    }

    private Expression made(TypeElement type, String factory, Expression argument) {
        return Expression.call(names.of(type) + factory, List.of(argument));
    }

    private Expression optional(Wanted wanted, TypeElement element, DeclaredType type) {
        var content = value(wanted.element(type.getTypeArguments().getFirst()));
        return content.flat().equals("null")
                ? Expression.call(names.of(element) + ".empty", List.of())
                : made(element, ".of", content);
    }

    private Expression collection(Wanted wanted, String name, DeclaredType type) {
        if (type.getTypeArguments().isEmpty() || mayStayEmpty(wanted)) {
            return Expression.call(names.of(name) + ".of", List.of());
        }
        var element = value(wanted.element(type.getTypeArguments().getFirst()));
        var elements =
                element.flat().equals("null")
                        ? List.<Expression>of()
                        : Collections.nCopies(
                                name.endsWith("Set") ? 1 : Math.max(1, wanted.limits().shortest()),
                                element);
        return Expression.call(names.of(name) + ".of", elements);
    }

    private boolean mayStayEmpty(Wanted wanted) {
        return isFull(wanted) && wanted.limits().shortest() == 0;
    }

    private Expression map(Wanted wanted, DeclaredType type) {
        var name = names.of("java.util.Map") + ".of";
        if (type.getTypeArguments().size() < 2 || mayStayEmpty(wanted)) {
            return Expression.call(name, List.of());
        }
        var value = value(wanted.element(type.getTypeArguments().get(1)));
        return value.flat().equals("null")
                ? Expression.call(name, List.of())
                : Expression.call(name, List.of(Expression.text("\"example\""), value));
    }

    private Expression file(TypeElement type) {
        return Expression.call(
                names.of(type) + ".of", "\"example.txt\"", "\"text/plain\"", bytes());
    }

    private String bytes() {
        var charset = names.of("java.nio.charset.StandardCharsets");
        return quoted(CONTENT) + ".getBytes(" + charset + ".UTF_8)";
    }

    private Expression constant(TypeElement type) {
        return type.getEnclosedElements().stream()
                .filter(it -> it.getKind() == ElementKind.ENUM_CONSTANT)
                .findFirst()
                .map(it -> Expression.text(names.of(type) + "." + it.getSimpleName()))
                .orElse(Expression.text("null"));
    }

    private Expression record(Wanted wanted, TypeElement element, DeclaredType type) {
        var inside = new ArrayList<>(wanted.inside());
        inside.add(element);
        records++;
        var arguments =
                element.getRecordComponents().stream()
                        .map(component -> component(component, type, inside))
                        .toList();
        var diamond = element.getTypeParameters().isEmpty() ? "" : "<>";
        return Expression.call("new " + names.of(element) + diamond, arguments);
    }

    /** An example for one component of a record. */
    Expression componentOf(DeclaredType record, RecordComponentElement component) {
        return component(component, record, List.of());
    }

    private Expression component(
            RecordComponentElement component, DeclaredType type, List<Element> inside) {
        // Only the accessor, not the component, can be resolved with type arguments.
        var accessor = (ExecutableType) types.asMemberOf(type, component.getAccessor());
        var annotations = annotations(component);
        var wanted =
                new Wanted(
                        accessor.getReturnType(),
                        component.getSimpleName().toString(),
                        Limits.of(annotations),
                        TypeNames.nullable(annotations).isPresent(),
                        example(annotations),
                        inside);
        var value = value(wanted);
        // Object stands for any non-null JSON; a string is accepted most often.
        boolean isAnything = boxes().name(wanted.type()).equals("java.lang.Object");
        boolean isMissing = !wanted.mayBeNull() && value.isNull();
        hasGaps |= isMissing && !isAnything;
        return isMissing && isAnything ? text(wanted) : value;
    }

    private static Optional<String> example(List<AnnotationMirror> annotations) {
        return annotations.stream()
                .filter(each -> each.getAnnotationType().toString().endsWith(".Example"))
                .flatMap(each -> each.getElementValues().values().stream())
                .map(each -> String.valueOf(each.getValue()))
                .findFirst();
    }

    /** The first record of a sealed interface; other interfaces have no example. */
    private Expression permitted(Wanted wanted, TypeElement element) {
        return element.getPermittedSubclasses().stream()
                .findFirst()
                .map(it -> value(wanted.as(it)))
                .orElse(Expression.text("null"));
    }

    /** The values that a method can use: its parameters, and the components of its records. */
    static List<Known> known(List<Parameter> parameters, Types types) {
        return known(parameters, types, false);
    }

    /** As {@link #known}, for a method that stores the values. */
    static List<Known> sent(List<Parameter> parameters, Types types) {
        return known(parameters, types, true);
    }

    private static List<Known> known(List<Parameter> parameters, Types types, boolean isSent) {
        var known = new ArrayList<Known>();
        for (var parameter : parameters) {
            var text = Expression.text(parameter.name());
            known.add(new Known(parameter.name(), parameter.type(), text, isSent));
        }
        for (var parameter : parameters) {
            if (types.asElement(parameter.type()) instanceof TypeElement type
                    && type.getKind() == ElementKind.RECORD) {
                for (var component : ElementFilter.recordComponentsIn(type.getEnclosedElements())) {
                    var name = component.getSimpleName().toString();
                    var accessor = Expression.text(parameter.name() + "." + name + "()");
                    known.add(new Known(name, component.asType(), accessor, isSent));
                }
            }
        }
        return List.copyOf(known);
    }

    /** A parameter of a method with its type as the implementation sees it. */
    record Parameter(String name, TypeMirror type) {}
}
