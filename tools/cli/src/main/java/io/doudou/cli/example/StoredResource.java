package io.doudou.cli.example;

import io.doudou.cli.scaffold.StoredType;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/**
 * A REST resource that a mock service can store, recognized by its paths: {@code GET /pets/{id}}
 * returns a record with this id, and other methods create, update or delete one.
 *
 * @param path the collection path, such as {@code /pets}, with empty braces for variables
 * @param type the record type
 * @param key the component with the id
 * @param field the name of the field with the store
 */
public record StoredResource(
        String path, DeclaredType type, RecordComponentElement key, String field) {

    private static final Map<String, String> VERBS =
            Map.of(
                    "io.doudou.service.Get", "GET",
                    "io.doudou.service.Post", "POST",
                    "io.doudou.service.Put", "PUT",
                    "io.doudou.service.Patch", "PATCH",
                    "io.doudou.service.Delete", "DELETE");

    private static final Set<String> KEYS =
            Set.of("java.lang.Long", "java.lang.Integer", "java.lang.String", "java.util.UUID");

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Pattern VARIABLES = Pattern.compile("\\{}");
    private static final Pattern ITEM_PATH = Pattern.compile("(.*)/\\{(\\w+)}");

    /** The HTTP method and path from a method's annotation. */
    record Route(String verb, String path) {

        static Optional<Route> of(ExecutableElement method) {
            return method.getAnnotationMirrors().stream()
                    .flatMap(each -> of(each).stream())
                    .findFirst();
        }

        private static Optional<Route> of(AnnotationMirror annotation) {
            var verb = VERBS.get(annotation.getAnnotationType().toString());
            var path = annotation.getElementValues().values().stream().findFirst();
            return verb == null
                    ? Optional.empty()
                    : path.map(it -> new Route(verb, String.valueOf(it.getValue())));
        }

        /** The name of the variable that follows a path prefix. */
        String variable(String before) {
            var names = VARIABLE.matcher(path).results().map(each -> each.group(1)).toList();
            return names.get((int) VARIABLES.matcher(before).results().count());
        }

        /** The path with empty braces for its variables, and without a slash at its end. */
        String template() {
            return template(path);
        }

        private static String template(String path) {
            return VARIABLE.matcher(path).replaceAll("{}").replaceFirst("(?<=.)/$", "");
        }
    }

    /** The resources of a service, those with the longest paths first. */
    public static List<StoredResource> of(List<ExecutableElement> methods, BoxedTypes boxes) {
        var routes = methods.stream().flatMap(each -> Route.of(each).stream()).toList();
        var names =
                methods.stream()
                        .flatMap(method -> method.getParameters().stream())
                        .map(parameter -> parameter.getSimpleName().toString())
                        .collect(Collectors.toSet());
        var found = new ArrayList<StoredResource>();
        for (var method : methods) {
            Route.of(method)
                    .filter(route -> route.verb().equals("GET"))
                    .flatMap(route -> returned(method, route, boxes, names))
                    .filter(each -> routes.stream().anyMatch(each::isChangedBy))
                    .filter(each -> found.stream().noneMatch(it -> it.field().equals(each.field())))
                    .ifPresent(found::add);
        }
        found.sort((a, b) -> b.path().length() - a.path().length());
        return List.copyOf(found);
    }

    String keyName() {
        return key.getSimpleName().toString();
    }

    /** Whether a method creates such a resource, or works with one of them. */
    boolean isIn(Route route) {
        var one = path + "/{}";
        boolean isCreated =
                route.template().equals(path) && Set.of("POST", "PUT").contains(route.verb());
        return isCreated || route.template().equals(one) || route.template().startsWith(one + "/");
    }

    private boolean isChangedBy(Route route) {
        return (route.template().equals(path + "/{}") && !route.verb().equals("GET"))
                || (route.template().equals(path) && route.verb().equals("POST"));
    }

    /**
     * The resource that a method returns for a path ending in an id: the result, one of its
     * components, or one record of a sealed result.
     */
    private static Optional<StoredResource> returned(
            ExecutableElement method, Route route, BoxedTypes boxes, Set<String> names) {
        var path = ITEM_PATH.matcher(route.path());
        if (!path.matches()) {
            return Optional.empty();
        }
        var result = method.getReturnType();
        var types = new ArrayList<TypeMirror>(List.of(result));
        boxes.components(result).forEach(component -> types.add(component.asType()));
        boxes.element(result).ifPresent(type -> types.addAll(type.getPermittedSubclasses()));
        return method.getParameters().stream()
                .filter(each -> each.getSimpleName().contentEquals(path.group(2)))
                .flatMap(id ->
                        types.stream().flatMap(type -> of(path.group(1), type, id, boxes, names)))
                .findFirst();
    }

    private static Stream<StoredResource> of(
            String path, TypeMirror type, VariableElement id, BoxedTypes boxes, Set<String> names) {
        if (!(type instanceof DeclaredType declared)
                || !(declared.asElement() instanceof TypeElement record)
                || record.getKind() != ElementKind.RECORD
                || !record.getTypeParameters().isEmpty()) {
            return Stream.empty();
        }
        var field = field(record, names);
        return key(record, id, boxes).stream()
                .map(key -> new StoredResource(Route.template(path), declared, key, field));
    }

    /**
     * The key component, named like the path variable, with or without the record's name: {@code
     * number} for {@code issueNumber}, and {@code id} for {@code issue} itself.
     */
    private static Optional<RecordComponentElement> key(
            TypeElement record, VariableElement id, BoxedTypes boxes) {
        var variable = id.getSimpleName().toString();
        boolean isId = variable.toLowerCase(Locale.ROOT).endsWith("id");
        var type = record.getSimpleName().toString();
        boolean isOfType = variable.regionMatches(true, 0, type, 0, type.length());
        var rest = isOfType ? variable.substring(type.length()) : variable;
        return Stream.of(variable, isId || rest.isEmpty() ? "id" : decapitalised(rest))
                .<RecordComponentElement>flatMap(name ->
                        record.getRecordComponents().stream()
                                .filter(each -> each.getSimpleName().contentEquals(name)))
                .filter(each -> boxes.areSame(each.asType(), id.asType()))
                .filter(each -> KEYS.contains(boxes.name(each.asType())))
                .findFirst();
    }

    private static String decapitalised(String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** A field name that no parameter of the service shadows. */
    private static String field(TypeElement record, Set<String> parameters) {
        var type = record.getSimpleName().toString();
        var name = StoredType.plural(decapitalised(type));
        return parameters.contains(name) ? "stored" + StoredType.plural(type) : name;
    }
}
