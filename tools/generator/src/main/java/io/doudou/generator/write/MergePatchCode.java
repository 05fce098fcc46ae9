package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;
import io.doudou.release.StricterRule;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the checks for objects in a body that JSON Merge Patch merges, but whose types cannot
 * say which members were left out or removed.
 */
final class MergePatchCode {

    /** These keep the handler small, also for recursive types. */
    private static final int PATHS_MAX = 100;

    private static final int DEPTH_MAX = 6;

    private final Service service;
    private final CodeBlock.Builder code = CodeBlock.builder();
    private final Queue<Nested> waiting = new ArrayDeque<>();

    private record Nested(TypeUse use, List<String> path) {}

    private MergePatchCode(Service service) {
        this.service = service;
    }

    /** Empty for a method that declares the media type, and so merges by itself. */
    static CodeBlock of(Service service, Method method) {
        var checks = new MergePatchCode(service);
        for (var parameter : method.parameters()) {
            if (parameter.place() == Place.BODY
                    && parameter.hints().mediaTypes().stream()
                            .noneMatch(type -> type.contains("merge-patch"))
                    && parameter.use().value().type() instanceof Type.RecordRef body) {
                service.record(body).components().stream()
                        .filter(it -> isChange(it) || method.verb() == Verb.PATCH)
                        .forEach(it -> checks.add(it.use(), List.of(spellings(it))));
            }
        }
        // The outer objects come first.
        for (int i = 0; i < PATHS_MAX && !checks.waiting.isEmpty(); i++) {
            var next = checks.waiting.remove();
            checks.check(next.use(), next.path());
        }
        return checks.code.build();
    }

    private void add(TypeUse use, List<String> path) {
        var type = use.value().type();
        if (type instanceof Type.ChangeOf(TypeUse changed)) {
            add(changed, path);
        } else if (!type.isScalar() && path.size() <= DEPTH_MAX) {
            waiting.add(new Nested(use, path));
        }
    }

    private void check(TypeUse use, List<String> path) {
        switch (use.value().type()) {
            case Type.MapOf map when hasNulls(map) -> add(map.value(), below(path, "*"));
            case Type.MapOf _ -> addCheck(path, List.of());
            case Type.RecordRef record -> addRecord(service.record(record), path);
            case Type.ChoiceRef choice when mayLoseMembers(choice) -> addCheck(path, List.of());
            default -> {}
        }
    }

    private void addRecord(Declaration.RecordType record, List<String> path) {
        var needed = needed(record);
        if (needed.stream().anyMatch(it -> it.hints().isFlattened())) {
            // No request can name all other members.
            addCheck(path, List.of());
        } else if (!needed.isEmpty()) {
            addCheck(path, needed.stream().map(MergePatchCode::spellings).toList());
        }
        record.components().stream()
                .filter(it -> !record.foreign().readOnly().contains(it.name()))
                .forEach(it -> add(it.use(), below(path, spellings(it))));
    }

    private boolean mayLoseMembers(Type.ChoiceRef choice) {
        return service.choice(choice).variants().stream()
                .anyMatch(it -> !needed(service.record(it.type())).isEmpty());
    }

    /** The components that may be lost. A patch that leaves out a required scalar is refused. */
    private static List<Component> needed(Declaration.RecordType record) {
        boolean merges = record.components().stream().anyMatch(MergePatchCode::isChange);
        return record.components().stream()
                .filter(it -> !(merges && it.hints().isFlattened() && hasNulls(it.use().type())))
                .filter(it -> !isChange(it) && !(it.required() && it.use().type().isScalar()))
                .filter(it -> !record.foreign().readOnly().contains(it.name()))
                .toList();
    }

    private void addCheck(List<String> path, List<String> members) {
        var words = new ArrayList<>(path);
        if (StricterRule.UNREAD_BODIES.binds(service.options().defaults())) {
            words.add("");
            words.addAll(members);
        }
        code.addStatement("input.checkMergePatch($L)", JavaTypes.literals(words.stream()));
    }

    private static boolean hasNulls(Type type) {
        return type instanceof Type.MapOf map && map.value().nullable();
    }

    private static boolean isChange(Component component) {
        return component.use().type() instanceof Type.ChangeOf;
    }

    private static String spellings(Component component) {
        return Stream.concat(Stream.of(component.wireName()), component.otherWireNames().stream())
                .collect(Collectors.joining("|"));
    }

    private static List<String> below(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }
}
