package io.doudou.management.openapi;

import io.doudou.codec.tree.Json;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Merges the OpenAPI documents of several services. Equal components (schemas, responses) are kept
 * once. If two different ones have the same name, the later one gets the name of its service as a
 * prefix, and a number if that is taken too; so do operation ids. Paths that differ only in the
 * names of their variables become one.
 */
public final class OpenApiMerge {

    private static final Json VERSION_DEFAULT = new Json.Text("3.0.3");

    private static final String SCHEMAS = "schemas";
    private static final String SCHEMES = "securitySchemes";
    private static final String SECURITY = "security";
    private static final Pattern VARIABLE = Pattern.compile("\\{([^}]*)}");

    private final Json.Members paths = Json.object();
    private final Json.Members components = Json.object();
    private final Map<String, String> pathsByShape = new HashMap<>();
    private final Map<Json, Json> tags = new LinkedHashMap<>();
    private final Set<String> operationIds = new HashSet<>();

    private OpenApiMerge() {}

    /** The document of one service. */
    public record Part(String service, Json document) {}

    /** Merges documents; a single one is returned unchanged. */
    public static Json of(List<Part> parts) {
        if (parts.size() == 1) {
            return parts.getFirst().document();
        }
        var merge = new OpenApiMerge();
        parts.forEach(merge::add);
        return merge.document(parts);
    }

    /**
     * A document whose schemas and operations begin with the name of its service. Their names then
     * stay as they are, whichever documents it is merged with.
     */
    public static Part qualified(Part part) {
        var schemas = part.document().at("components", SCHEMAS);
        var problem = schemas.has("Problem.Document") ? "Problem.Document" : "Problem";
        var renamed = new HashMap<String, String>();
        for (var name : schemas.members().keySet()) {
            if (!name.equals(problem)) {
                renamed.put(
                        reference(SCHEMAS, name),
                        reference(SCHEMAS, prefixed(name, part, _ -> false)));
            }
        }
        var document = withRefs(part.document(), renamed).copy();
        var named = Json.object();
        document.at("components", SCHEMAS)
                .members()
                .forEach((name, each) -> named.put(newName(SCHEMAS, name, renamed), each));
        var paths = Json.object();
        document.at("paths")
                .members()
                .forEach((path, item) -> paths.put(path, withQualifiedIds(item, part)));
        document.put("components", document.at("components").copy().put(SCHEMAS, named));
        return new Part(part.service(), document.put("paths", paths));
    }

    private static Json withQualifiedIds(Json item, Part part) {
        var copy = item.copy();
        for (var operation : item.members().entrySet()) {
            var id = operation.getValue().at("operationId");
            if (!id.isNull()) {
                copy.put(
                        operation.getKey(),
                        operation
                                .getValue()
                                .copy()
                                .put("operationId", prefixed(id.text(), part, _ -> false)));
            }
        }
        return copy;
    }

    private Json document(List<Part> parts) {
        var names = parts.stream().map(Part::service).collect(Collectors.joining(", "));
        var title = names.isEmpty() ? "-" : names;
        return Json.object()
                .put("openapi", parts.isEmpty() ? VERSION_DEFAULT : version(parts.getFirst()))
                .put(
                        "info",
                        Json.object().put("title", title).put("version", serviceVersions(parts)))
                .put("tags", List.copyOf(tags.values()))
                .put("paths", paths)
                .put("components", components);
    }

    /** The common version of all parts, or a list of their versions. */
    private static String serviceVersions(List<Part> parts) {
        var versions =
                parts.stream()
                        .map(part -> part.document().at("info", "version").toString())
                        .distinct()
                        .collect(Collectors.joining(", "));
        return versions.isEmpty() ? "1.0.0" : versions;
    }

    private static Json version(Part part) {
        return part.document().members().getOrDefault("openapi", VERSION_DEFAULT);
    }

    private void add(Part part) {
        var document = part.document();
        var renamed = renamed(part);
        for (var section : document.at("components").members().entrySet()) {
            addSection(section.getKey(), section.getValue(), renamed);
        }
        for (var path : document.at("paths").members().entrySet()) {
            addPath(path.getKey(), withRefs(path.getValue(), renamed), part, renamed);
        }
        document.at("tags").elements().forEach(tag -> tags.putIfAbsent(tag.at("name"), tag));
    }

