package io.doudou.cli.example;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

/**
 * Writes short arguments that a service accepts. Unlike {@link Examples} it checks each value
 * against its constraints, and returns none if it cannot be sure that a value is valid. Optional
 * objects within others are left out.
 */
final class TestArguments {

    private static final int DEPTH_MAX = 5;
    private static final int ELEMENTS_MAX = 10;
    private static final int CHARACTERS_MAX = 2000;

    private static final Set<String> NUMBERS =
            Set.of(
                    "java.lang.Integer",
                    "java.lang.Long",
                    "java.lang.Float",
                    "java.lang.Double",
                    "java.math.BigDecimal",
                    "java.math.BigInteger");

    private static final Set<String> CONTAINERS =
            Set.of("java.util.List", "java.util.Set", "java.util.Map", "io.doudou.stream.Source");

    private final TypeNames names;
    private final BoxedTypes boxes;
    private final Examples examples;

    TestArguments(Types types, TypeNames names) {
        this.names = names;
        this.boxes = new BoxedTypes(types);
        this.examples = new Examples(types, names, List.of());
    }

    /**
     * A parameter, component or element that needs a value.
     *
     * @param example supplies the example for a scalar value
     * @param isText whether it is sent as a text and not within JSON
     * @param depth its nesting depth
     */
    private record Place(
            TypeMirror type,
            String name,
            List<? extends AnnotationMirror> annotations,
            Supplier<Expression> example,
            boolean isText,
            int depth) {

        Limits limits() {
            return Limits.of(annotations);
        }

        boolean isOptional() {
            boolean isRequired =
                    JsonValues.text(annotations, "WriteOnly").equals(Optional.of("true"));
            return !isRequired && TypeNames.nullable(annotations).isPresent();
        }
    }

    /** The argument for a parameter; empty when no valid one is known. */
    Optional<Expression> of(VariableElement parameter) {
        var name = parameter.getSimpleName().toString();
        var annotations = Examples.annotations(parameter);
        var place =
                new Place(
                        parameter.asType(),
                        name,
                        annotations,
                        () -> examples.of(parameter),
                        true,
                        0);
        return orNull(place, value(place).filter(it -> it.flat().length() <= CHARACTERS_MAX));
    }

    /** Whether a type is a container, a record or a sealed interface. */
    boolean hasParts(TypeMirror type) {
        return CONTAINERS.contains(boxes.name(type))
                || boxes.element(type)
                        .filter(it ->
                                it.getKind() == ElementKind.RECORD
                                        || !it.getPermittedSubclasses().isEmpty())
                        .isPresent();
    }

    static boolean has(List<? extends AnnotationMirror> annotations, String simpleName) {
        return annotations.stream()
                .map(it -> it.getAnnotationType().asElement().getSimpleName())
                .anyMatch(it -> it.contentEquals(simpleName));
    }

    private static Optional<Expression> orNull(Place place, Optional<Expression> value) {
        return value.or(() -> Optional.of(Expression.text("null")).filter(_ -> place.isOptional()));
    }

    private Optional<Expression> value(Place place) {
        if (!hasParts(place.type())) {
            return single(place);
        }
        if (place.depth() == DEPTH_MAX) {
            return Optional.empty();
        }
        var type = (DeclaredType) place.type();
        return switch (boxes.name(type)) {
            case "java.util.List", "java.util.Set" -> collection(place, boxes.name(type));
            case "java.util.Map" -> map(place);
            case "io.doudou.stream.Source" ->
                    collection(place, "java.util.List")
                            .map(it -> factoryCall(boxes.name(type), List.of(it)));
            default -> object(place, (TypeElement) type.asElement());
        };
    }

    private Optional<Expression> single(Place place) {
        var type = boxes.name(place.type());
        if (type.equals("java.lang.Object")) {
            return Optional.of(Expression.text(Expression.quoted(ExampleWords.text(place.name()))));
        }
        var value = place.example().get();
        var text =
                value.call() && NUMBERS.contains(type)
                        ? value.arguments().getFirst().flat()
                        : value.flat();
        boolean isValid =
                NUMBERS.contains(type)
                        ? place.limits().allows(new BigDecimal(text.replaceAll("[\"Lf]", "")))
                        : !type.equals("java.lang.String") || isValid(unquoted(text), place);
        return Optional.of(value).filter(it -> isValid && !it.isNull());
    }

