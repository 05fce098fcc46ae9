package io.doudou.cli.example;

import io.doudou.cli.example.Examples.Parameter;
import io.doudou.cli.example.Examples.ScopeValue;
import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Types;

/**
 * Writes how one method of a mock updates the components of a stored record. A JSON Merge Patch
 * (RFC 7396) merges nested objects and maps; any other body replaces them.
 */
final class PatchText {

    /** Deeper objects are replaced, because the code grows with each level, and types may recur. */
    private static final int MERGE_DEPTH_MAX = 2;

    private final Types types;
    private final TypeNames names;
    private final BoxedTypes boxes;
    private final NullElements nulls;
    private final boolean isMergePatch;

    PatchText(Types types, TypeNames names, ExecutableElement method) {
        this.types = types;
        this.names = names;
        this.boxes = new BoxedTypes(types);
        this.nulls = new NullElements(boxes, names);
        this.isMergePatch =
                method.getParameters().stream()
                        .flatMap(each ->
                                JsonValues.text(each.getAnnotationMirrors(), "Body").stream())
                        .anyMatch(each -> each.contains("merge-patch+json"));
    }

    /**
     * The new value of a component; empty if the request has none of its name and type.
     *
     * @param kept the expression for its stored value
     */
    Optional<Expression> changed(
            List<ScopeValue> sent, RecordComponentElement component, String kept) {
        return changed(sent, component, kept, 0);
    }

    private Optional<Expression> changed(
            List<ScopeValue> sent, RecordComponentElement component, String kept, int depth) {
        return sent.stream()
                .filter(each -> component.getSimpleName().contentEquals(each.name()))
                .flatMap(each -> changedBy(each, component, kept, depth).stream())
                .findFirst();
    }

    private Optional<Expression> changedBy(
            ScopeValue sent, RecordComponentElement component, String kept, int depth) {
        boolean isChange = boxes.name(sent.type()).equals(Examples.CHANGE);
        var type =
                isChange ? ((DeclaredType) sent.type()).getTypeArguments().getFirst() : sent.type();
        var value = new Parameter(sent.expression().flat() + (isChange ? ".get()" : ""), type);
        if (nulls.isMergeable(type, component.asType())
                && (isMergePatch || nulls.addsNulls(type, component.asType()))) {
            var map =
                    Expression.call(
                            names.of(StoreText.STORE) + ".merged",
                            isMergePatch ? kept : "null",
                            value.name());
            return Optional.of(unlessNull(sent, component, kept, map));
        }
        if (nulls.addsNulls(type, component.asType())) {
            return Optional.empty();
        }
        var merged =
                isMergePatch && depth < MERGE_DEPTH_MAX
                        ? merged(value, component, kept, depth)
                        : Optional.<Expression>empty();
        return merged.map(each -> unlessNull(sent, component, kept, each))
                .or(() ->
                        replaced(sent, component, kept)
                                .map(each -> reported(each, component, kept)));
    }

    /** Lets the mock warn when a merge patch replaces an object. */
    private Expression reported(String value, RecordComponentElement component, String kept) {
        if (!isMergePatch || !mayBeObject(component.asType())) {
            return Expression.text(value);
        }
        var owner = Objects.requireNonNull(component.getEnclosingElement());
        var name = owner.getSimpleName() + "." + component.getSimpleName();
        return Expression.call(
                names.of(StoreText.STORE) + ".replaced", Expression.quoted(name), kept, value);
    }

    private boolean mayBeObject(TypeMirror type) {
        var name = boxes.name(type);
        boolean isOwn = !name.startsWith("java.") && !name.startsWith("io.doudou.");
        return name.equals("java.lang.Object")
                || (isOwn
                        && boxes.element(type)
                                .filter(each -> each.getKind() != ElementKind.ENUM)
                                .isPresent());
    }

    /** A stored record with the values of a sent one; empty if no component matches. */
    private Optional<Expression> merged(
            Parameter value, RecordComponentElement component, String kept, int depth) {
        var type = component.asType();
        var sent = Examples.sent(List.of(value), types);
        boolean isChanged = false;
        var arguments = new ArrayList<Expression>();
        for (var each : boxes.components(type)) {
            var old = kept + "." + each.getSimpleName() + "()";
            var given = changed(sent, each, old, depth + 1);
            isChanged |= given.isPresent();
            arguments.add(given.orElse(Expression.text(old)));
        }
        if (!isChanged) {
            return Optional.empty();
        }
        var guard =
                isNullable(component)
                        ? kept + " == null ? " + created(value, type, sent) + " : "
                        : "";
        return Optional.of(
                Expression.call(guard + "new " + names.of(boxes.plain(type)), arguments));
    }

    /** The record for a patch where none is stored. */
    private String created(Parameter value, TypeMirror type, List<ScopeValue> sent) {
        return boxes.areSame(value.type(), type)
                ? value.name()
                : new Examples(types, names, sent)
                        .of(boxes.plain(type), "", Optional.of(Json.object()))
                        .flat();
    }

    /** Puts the cases of a missing member and of null in front of the new value. */
    private Expression unlessNull(
            ScopeValue sent, RecordComponentElement component, String kept, Expression value) {
        var text = sent.expression().flat();
        var guard = Examples.isNullable(sent) ? text + " == null ? " + kept + " : " : "";
        if (boxes.name(sent.type()).equals(Examples.CHANGE)) {
            guard =
                    "!%1$s.isPresent() ? %2$s : %1$s.get() == null ? %3$s : "
                            .formatted(text, kept, isNullable(component) ? "null" : kept);
        }
        return value.after(guard);
    }

    private static boolean isNullable(RecordComponentElement component) {
        return TypeNames.nullable(Examples.annotations(component)).isPresent();
    }

    /** The value that replaces a component; empty if what was sent has another type. */
    private Optional<String> replaced(
            ScopeValue sent, RecordComponentElement component, String kept) {
        boolean isSame = boxes.areSame(sent.type(), component.asType());
        if (!boxes.name(sent.type()).equals(Examples.CHANGE)) {
            return isSame ? Optional.of(sent.orElse(kept)) : Optional.empty();
        }
        var change = sent.expression().flat();
        if (isSame) {
            return Optional.of(change + ".isPresent() ? " + change + " : " + kept);
        }
        var content = ((DeclaredType) sent.type()).getTypeArguments().getFirst();
        var value = change + ".orElse(" + kept + ")";
        if (!boxes.areSame(content, component.asType())) {
            return Optional.empty();
        }
        return isNullable(component)
                ? Optional.of(value)
                : Optional.of(
                        names.of("java.util.Objects")
                                + ".requireNonNullElse("
                                + value
                                + ", "
                                + kept
                                + ")");
    }
}
