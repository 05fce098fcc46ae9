package io.doudou.openapi;

import io.doudou.openapi.Declaration.Component;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides how a service reads a member that a request may omit. In an update, one that may also be
 * null is a {@code Change}, which tells the two apart; elsewhere it has its default.
 */
final class OptionalMembers {

    private final Defaults defaults;

    /** The identities of the schemas in the bodies of PATCH and of PUT, and in responses. */
    private final Set<String> patched = new HashSet<>();

    private final Set<String> replaced = new HashSet<>();
    private final Set<String> returned = new HashSet<>();

    OptionalMembers(Node root, Defaults defaults) {
        this.defaults = defaults;
        for (var item : root.at("paths").resolvedMembers().toList()) {
            item.at("patch")
                    .resolved()
                    .ifPresent(each -> addBody(each.at("requestBody"), patched, false));
            item.at("put")
                    .resolved()
                    .ifPresent(each -> addBody(each.at("requestBody"), replaced, false));
            item.resolvedMembers()
                    .flatMap(operation -> operation.at("responses").resolvedMembers())
                    .forEach(response -> addBody(response, returned, true));
        }
    }

    /** Lists within an update are replaced as a whole, so their elements are not updates. */
    private void addBody(Node body, Set<String> found, boolean withElements) {
        var open = new ArrayList<Node>();
        body.resolved().stream()
                .flatMap(each -> each.at("content").resolvedMembers())
                .flatMap(media -> media.at("schema").resolved().stream())
                .forEach(schema -> open.addAll(List.of(schema, schema.at("items"))));
        while (!open.isEmpty()) {
            var next = open.removeLast().resolved().filter(Node::exists);
            if (next.isPresent() && found.add(next.get().identity())) {
                var schema = Schema.of(next.get());
                Stream.of(
                                schema.properties().values(),
                                schema.choices(),
                                schema.aliasTarget().stream().toList())
                        .forEach(open::addAll);
                if (withElements) {
                    open.add(next.get().at("items"));
                }
            }
        }
    }

    /**
     * The component for an optional property.
     *
     * @param plain the component that is null if the member is missing
     * @param type the type of a member that is present
     */
    Component of(Component plain, Node property, Schema owner, JavaType type) {
        var identity = owner.node().identity();
        boolean isPatched = patched.contains(identity);
        if (isPatched) {
            defaults.omit(property, "in a PATCH, a missing member must change nothing");
        } else if (type.nullable()) {
            defaults.omit(property, "the value may be null");
        }
        if (type.nullable()) {
            boolean isUpdate =
                    isPatched || (replaced.contains(identity) && !returned.contains(identity));
            return isUpdate ? plain.with(type.wrappedIn(JavaType.CHANGE)) : plain;
        }
        return isPatched ? plain : withDefault(plain, property, type);
    }

    private Component withDefault(Component plain, Node property, JavaType type) {
        var annotation = defaults.of(property, type.orNull());
        if (annotation.isEmpty()) {
            return plain;
        }
        var all = new ArrayList<>(plain.constraints());
        all.remove(Component.OMIT_NULL);
        all.addFirst(annotation.get());
        return new Component(plain.name(), plain.wireName(), type, all, plain.doc());
    }
}
