package io.doudou.cli.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.example.StoredResource.Route;
import io.doudou.cli.project.Compilation;
import io.doudou.codec.tree.Json;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** The examples of results in the OpenAPI document of one service, and their stored resources. */
public final class ResponseExamples {

    /** Larger examples could exceed the 64 KB of code that a method may have. */
    private static final int VALUES_MAX = 2000;

    /** All stores of a class share the code of its constructor. */
    private static final int STORED_VALUES_MAX = 300;

    private final Map<String, Json> byMethod = new HashMap<>();
    private final List<ExecutableElement> methods;
    private final BoxedTypes boxes;

    /** Reads the document that the generator wrote in this compilation. */
    public ResponseExamples(TypeElement service, Compilation compilation, BoxedTypes boxes) {
        this.methods = ElementFilter.methodsIn(service.getEnclosedElements());
        this.boxes = boxes;
        var file = service.getQualifiedName().toString().replace('.', '/') + ".openapi.json";
        Optional.ofNullable(compilation.classes().get(file))
                .flatMap(bytes -> JsonValues.parsed(new String(bytes, UTF_8)))
                .stream()
                .flatMap(document -> values(document.at("paths")))
                .flatMap(ResponseExamples::values)
                .forEach(this::add);
    }

    private static Stream<Json> values(Json object) {
        return object.members().values().stream();
    }

    /** The generator writes the response with the result first. */
    private void add(Json operation) {
        values(operation.at("responses"))
                .limit(1)
                .flatMap(response -> values(response.at("content")).limit(1))
                .flatMap(media ->
                        Stream.concat(
                                Stream.of(media.at("example")),
                                values(media.at("examples")).map(it -> it.at("value"))))
                .filter(it -> !it.isNull() && JsonValues.size(it) <= VALUES_MAX)
                .findFirst()
                .ifPresent(it -> byMethod.put(operation.at("operationId").text(), it));
    }

    /** The first example of a method's result. */
    public Optional<Json> of(ExecutableElement method) {
        return Optional.ofNullable(byMethod.get(method.getSimpleName().toString()));
    }

    /** The example of a resource, from the method that returns one by its key. */
    Optional<Json> one(StoredResource resource) {
        return found(resource.path() + "/{}", type -> boxes.areSame(type, resource.type()))
                .filter(it -> it instanceof Json.Members);
    }

    /** The resources in the example of the method that lists them, if their keys all differ. */
    List<Json> listed(StoredResource resource) {
        var all =
                found(resource.path(), type -> isListOf(type, resource))
                        .map(Json::elements)
                        .orElse(List.of());
        var key = JsonValues.wireName(resource.key());
        var keys = all.stream().map(it -> it.at(key)).filter(it -> !it.isNull()).distinct();
        return keys.count() == all.size() ? all : List.of();
    }

    /** Whether a method lists the resources, and its example is what their store begins with. */
    boolean isListedBy(StoredResource resource, ExecutableElement method) {
        return isGet(method, resource.path()) && !listed(resource).isEmpty();
    }

    private boolean isListOf(TypeMirror type, StoredResource resource) {
        return boxes.name(type).equals("java.util.List")
                && ((DeclaredType) type)
                        .getTypeArguments().stream()
                                .anyMatch(it -> boxes.areSame(it, resource.type()));
    }

    /** The example for a path, or the member of its envelope, that has the wanted type. */
    private Optional<Json> found(String path, Predicate<TypeMirror> isWanted) {
        return methods.stream()
                .filter(it -> isGet(it, path))
                .flatMap(it ->
                        of(it).stream().flatMap(json -> parts(it.getReturnType(), json, isWanted)))
                .filter(it -> JsonValues.size(it) <= STORED_VALUES_MAX)
                .findFirst();
    }

    private Stream<Json> parts(TypeMirror type, Json example, Predicate<TypeMirror> isWanted) {
        return isWanted.test(type)
                ? Stream.of(example)
                : boxes.components(type).stream()
                        .filter(it -> isWanted.test(it.asType()))
                        .map(it -> example.at(JsonValues.wireName(it)));
    }

    private static boolean isGet(ExecutableElement method, String path) {
        return Route.of(method)
                .filter(route -> route.verb().equals("GET") && route.template().equals(path))
                .isPresent();
    }
}
