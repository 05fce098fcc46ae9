package io.doudou.openapi;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A media type of a body with its schema.
 *
 * @param name as written in the document
 * @param type without parameters, in lower case
 */
record Media(Kind kind, String name, String type, Node schema) {

    private static final String JSON_PATCH = "application/json-patch+json";
    private static final String URLENCODED = "application/x-www-form-urlencoded";
    private static final Pattern CHARSET = Pattern.compile("(?i); *charset=\"?([\\w.-]+)");

    /** The media types that clients read as streams: server-sent events and JSON lines. */
    private static final Set<String> STREAMS =
            Set.of(
                    "text/event-stream",
                    "application/x-ndjson",
                    "application/ndjson",
                    "application/x-jsonl",
                    "application/jsonl",
                    "application/jsonlines",
                    "application/x-json-stream",
                    "application/stream+json");

    /** The kinds of body, in order of preference. */
    enum Kind {
        JSON,
        MULTIPART,
        FORM,
        STREAM,
        TEXT,
        BINARY
    }

    /** The preferred media type of a body. */
    static Media of(Map<String, Node> content) {
        return all(content).stream()
                .min(
                        Comparator.<Media, Kind>comparing(Media::kind)
                                .thenComparing(each ->
                                        !each.type().equals("application/json")
                                                && !each.type().equals(URLENCODED)))
                .orElseThrow();
    }

    /**
     * The media type that a client's main method uses. Documents often give several types one
     * schema, which then fits neither a JSON Patch nor text.
     */
    static Media forCaller(Map<String, Node> content) {
        var preferred = of(content);
        boolean isMisfit =
                (preferred.type().equals(JSON_PATCH) && !preferred.isArray())
                        || (preferred.kind() == Kind.TEXT && isBinary(preferred.schema()));
        var wanted = preferred.kind() == Kind.JSON ? Kind.JSON : Kind.BINARY;
        return all(content).stream()
                .filter(each ->
                        isMisfit && each.kind() == wanted && !each.type().equals(JSON_PATCH))
                .findFirst()
                .orElse(preferred);
    }

    static List<Media> all(Map<String, Node> content) {
        return content.entrySet().stream().map(each -> of(each.getKey(), each.getValue())).toList();
    }

    /**
     * Whether a service can decode this media type into the same value as the JSON body: XML, a
     * form for an object, or JSON under an unusual name.
     */
    boolean isAlternativeTo(Media json) {
        boolean isForm =
                type.equals(URLENCODED)
                        && (!schema.exists() || !Schema.of(schema).type().equals("array"));
        return !type.equals(json.type())
                && (isForm || type.endsWith("xml") || type.equals("text/json"));
    }

    /** Whether a method whose result is {@code main}, of all these types, also sends this one. */
    boolean isServedWith(Media main, List<Media> all) {
        if (type.equals(main.type()) || type.contains("*")) {
            return true;
        }
        boolean hasXml = !main.isCustomJson() || main.isJsonString();
        return switch (main.kind()) {
            case JSON -> kind == Kind.JSON || (hasXml && xmlType(all).equals(Optional.of(type)));
            case STREAM -> kind == Kind.STREAM;
            case TEXT, BINARY, FORM, MULTIPART -> false;
        };
    }

    /** Whether any operation consumes or produces XML besides JSON. */
    static boolean isXmlUsed(Node root) {
        return root.at("paths")
                .resolvedMembers()
                .flatMap(Node::resolvedMembers)
                .flatMap(Media::bodies)
                .map(body -> all(body.at("content").members()))
                .anyMatch(all ->
                        xmlType(all).isPresent()
                                && all.stream().anyMatch(each -> each.kind() == Kind.JSON));
    }

    private static Stream<Node> bodies(Node operation) {
        return Stream.concat(
                operation.at("requestBody").resolved().stream(),
                operation.at("responses").resolvedMembers());
    }

    /** Whether a body may be JSON under a name such as {@code application/vnd.shop+json}. */
    static boolean hasCustomJson(Map<String, Node> content) {
        return all(content).stream().anyMatch(Media::isCustomJson);
    }

    boolean isCustomJson() {
        return kind == Kind.JSON && type.endsWith("+json") && !type.contains("*");
    }

    /** The XML media type in the list, if any. */
    static Optional<String> xmlType(List<Media> all) {
        return all.stream().map(Media::type).filter(each -> each.endsWith("xml")).findFirst();
    }

    private static Media of(String type, Node node) {
        var declared = type.replaceFirst(";.*", "").strip().toLowerCase(Locale.ROOT);
        // Some documents have words such as "file" here, which are not media types.
        var plain = declared.contains("/") ? declared : "application/octet-stream";
        // Kubernetes calls its lines of JSON application/json;stream=watch.
        boolean isWatch = plain.equals("application/json") && type.matches(".*; *stream=.*");
        var kind = isWatch ? Kind.STREAM : kind(plain, node.at("schema"));
        return new Media(kind, type, plain, node.at("schema"));
    }

