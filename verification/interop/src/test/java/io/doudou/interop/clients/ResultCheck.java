package io.doudou.interop.clients;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Writes a result back with the generated code, and compares it with the response. */
final class ResultCheck {

    private final ClassAnnotations annotations;
    private final GeneratedCodecs codecs;
    private final List<String> faults = new ArrayList<>();

    private ResultCheck(ClassAnnotations annotations, GeneratedCodecs codecs) {
        this.annotations = annotations;
        this.codecs = codecs;
    }

    /** Lists what was lost or changed. */
    static List<String> faults(
            JsonNode response,
            @Nullable Object result,
            Type type,
            ClassAnnotations annotations,
            GeneratedCodecs codecs) {
        var check = new ResultCheck(annotations, codecs);
        var written = check.written(result, type);
        check.complete(result, response, written);
        check.faults.addAll(Trees.differences(response, written));
        return check.faults;
    }

    private JsonNode written(@Nullable Object value, Type type) {
        if (value == null) {
            return Trees.JSON.nullNode();
        }
        return codecs.written(value, type).orElseGet(() -> plain(value));
    }

    private JsonNode written(@Nullable Object element) {
        return written(element, element == null ? Object.class : element.getClass());
    }

    /** A value for whose type no method was generated. */
    private JsonNode plain(Object value) {
        return switch (value) {
            case Enum<?> constant -> Trees.JSON.stringNode(annotations.constant(constant));
            case Number _, Boolean _, byte[] _ -> Trees.JSON.valueToTree(value);
            case List<?> list ->
                    Trees.JSON.createArrayNode().addAll(list.stream().map(this::written).toList());
            case Map<?, ?> map -> {
                var object = Trees.JSON.createObjectNode();
                map.forEach((key, each) -> object.set("" + key, written(each)));
                yield object;
            }
            default -> Trees.JSON.stringNode(value.toString());
        };
    }

    /** Adds to the written tree what the client has read but, by design, does not write. */
    private void complete(@Nullable Object value, JsonNode response, JsonNode written) {
        switch (value) {
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    complete(list.get(i), response.path(i), written.path(i));
                }
            }
            case Map<?, ?> map ->
                    map.forEach((key, each) ->
                            complete(each, response.path("" + key), written.path("" + key)));
            case Record record when written instanceof ObjectNode object -> {
                if (annotations.of(record.getClass()).containsKey("IfUnknown")) {
                    faults.add(
                            "a documented alternative was read as " + record.getClass().getName());
                }
                for (var each : record.getClass().getRecordComponents()) {
                    complete(
                            each,
                            GeneratedCodecs.invoke(each.getAccessor(), record),
                            response,
                            object);
                }
            }
            case null, default -> {}
        }
    }

    private void complete(
            RecordComponent component,
            @Nullable Object value,
            JsonNode response,
            ObjectNode written) {
        if (annotations.holdsOtherMembers(component)) {
            complete(value, response, written);
            return;
        }
        var name = annotations.member(component);
        boolean isReadOnly = annotations.of(component).containsKey("NotSent");
        if (value == null && (isReadOnly || !isAlsoSent(component.getDeclaringRecord()))) {
            // For a caller, null and absent are the same in a member that is never sent.
            written.remove(name);
            if (response.path(name).isNull()) {
                written.putNull(name);
            }
        } else if (isReadOnly) {
            written.set(name, written(value, component.getGenericType()));
        }
        complete(value, response.path(name), written.path(name));
    }

    /** Records that occur in requests too have a component that remembers explicit nulls. */
    private static boolean isAlsoSent(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .anyMatch(each -> each.getType().getSimpleName().equals("Remainder"));
    }
}