    private static String unquoted(String literal) {
        return literal.substring(1, literal.length() - 1).translateEscapes();
    }

    /** Paths and headers cannot carry every text: an empty one, only dots, outer spaces. */
    private static boolean isValid(String text, Place place) {
        boolean isKept = text.matches("(?=.*\\w)[!-~]([ -~]*[!-~])?");
        return place.limits().allows(text) && (isKept || !place.isText());
    }

    private Optional<Expression> collection(Place place, String type) {
        var limits = place.limits();
        int count = Math.min(Math.max(1, limits.minSize()), limits.maxSize());
        boolean isDistinct = type.endsWith("Set") || has(place.annotations(), "Distinct");
        boolean isJoined = has(place.annotations(), "Separator");
        return Optional.of(count)
                .filter(it -> it <= (isDistinct ? 1 : ELEMENTS_MAX))
                .flatMap(_ -> isJoined ? joinedElement(element(place)) : value(element(place)))
                .map(it -> factoryCall(type, Collections.nCopies(count, it)))
                .or(() -> empty(place, type).filter(_ -> !isJoined));
    }

    /** An element of a list that is sent as one text, which must not have a separator in it. */
    private Optional<Expression> joinedElement(Place place) {
        boolean mayBeExample =
                boxes.name(place.type()).equals("java.lang.String") && isValid("example", place);
        return value(place)
                .filter(it -> !it.flat().matches(".*[ ,|].*"))
                .or(() -> Optional.of(Expression.text("\"example\"")).filter(_ -> mayBeExample));
    }

    private Optional<Expression> map(Place place) {
        var limits = place.limits();
        boolean needsOne = place.depth() == 0 || limits.minSize() > 0;
        return Optional.of(element(place))
                .filter(_ -> needsOne && limits.minSize() <= 1 && limits.maxSize() >= 1)
                .flatMap(this::value)
                .map(it ->
                        factoryCall("java.util.Map", List.of(Expression.text("\"example\""), it)))
                .or(() -> empty(place, "java.util.Map"));
    }

    private Optional<Expression> empty(Place place, String type) {
        return Optional.of(factoryCall(type, List.of())).filter(_ -> place.limits().minSize() == 0);
    }

    private Expression factoryCall(String type, List<Expression> arguments) {
        return Expression.call(names.of(type) + ".of", arguments);
    }

    private Place element(Place place) {
        var type = ((DeclaredType) place.type()).getTypeArguments().getLast();
        var name = Examples.singular(place.name());
        return new Place(
                type,
                name,
                type.getAnnotationMirrors(),
                () -> examples.of(type, name),
                place.isText(),
                place.depth() + 1);
    }

    /** A record, or the first possible one of a sealed interface. */
    private Optional<Expression> object(Place place, TypeElement type) {
        if (type.getKind() == ElementKind.RECORD) {
            return record(type, place.depth());
        }
        return type.getPermittedSubclasses().stream()
                .flatMap(each -> boxes.element(each).stream())
                .flatMap(each -> object(place, each).stream())
                .findFirst();
    }

    private Optional<Expression> record(TypeElement type, int depth) {
        if (has(type.getAnnotationMirrors(), "MemberCount")) {
            return Optional.empty();
        }
        var arguments = new ArrayList<Expression>();
        for (var component : type.getRecordComponents()) {
            var argument = component(type, component, depth + 1);
            if (argument.isEmpty()) {
                return Optional.empty();
            }
            arguments.add(argument.get());
        }
        return Optional.of(Expression.call("new " + names.of(type), arguments));
    }

    private Optional<Expression> component(
            Element owner, RecordComponentElement component, int depth) {
        if (boxes.name(component.asType()).equals(Examples.CHANGE)) {
            return Optional.of(Expression.call(names.of(Examples.CHANGE) + ".none"));
        }
        var place =
                new Place(
                        component.asType(),
                        component.getSimpleName().toString(),
                        Examples.annotations(component),
                        () -> examples.componentOf((DeclaredType) owner.asType(), component),
                        false,
                        depth);
        boolean isLeftOut = place.isOptional() && hasParts(place.type());
        return orNull(place, isLeftOut ? Optional.empty() : value(place));
    }
}