    /**
     * New references for the components of a part whose names are taken. Renaming one changes all
     * that refer to it, so this is repeated until nothing changes.
     */
    private Map<String, String> renamed(Part part) {
        var renamed = new HashMap<String, String>();
        var sections = part.document().at("components").members();
        int before;
        do {
            before = renamed.size();
            for (var section : sections.entrySet()) {
                var own = section.getValue().members();
                own.forEach((name, each) -> rename(section.getKey(), name, each, part, renamed));
            }
        } while (renamed.size() > before);
        return renamed;
    }

    private void rename(
            String section, String name, Json own, Part part, Map<String, String> renamed) {
        var known = components.at(section, name);
        if (!known.isNull() && !known.equals(withRefs(own, renamed))) {
            Predicate<String> isTaken =
                    other ->
                            components.at(section).has(other)
                                    || part.document().at("components", section).has(other)
                                    || renamed.containsValue(reference(section, other));
            renamed.putIfAbsent(
                    reference(section, name), reference(section, prefixed(name, part, isTaken)));
        }
    }

    /** A name that is not taken, of the characters that components may have. */
    private static String prefixed(String name, Part part, Predicate<String> isTaken) {
        var first = part.service().replaceAll("[^\\w.-]", "_") + "." + name;
        var candidate = first;
        for (int number = 2; isTaken.test(candidate); number++) {
            candidate = first + number;
        }
        return candidate;
    }

    private static String reference(String section, String name) {
        return "#/components/" + section + "/" + name;
    }

    private static String newName(String section, String name, Map<String, String> renamed) {
        var old = reference(section, name);
        return renamed.getOrDefault(old, old).substring(reference(section, "").length());
    }

    private void addSection(String section, Json own, Map<String, String> renamed) {
        var all = components.at(section).copy();
        own.members()
                .forEach((name, each) ->
                        all.put(newName(section, name, renamed), withRefs(each, renamed)));
        components.put(section, all);
    }

    private void addPath(String own, Json item, Part part, Map<String, String> renamed) {
        var path = pathsByShape.computeIfAbsent(VARIABLE.matcher(own).replaceAll("{}"), _ -> own);
        var merged = paths.at(path).copy();
        item.members()
                .forEach((verb, operation) -> {
                    var secured = withSecurity(withUniqueId(operation, part), part, renamed);
                    merged.put(verb, withVariables(secured, own, path));
                });
        paths.put(path, merged);
    }

    private Json withUniqueId(Json operation, Part part) {
        var id = operation.at("operationId");
        if (id.isNull() || operationIds.add(id.text())) {
            return operation;
        }
        var unique = prefixed(id.text(), part, operationIds::contains);
        operationIds.add(unique);
        return operation.copy().put("operationId", unique);
    }

    /** Requirements name their schemes without a reference, and a document may have defaults. */
    private static Json withSecurity(Json operation, Part part, Map<String, String> renamed) {
        var own = operation.has(SECURITY) ? operation.at(SECURITY) : part.document().at(SECURITY);
        if (own.isNull() || !operation.has("responses")) {
            return operation;
        }
        var all = own.elements().stream().map(each -> withSchemeNames(each, renamed)).toList();
        return operation.copy().put(SECURITY, all);
    }

    private static Json withSchemeNames(Json requirement, Map<String, String> renamed) {
        var copy = Json.object();
        requirement
                .members()
                .forEach((name, scopes) -> copy.put(newName(SCHEMES, name, renamed), scopes));
        return copy;
    }

    /** Renames the path parameters of an operation that moves to an equivalent path. */
    private static Json withVariables(Json operation, String from, String to) {
        if (from.equals(to) || !operation.has("parameters")) {
            return operation;
        }
        var parameters =
                operation.at("parameters").elements().stream()
                        .map(each -> withName(each, variables(from), variables(to)))
                        .toList();
        return operation.copy().put("parameters", parameters);
    }

    private static Json withName(Json parameter, List<String> from, List<String> to) {
        var at = from.indexOf(parameter.at("name").text());
        return at >= 0 && parameter.at("in").text().equals("path")
                ? parameter.copy().put("name", to.get(at))
                : parameter;
    }

    private static List<String> variables(String path) {
        return VARIABLE.matcher(path).results().map(found -> found.group(1)).toList();
    }

    private static Json withRefs(Json tree, Map<String, String> renamed) {
        return switch (tree) {
            case Json.Members object -> {
                var copy = Json.object();
                object.members().forEach((name, value) -> copy.put(name, withRefs(value, renamed)));
                yield copy;
            }
            case Json.Elements(var elements) ->
                    new Json.Elements(
                            elements.stream().map(each -> withRefs(each, renamed)).toList());
            case Json.Text(var text) -> new Json.Text(renamed.getOrDefault(text, text));
            case Json.Literal _ -> tree;
        };
    }
}
