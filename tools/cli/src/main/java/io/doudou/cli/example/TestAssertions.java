package io.doudou.cli.example;

import io.doudou.cli.example.StoredResource.Route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

/**
 * Predicts single values in the result of one call of a new implementation. Such a method responds
 * with examples, but may use an argument of the same name instead, and a store chooses its keys. So
 * a value is certain when no argument has its name, or all of those are equal to the example.
 */
final class TestAssertions {

    /** The variable with the result. */
    static final String RESULT = "result";

    private static final int ASSERTIONS_MAX = 3;

    /** Types whose values are still equal after a round trip through JSON. */
    private static final Set<String> COMPARED =
            Set.of(
                    "java.lang.String",
                    "java.lang.Boolean",
                    "java.lang.Integer",
                    "java.lang.Long",
                    "java.lang.Float",
                    "java.lang.Double",
                    "java.time.Instant",
                    "java.time.LocalDate",
                    "java.util.UUID");

    private final BoxedTypes boxes;
    private final Examples examples;
    private final ExecutableElement method;
    private final List<StoredResource> stores;

    /** The arguments and their components, by name. */
    private final Map<String, List<Expression>> sent = new HashMap<>();

    TestAssertions(
            Types types,
            TypeNames names,
            ExecutableElement method,
            List<Expression> arguments,
            List<StoredResource> stores) {
        this.boxes = new BoxedTypes(types);
        this.examples = new Examples(types, names, List.of());
        this.method = method;
        this.stores = stores;
        for (int i = 0; i < arguments.size(); i++) {
            remember(method.getParameters().get(i), arguments.get(i));
        }
    }

    private void remember(Element parameter, Expression argument) {
        add(parameter, argument);
        var components = boxes.components(parameter.asType());
        for (int i = 0; i < components.size(); i++) {
            add(components.get(i), argument.isNull() ? argument : argument.arguments().get(i));
        }
    }

    private void add(Element named, Expression value) {
        sent.computeIfAbsent(named.getSimpleName().toString(), _ -> new ArrayList<>()).add(value);
    }

    /** Calls of JUnit's assertions about {@link #RESULT}; none when no value is certain. */
    List<Expression> all(ResponseExamples declared) {
        var type = method.getReturnType();
        var name = MethodText.nameOfResult(method);
        var example = declared.of(method);
        boolean isStored =
                Route.of(method).stream()
                        .anyMatch(route -> stores.stream().anyMatch(each -> each.isIn(route)));
        if (example.isPresent() && !isStored) {
            return exactly(type, examples.of(type, name, example), RESULT)
                    .limit(ASSERTIONS_MAX)
                    .toList();
        }
        if (example.isPresent()
                || stores.stream()
                        .anyMatch(each ->
                                declared.one(each).isPresent()
                                        || !declared.listed(each).isEmpty())) {
            return boxes.components(type).stream()
                    .flatMap(each ->
                            requestedKey(each)
                                    .map(key ->
                                            equal(key, RESULT + "." + each.getSimpleName() + "()"))
                                    .stream())
                    .toList();
        }
        if (isCompared(type) || isContainerOfCompared(type)) {
            return isSent(name) ? List.of() : List.of(equal(examples.of(type, name), RESULT));
        }
        boolean isRecord = !boxes.components(type).isEmpty();
        return !isRecord && isSent(name)
                ? List.of()
                : within(type, RESULT, List.of()).limit(ASSERTIONS_MAX).toList();
    }

    /** The assertions about a value that is returned as it is written. */
    private Stream<Expression> exactly(TypeMirror type, Expression value, String path) {
        if (value.isNull() || isCompared(type)) {
            return value.isNull() ? Stream.empty() : Stream.of(equal(value, path));
        }
        if (boxes.name(type).equals("java.util.List")) {
            var element = ((DeclaredType) type).getTypeArguments().getFirst();
            return value.arguments().stream()
                    .limit(1)
                    .flatMap(first -> exactly(element, first, path + ".getFirst()"));
        }
        var components = boxes.components(type);
        return IntStream.range(0, components.size())
                .filter(i -> isReturned(components.get(i)))
                .boxed()
                .flatMap(i ->
                        exactly(
                                components.get(i).asType(),
                                value.arguments().get(i),
                                path + "." + components.get(i).getSimpleName() + "()"));
    }

