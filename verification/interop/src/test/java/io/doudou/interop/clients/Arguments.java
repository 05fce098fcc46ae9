package io.doudou.interop.clients;

import io.doudou.fault.Problems;
import io.doudou.service.Change;
import io.doudou.service.Upload;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds values of the generated types from JSON, as a caller would: with builders or constructors,
 * and with null only where the type allows it.
 */
final class Arguments {

    /** A valid value that no caller can build, or build only by inventing a part of it. */
    static final class Inexpressible extends RuntimeException {

        Inexpressible(String place, String problem) {
            super(place + ": " + problem);
        }
    }

    private final ClassAnnotations annotations;
    private final GeneratedCodecs codecs;

    Arguments(ClassAnnotations annotations, GeneratedCodecs codecs) {
        this.annotations = annotations;
        this.codecs = codecs;
    }

    /** The value of a type that stands for this JSON, which may be a missing node. */
    @Nullable Object of(JsonNode json, AnnotatedType type, String place)
            throws ReflectiveOperationException {
        var raw = raw(type.getType());
        if (raw == Change.class) {
            return json.isMissingNode()
                    ? Change.none()
                    : Change.to(of(json, argument(type, 0), place));
        }
        if (json.isMissingNode() || json.isNull()) {
            if (!type.isAnnotationPresent(Nullable.class)) {
                var state = json.isNull() ? "null" : "absent";
                throw new Inexpressible(place, "may be " + state + ", but its type is " + type);
            }
            return null;
        }
        if (raw == List.class && json.isArray()) {
            var list = new ArrayList<@Nullable Object>();
            for (var each : json) {
                list.add(of(each, argument(type, 0), place + "/" + list.size()));
            }
            return list;
        }
        if (raw == Map.class && json.isObject()) {
            var map = new LinkedHashMap<String, @Nullable Object>();
            for (var each : json.properties()) {
                map.put(
                        each.getKey(),
                        of(each.getValue(), argument(type, 1), place + "/" + each.getKey()));
            }
            return map;
        }
        if (raw.isRecord() && json.isObject()) {
            return record(json, raw, place);
        }
        return raw.isSealed() && raw.isInterface()
                ? alternative(json, raw, place)
                : scalar(json, raw, place);
    }

    private Object record(JsonNode json, Class<?> type, String place)
            throws ReflectiveOperationException {
        var factory =
                Arrays.stream(type.getMethods())
                        .filter(each -> Modifier.isStatic(each.getModifiers()))
                        .filter(each ->
                                each.getReturnType().getDeclaringClass() == type
                                        && each.getParameterCount() == 0)
                        .findFirst();
        if (factory.isPresent()) {
            return built(json, type, factory.get().invoke(null), place);
        }
        // The shortest constructor leaves out what a caller does not send.
        var constructor =
                Arrays.stream(type.getConstructors())
                        .min(Comparator.comparingInt(Constructor::getParameterCount))
                        .orElseThrow(() ->
                                new Inexpressible(place, type + " has no public constructor"));
        var arguments = new ArrayList<@Nullable Object>();
        for (var parameter : constructor.getParameters()) {
            var component =
                    Arrays.stream(type.getRecordComponents())
                            .filter(each -> each.getName().equals(parameter.getName()))
                            .findFirst()
                            .orElseThrow();
            arguments.add(
                    of(
                            part(json, component),
                            component.getAnnotatedType(),
                            place + "/" + annotations.member(component)));
        }
        return constructor.newInstance(arguments.toArray());
    }

    /** Calls the setters of the members that are present, and no others. */
    private Object built(JsonNode json, Class<?> type, Object builder, String place)
            throws ReflectiveOperationException {
        for (var component : type.getRecordComponents()) {
            var part = part(json, component);
            if (!part.isMissingNode()) {
                var at = place + "/" + annotations.member(component);
                var setter =
                        Arrays.stream(builder.getClass().getDeclaredMethods())
                                .filter(each ->
                                        each.getName().equals(component.getName())
                                                && each.getParameterCount() == 1)
                                .findFirst()
                                .orElseThrow(() -> new Inexpressible(at, "has no setter"));
                setter.invoke(builder, of(part, setter.getAnnotatedParameterTypes()[0], at));
            }
        }
        try {
            return builder.getClass().getMethod("build").invoke(builder);
        } catch (InvocationTargetException failure) {
            throw new Inexpressible(place, failure.getCause().toString());
        }
    }

    /** The part of an object that a component holds. */
    private JsonNode part(JsonNode object, RecordComponent component) {
        if (!annotations.holdsOtherMembers(component)) {
            return object.path(annotations.member(component));
        }
        var names =
                Arrays.stream(component.getDeclaringRecord().getRecordComponents())
                        .filter(each -> !annotations.holdsOtherMembers(each))
                        .map(annotations::member)
                        .toList();
        return ((ObjectNode) object).deepCopy().without(names);
    }

    /** Only the generated reader knows which record of a sealed interface fits. */
    private Object alternative(JsonNode json, Class<?> choice, String place) {
        var problems = new Problems();
        var read = codecs.read(json, choice, problems);
        if (read == null || annotations.of(read.getClass()).containsKey("IfUnknown")) {
            throw new Inexpressible(place, json + " fits no alternative: " + problems.list());
        }
        return read;
    }

    private Object scalar(JsonNode json, Class<?> type, String place) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(each -> (Enum<?>) each)
                    .filter(each -> annotations.constant(each).equals(json.asString("")))
                    .findFirst()
                    .orElseThrow(() -> new Inexpressible(place, type + " has no " + json));
        }
        if (type == Upload.class) {
            return Upload.of("file.bin", "application/octet-stream", bytes(json));
        }
        if (type == InputStream.class) {
            return new ByteArrayInputStream(bytes(json));
        }
        if (type == String.class) {
            return json.isContainer() ? json.toString() : json.asString();
        }
        try {
            var parser =
                    Arrays.stream(type.getMethods())
                            .filter(each ->
                                    each.getName().equals("parse") && each.getParameterCount() == 1)
                            .findFirst();
            return parser.isPresent()
                    ? parser.get().invoke(null, json.asString())
                    : Trees.JSON.treeToValue(json, type);
        } catch (ReflectiveOperationException | RuntimeException failure) {
            throw new Inexpressible(place, json + " is no " + type.getName());
        }
    }

    private static byte[] bytes(JsonNode json) {
        return json.asString("").getBytes(StandardCharsets.UTF_8);
    }

    private static AnnotatedType argument(AnnotatedType type, int index) {
        return ((AnnotatedParameterizedType) type).getAnnotatedActualTypeArguments()[index];
    }

    private static Class<?> raw(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }
}
