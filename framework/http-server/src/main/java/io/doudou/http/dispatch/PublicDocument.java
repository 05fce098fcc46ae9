package io.doudou.http.dispatch;

import io.doudou.codec.tree.Json;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiPredicate;

/** Reduces an OpenAPI document to some of its operations, and the components that these use. */
public final class PublicDocument {

    /** The path at which a node describes its public routes, whatever its root path is. */
    public static final String PATH = "/go-doudou/public";

    /** The key of node metadata that says that there is a description; its value names it. */
    public static final String METADATA = "public";

    /** The key of node metadata with the HTTP address of a node that is called in another way. */
    public static final String METADATA_URL = "public-url";

    private static final String COMPONENTS = "#/components/";

    private PublicDocument() {}

    /**
     * Returns the reduced document, without servers.
     *
     * @param root put in front of each path
     * @param isKept takes the verb in upper case, and the path as it is in {@code document}
     */
    public static Json cut(Json document, String root, BiPredicate<String, String> isKept) {
        var paths = Json.object();
        var tags = new HashSet<Json>();
        for (var path : document.at("paths").members().entrySet()) {
            var kept = Json.object();
            for (var operation : path.getValue().members().entrySet()) {
                if (isKept.test(operation.getKey().toUpperCase(Locale.ROOT), path.getKey())) {
                    kept.put(operation.getKey(), operation.getValue());
                    tags.addAll(operation.getValue().at("tags").elements());
                }
            }
            if (!kept.isEmpty()) {
                paths.put(root + path.getKey(), kept);
            }
        }
        var usedTags =
                document.at("tags").elements().stream()
                        .filter(tag -> tags.contains(tag.at("name")));
        return document.copy()
                .remove("servers")
                .put("tags", usedTags.toList())
                .put("paths", paths)
                .put("components", components(document.at("components"), paths));
    }

    /** Operations name security schemes without a reference, so all of those stay. */
    private static Json components(Json all, Json paths) {
        var used = references(all, paths);
        var kept = Json.object();
        for (var section : all.members().entrySet()) {
            var name = section.getKey();
            var members = section.getValue().copy();
            for (var member : section.getValue().members().keySet()) {
                if (!name.equals("securitySchemes") && !used.contains(name + "/" + member)) {
                    members.remove(member);
                }
            }
            if (!members.isEmpty()) {
                kept.put(name, members);
            }
        }
        return kept;
    }

    /** The components that are reachable from {@code start}, such as {@code schemas/Book}. */
    private static Set<String> references(Json components, Json start) {
        var used = new HashSet<String>();
        var open = new ArrayDeque<Json>();
        for (var next = start; next != null; next = open.poll()) {
            open.addAll(children(next));
            if (next instanceof Json.Text(var text) && text.startsWith(COMPONENTS)) {
                var names = text.substring(COMPONENTS.length()).split("/", 3);
                if (names.length > 1 && used.add(names[0] + "/" + names[1])) {
                    open.add(components.at(names[0], names[1]));
                }
            }
        }
        return used;
    }

    private static Collection<Json> children(Json value) {
        return value instanceof Json.Members ? value.members().values() : value.elements();
    }
}
