package io.doudou.openapi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The responses of an operation that are not errors.
 *
 * @param node the operation's {@code responses}
 */
record Responses(Node node) {

    /** The 2xx responses, or else the {@code default} response. */
    List<Node> successes() {
        var found = withStatus("2.*").toList();
        var otherwise = node.at("default");
        return found.isEmpty() && otherwise.exists() ? List.of(otherwise) : found;
    }

    /** The successful response with the lowest status, preferring those with a body. */
    Node success() {
        return withBodies().stream()
                .findFirst()
                .or(() -> successes().stream().findFirst())
                .orElse(node.at("200"));
    }

    /** The successful responses that have a body. */
    List<Node> withBodies() {
        return successes().stream().filter(each -> !content(each).isEmpty()).toList();
    }

    /** The content of a response; a 204 or 205 has none, whatever the document says. */
    static Map<String, Node> content(Node response) {
        return response.name().matches("204|205")
                ? Map.of()
                : response.target().at("content").members();
    }

    /** Whether the status decides how the body is read. A stream always has a method of its own. */
    boolean differByStatus() {
        var all = withBodies().stream().map(each -> Media.forCaller(content(each))).toList();
        return all.stream().anyMatch(each -> each.kind() == Media.Kind.JSON)
                && all.stream().noneMatch(each -> each.kind() == Media.Kind.STREAM)
                && all.stream()
                        .anyMatch(each ->
                                each.kind() != Media.Kind.JSON
                                        || !each.hasSchemaOf(all.getFirst()));
    }

    /** Whether a success has no body although its status, unlike 204, does not say so. */
    boolean hasEmptySuccess() {
        return withStatus("20[1-3]").anyMatch(each -> content(each).isEmpty());
    }

    /** Whether a success has a body, but not of this media type. A 206 only follows a range. */
    boolean hasOtherBodyThan(Media media) {
        return withBodies().stream()
                .filter(each -> !each.name().equals("206"))
                .map(each -> Media.all(content(each)))
                .anyMatch(all -> all.stream().noneMatch(each -> each.type().equals(media.type())));
    }

    /** Whether a redirect is the only success. */
    boolean onlyRedirect() {
        return withStatus("2.*").findAny().isEmpty() && redirect().isPresent();
    }

    /** The status of a redirect. Beside a success, a permanent one is only a new path to follow. */
    Optional<String> redirect() {
        boolean hasSuccess = withStatus("2.*").findAny().isPresent();
        return withStatus(hasSuccess ? "30[237]" : "30[12378]").map(Node::name).findFirst();
    }

    private Stream<Node> withStatus(String pattern) {
        return node.members().keySet().stream()
                .filter(each -> each.matches(pattern))
                .sorted()
                .map(node::at);
    }
}