    private static Kind kind(String type, Node schema) {
        if (STREAMS.contains(type)) {
            return Kind.STREAM;
        }
        if (type.endsWith("/json") || type.endsWith("+json")) {
            // Swagger 2 documents name JSON once for all operations, also those with files.
            return isBinary(schema) ? Kind.BINARY : Kind.JSON;
        }
        if (type.equals("*/*") && !isFile(schema)) {
            return Kind.JSON;
        }
        return switch (type) {
            case "multipart/form-data" -> hasFile(schema) ? Kind.MULTIPART : Kind.FORM;
            case URLENCODED -> Kind.FORM;
            default -> type.startsWith("text/") || type.endsWith("xml") ? Kind.TEXT : Kind.BINARY;
        };
    }

    private static boolean isBinary(Node schema) {
        return schema.resolved().filter(each -> each.text("format").equals("binary")).isPresent();
    }

    private static boolean hasFile(Node schema) {
        return schema.resolved().stream()
                .flatMap(each -> Schema.of(each).fields().values().stream())
                .anyMatch(Media::isFile);
    }

    /** Whether a field of a form is a file, or several. */
    static boolean isFile(Node field) {
        var reached = field.resolved();
        if (reached.isEmpty()) {
            return false;
        }
        var schema = Schema.of(reached.get());
        return schema.format().equals("binary")
                || schema.node().at("contentMediaType").exists()
                || (schema.type().equals("array") && isFile(schema.node().at("items")));
    }

    /** Whether it is a form without fields, which some documents have at every operation. */
    boolean hasNoFields() {
        return kind == Kind.FORM
                && (!schema.exists() || Schema.of(schema).fields().isEmpty())
                && !schema.at("additionalProperties").isMap();
    }

    /** Returns a copy that is sent in another way. */
    Media as(Kind other) {
        return new Media(other, name, type, schema);
    }

    boolean hasSchemaOf(Media other) {
        var own = schema.resolved().orElse(schema);
        var others = other.schema().resolved().orElse(other.schema());
        // Two named schemas are two types, even if they have the same members.
        boolean areInline = !schema.at("$ref").exists() && !other.schema().at("$ref").exists();
        return own.identity().equals(others.identity())
                || (areInline
                        && own.file().equals(others.file())
                        && own.value().equals(others.value()));
    }

    boolean isArray() {
        return schema.resolved().filter(each -> Schema.of(each).type().equals("array")).isPresent();
    }

    /** Whether it is JSON whose value is a {@code String} or a {@code byte[]}. */
    boolean isJsonString() {
        return kind == Kind.JSON
                && schema.resolved()
                        .map(Schema::of)
                        .filter(each -> each.type().equals("string") && each.constants().isEmpty())
                        .filter(each -> Set.of("", "byte").contains(each.format()))
                        .isPresent();
    }

    /** Whether it is a JSON Patch, a list of operations, that the document calls any object. */
    boolean isLooseJsonPatch() {
        return type.equals(JSON_PATCH)
                && !isArray()
                && schema.resolved()
                        .map(Schema::of)
                        .filter(each -> each.properties().isEmpty() && each.choices().isEmpty())
                        .filter(each -> Set.of("", "object").contains(each.type()))
                        .isPresent();
    }

    /** Whether it is another kind of patch. ASP.NET lists JSON Patch for every body. */
    boolean isPatchBeside(Media main) {
        return type.equals(JSON_PATCH)
                ? isLooseJsonPatch() || !hasSchemaOf(main)
                : type.matches(".*patch\\+(json|yaml)");
    }

    /** The type with the parameters that select a version or a profile, so without a charset. */
    String fullType() {
        var parameters = name.contains(";") ? name.substring(name.indexOf(';')) : "";
        var kept = parameters.replaceAll("(?i); *charset=[^;]*", "").strip();
        return kept.matches("(; *[\\w-]+=[ -:<-~]+)+") ? type + kept : type;
    }

    /** The value for {@code Content-Type}, without a wildcard. */
    String sentType() {
        return type.contains("*") ? "application/octet-stream" : type;
    }

    /** The same with the charset that the document names, if it is not UTF-8. */
    String sentTextType() {
        var charset = CHARSET.matcher(name);
        return charset.find() && !charset.group(1).matches("(?i)utf-?8") && !type.contains("*")
                ? type + ";charset=" + charset.group(1)
                : sentType();
    }

    /** Formats strings as an array value of an annotation. */
    static String arrayLiteral(Collection<String> types) {
        return types.stream().map(SourceFile::quoted).collect(Collectors.joining(", ", "{", "}"));
    }
}
