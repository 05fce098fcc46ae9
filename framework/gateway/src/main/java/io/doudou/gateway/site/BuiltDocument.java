package io.doudou.gateway.site;

import io.doudou.codec.tree.Json;
import io.doudou.management.openapi.OpenApiMerge;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * The {@link PublicDocument} of a system that does not run, from the documents beside its classes.
 * It has the logins that the interfaces declare. Not thread-safe.
 */
public final class BuiltDocument {
    private final List<OpenApiMerge.Part> parts = new ArrayList<>();

    /**
     * Adds the public operations of an interface; false if its document has none.
     *
     * @param root put in front of each path
     * @param isPublic takes the verb in upper case, and the path without the root
     */
    public boolean add(
            String service, Json document, String root, BiPredicate<String, String> isPublic) {
        var cut = io.doudou.http.dispatch.PublicDocument.cut(document, root, isPublic);
        return !cut.at("paths").members().isEmpty()
                && parts.add(OpenApiMerge.qualified(new OpenApiMerge.Part(service, cut)));
    }

    /** The document in OpenAPI 3.0. */
    public Json merged() {
        return PublicDocument.VERSION_30.merged(
                parts.stream().sorted(Comparator.comparing(OpenApiMerge.Part::service)).toList());
    }
}
