package io.doudou.openapi;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Accounts for the keywords of a document's operations and of each schema that got a type. A
 * keyword is reported unless it is known to be followed, so a new or misspelt one is, too. A schema
 * is judged for each use, because a constraint may apply to a member and not to the values of a
 * map. Not thread-safe.
 */
final class UnusedKeywords {

    private static final int PLACES_SHOWN = 3;

    private static final Set<String> DESCRIPTIVE =
            words(
                    "title summary description example examples externalDocs deprecated tags"
                            + " $comment");
    private static final Set<String> VERBS =
            words("get put post delete options head patch trace query");
    private static final Set<String> FLAGS = words("required explode allowReserved");
    private static final Set<String> STYLES =
            words("form simple label matrix spaceDelimited pipeDelimited tabDelimited deepObject");

    // The keywords that have a reader, with those that Swagger2 converts.
    private static final Set<String> OF_ROOT =
            words(
                    "openapi info servers paths webhooks components security jsonSchemaDialect"
                            + " $schema");
    private static final Set<String> OF_PATH =
            words("parameters servers " + String.join(" ", VERBS));
    private static final Set<String> OF_OPERATION =
            words("operationId parameters requestBody responses callbacks security servers");
    private static final Set<String> OF_PARAMETER =
            words("name in required schema content style explode allowReserved allowEmptyValue");
    private static final Set<String> OF_BODY = words("content required");
    private static final Set<String> OF_RESPONSE = words("content headers links");
    private static final Set<String> OF_MEDIA = words("schema encoding");
    private static final Set<String> OF_ENCODING =
            words("contentType headers style explode allowReserved");
    private static final Set<String> OF_SWAGGER =
            words(
                    "swagger host basePath schemes consumes produces definitions parameters"
                            + " responses securityDefinitions collectionFormat schema");

    private final Node root;
    private final Map<String, Use> uses = new LinkedHashMap<>();
    private final Map<String, Set<String>> applied = new HashMap<>();

    /** The places of each unused keyword. */
    private final Map<String, Set<String>> unused = new TreeMap<>();

    private record Use(Node schema, TypedValue value) {}

    UnusedKeywords(Node root) {
        this.root = root;
    }

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    static boolean isFlag(Node value) {
        return value.value().isTrue() || value.text().equals("false");
    }

    /** Notes the type of a value; the first call for it counts. */
    void typed(Node schema, TypedValue value) {
        uses.putIfAbsent(key(schema), new Use(schema, value));
    }

    /** Receives the keywords that the annotations of a value enforce. */
    Consumer<Node> appliedTo(Node schema) {
        return keyword ->
                applied.computeIfAbsent(key(schema), _ -> new HashSet<>()).add(keyword.identity());
    }

    private static String key(Node schema) {
        return schema.identity() + schema.overridden().stream().map(UnusedKeywords::key).toList();
    }

    /** Adds one message with a line for each unused keyword, if there are any. */
    void report(Omissions omissions) {
        check(root, OF_ROOT);
        Operations.pathItems(root)
                .filter(each -> !each.name().startsWith("x-"))
                .forEach(this::checkPath);
        uses.forEach((key, use) -> checkValue(use, applied.getOrDefault(key, Set.of())));
        if (!unused.isEmpty()) {
            var text =
                    new StringBuilder(
                            "the generated code does not follow these keywords; correct the"
                                    + " document, or apply them in your own code:");
            unused.forEach((keyword, places) ->
                    text.append("\n  ").append(keyword).append(" at ").append(some(places)));
            omissions.add(text.toString());
        }
    }

    private static String some(Set<String> places) {
        int more = places.size() - PLACES_SHOWN;
        return places.stream().limit(PLACES_SHOWN).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private void checkPath(Node path) {
        check(path, OF_PATH);
        checkParameters(path);
        path.members().keySet().stream()
                .filter(VERBS::contains)
                .flatMap(verb -> path.at(verb).resolved().stream())
                .forEach(this::checkOperation);
    }

    private void checkOperation(Node operation) {
        check(operation, OF_OPERATION);
        checkParameters(operation);
        operation.at("requestBody").resolved().ifPresent(each -> checkWithContent(each, OF_BODY));
        operation
                .at("responses")
                .resolvedMembers()
                .filter(each -> !each.name().startsWith("x-"))
                .forEach(each -> checkWithContent(each, OF_RESPONSE));
    }

    private void checkParameters(Node owner) {
        for (var each : owner.at("parameters").items()) {
            each.resolved().ifPresent(target -> checkWithContent(target, OF_PARAMETER));
            if (each.at("$ref").exists()) {
                check(each, Set.of("$ref"));
            }
        }
    }

    private void checkWithContent(Node owner, Set<String> known) {
        check(owner, known);
        for (var media : owner.at("content").members().values()) {
            check(media, OF_MEDIA);
            media.at("encoding").members().values().forEach(each -> check(each, OF_ENCODING));
        }
    }

    private void check(Node owner, Set<String> known) {
        check(
                owner,
                keyword ->
                        known.contains(keyword)
                                ? isReadable(owner.at(keyword))
                                : root.at("swagger").exists() && OF_SWAGGER.contains(keyword));
    }

    private static boolean isReadable(Node value) {
        return value.name().equals("style")
                ? STYLES.contains(value.text())
                : !FLAGS.contains(value.name()) || isFlag(value);
    }

    private void checkValue(Use use, Set<String> enforced) {
        for (var layer : Schema.layers(use.schema())) {
            if (!layer.isMerged()) {
                check(
                        layer,
                        keyword ->
                                enforced.contains(layer.at(keyword).identity())
                                        || use.value().follows(layer, keyword));
            }
        }
        if (use.value().isValidated() && use.schema().text().equals("false")) {
            add("false", use.schema());
        }
    }

    private void check(Node owner, Predicate<String> isFollowed) {
        owner.members()
                .forEach((keyword, value) -> {
                    if (value.exists()
                            && !keyword.startsWith("x-")
                            && !DESCRIPTIVE.contains(keyword)
                            && !isFollowed.test(keyword)) {
                        add(keyword, value);
                    }
                });
    }

    private void add(String keyword, Node place) {
        var name = keyword.replaceAll("\\p{Cntrl}", "?");
        var location = place.location();
        var owner =
                location.endsWith("." + name)
                        ? location.substring(0, location.length() - name.length() - 1)
                        : location;
        unused.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(owner);
    }
}