    private static boolean isReturned(RecordComponentElement component) {
        return !TestArguments.has(Examples.annotations(component), "WriteOnly");
    }

    private boolean isCompared(TypeMirror type) {
        return COMPARED.contains(boxes.name(type))
                || boxes.element(type).filter(it -> it.getKind() == ElementKind.ENUM).isPresent();
    }

    private boolean isContainerOfCompared(TypeMirror type) {
        return Set.of("java.util.List", "java.util.Map").contains(boxes.name(type))
                && isCompared(((DeclaredType) type).getTypeArguments().getLast());
    }

    private boolean isSent(String name) {
        return sent.containsKey(name) || sent.containsKey(Examples.singular(name));
    }

    /** The assertions about a record, or about the first one of a list. */
    private Stream<Expression> within(TypeMirror type, String path, List<Element> inside) {
        boolean isList = boxes.name(type).equals("java.util.List");
        var single = isList ? ((DeclaredType) type).getTypeArguments().getFirst() : type;
        if (!(single instanceof DeclaredType record)
                || inside.contains(record.asElement())
                || inside.size() == Examples.FULL_DEPTH) {
            return Stream.empty();
        }
        var deeper = Stream.concat(inside.stream(), Stream.of(record.asElement())).toList();
        var first = isList ? path + ".getFirst()" : path;
        return boxes.components(record).stream()
                .filter(TestAssertions::isReturned)
                .flatMap(each -> of(record, each, first, deeper));
    }

    private Stream<Expression> of(
            DeclaredType owner,
            RecordComponentElement component,
            String path,
            List<Element> inside) {
        var name = component.getSimpleName().toString();
        var actual = path + "." + name + "()";
        if (isCompared(component.asType())) {
            return expected(owner, component)
                    .filter(value ->
                            sent.getOrDefault(name, List.of()).stream().allMatch(value::equals))
                    .map(value -> equal(value, actual))
                    .stream();
        }
        boolean hasOwnExample = TestArguments.has(Examples.annotations(component), "Example");
        return isSent(name) || hasOwnExample
                ? Stream.empty()
                : within(component.asType(), actual, inside);
    }

    private Optional<Expression> expected(DeclaredType owner, RecordComponentElement component) {
        return stores.stream().anyMatch(each -> each.key().equals(component))
                ? requestedKey(component)
                : Optional.of(examples.componentOf(owner, component)).filter(it -> !it.isNull());
    }

    /** The key in the path of a method that reads one stored value. */
    private Optional<Expression> requestedKey(RecordComponentElement key) {
        return Route.of(method)
                .filter(route -> route.verb().equals("GET"))
                .flatMap(route -> keyVariable(route, key))
                .map(sent::get)
                .filter(values -> values.size() == 1)
                .map(List::getFirst);
    }

    private Optional<String> keyVariable(Route route, RecordComponentElement key) {
        return stores.stream()
                .filter(each -> each.isIn(route))
                .findFirst()
                .filter(each ->
                        each.key().equals(key) && route.template().equals(each.path() + "/{}"))
                .filter(each -> boxes.areSame(each.type(), method.getReturnType()))
                .map(each -> route.variable(each.path()));
    }

    private static Expression equal(Expression expected, String actual) {
        return switch (expected.flat()) {
            case "true" -> Expression.call("assertTrue", actual);
            case "false" -> Expression.call("assertFalse", actual);
            default -> Expression.call("assertEquals", List.of(expected, Expression.text(actual)));
        };
    }
}
