package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Generates the checks for objects in a body that JSON Merge Patch merges, but whose types cannot
 * say which members were left out or removed.
 */
final class MergePatchCode {

    private final Service service;
    private final CodeBlock.Builder code = CodeBlock.builder();
    private final Set<Type> seen = new HashSet<>();

    private MergePatchCode(Service service) {
        this.service = service;
    }

    /** Empty for a method that declares the media type, and so merges by itself. */
    static CodeBlock of(Service service, Method method) {
        var checks = new MergePatchCode(service);
        for (var parameter : method.parameters()) {
            if (parameter.place() == Place.BODY
                    && parameter.hints().mediaTypes().stream()
                            .noneMatch(type -> type.contains("merge-patch"))) {
                checks.add(parameter.use().value().type(), List.of());
            }
        }
        return checks.code.build();
    }

    private void add(Type type, List<String> path) {
        if (!(type instanceof Type.RecordRef record) || !seen.add(type)) {
            return;
        }
        for (var component : service.record(record).components()) {
            if (component.use().type() instanceof Type.ChangeOf(TypeUse changed)) {
                var inner = Stream.concat(path.stream(), Stream.of(component.wireName())).toList();
                if (isReplaced(changed.value().type())) {
                    code.addStatement(
                            "input.checkMergePatch($L)", JavaTypes.literals(inner.stream()));
                } else {
                    add(changed.value().type(), inner);
                }
            }
        }
    }

    private boolean isReplaced(Type type) {
        return switch (type) {
            case Type.MapOf map -> !map.value().nullable();
            case Type.RecordRef record ->
                    service.record(record).components().stream()
                            .anyMatch(MergePatchCode::mayBeLost);
            case Type.ChoiceRef _ -> true;
            default -> false;
        };
    }

    /** A patch that leaves out a required scalar is refused. */
    private static boolean mayBeLost(Component component) {
        var type = component.use().type();
        return !(type instanceof Type.ChangeOf) && !(component.required() && type.isScalar());
    }
}
