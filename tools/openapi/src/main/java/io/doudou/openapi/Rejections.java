package io.doudou.openapi;

import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Operations.Operation;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The status and body with which a service rejects invalid requests: those that most of its
 * operations document.
 *
 * @param errorBody the error body, if it is JSON other than problem details
 */
record Rejections(String status, Optional<Media> errorBody) {

    private static final String DEFAULT_STATUS = "400";

    /** The responses that are for invalid requests, in order of preference. */
    private static final List<String> INVALID = List.of("400", "422", "4XX", "4xx", "default");

    /** The responses whose body is preferred if an operation has none of those. */
    private static final List<String> SIMILAR = List.of("405", "404", "409", "406", "415");

    /** The statuses that callers act on, whatever their description says. */
    private static final Set<String> RESERVED = Set.of("401", "403", "404", "407", "429");

    private static final Pattern SAYS_INVALID =
            Pattern.compile(
                    "(?i)invalid"
                        + " (input|request|parameter|argument|body|payload|data|value)|validation|bad"
                        + " request|malformed");

    /** Finds the most frequent status and body. */
    static Rejections of(List<Operation> operations) {
        var all = operations.stream().flatMap(each -> status(each).stream()).toList();
        // Another status is passed on to operations that lack it only if most have it.
        var candidates =
                all.stream()
                        .filter(each ->
                                INVALID.contains(each)
                                        || 2 * Collections.frequency(all, each)
                                                > operations.size());
        var status = mostFrequent(candidates, each -> each);
        var errorBody =
                mostFrequentBody(operations.stream().flatMap(each -> response(each).stream()))
                        .or(() ->
                                mostFrequentBody(operations.stream().flatMap(Rejections::errors)));
        return new Rejections(status.orElse(DEFAULT_STATUS), errorBody);
    }

    private static Optional<Media> mostFrequentBody(Stream<Node> responses) {
        return mostFrequent(
                responses.flatMap(each -> errorBody(each).stream()),
                each -> each.schema().target().value());
    }

    /** The errors of an operation that says nothing about invalid requests. */
    private static Stream<Node> errors(Operation operation) {
        return operation.node().at("responses").members().values().stream()
                .filter(each -> response(operation).isEmpty() && each.name().matches("[45].."));
    }

    static <T> Optional<T> mostFrequent(Stream<T> all, Function<T, Object> key) {
        Map<Object, List<T>> groups =
                all.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
        return groups.values().stream()
                .max(Comparator.comparingInt(Collection::size))
                .map(List::getFirst);
    }

    /** The {@code Status} annotation of the interface; empty for 400. */
    Optional<Annotation> annotation() {
        return status.equals(DEFAULT_STATUS)
                ? Optional.empty()
                : Optional.of(Annotation.ofCode("Status", "invalid = " + status));
    }

    /**
     * The {@code Status} annotation of a method; empty if that of the interface is enough.
     *
     * @param success the success status; empty for the default
     */
    Optional<Annotation> annotation(Operation operation, String success) {
        var own = status(operation).orElse(status);
        if (own.equals(status)) {
            return success.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Annotation.ofCode("Status", success));
        }
        var before = success.isEmpty() ? "" : "value = " + success + ", ";
        return Optional.of(Annotation.ofCode("Status", before + "invalid = " + own));
    }

    /** The status that an operation documents for invalid requests. */
    private static Optional<String> status(Operation operation) {
        var responses = operation.node().at("responses");
        return INVALID.stream()
                .map(responses::at)
                .filter(Node::exists)
                .findFirst()
                .or(() ->
                        responses.members().values().stream()
                                .filter(Rejections::saysInvalid)
                                .findFirst())
                .map(each -> each.name().matches("\\d+") ? each.name() : DEFAULT_STATUS);
    }

    private static boolean saysInvalid(Node response) {
        return response.name().matches("4\\d\\d")
                && !RESERVED.contains(response.name())
                && response.resolved()
                        .filter(each -> SAYS_INVALID.matcher(each.text("description")).find())
                        .isPresent();
    }

    private static Optional<Media> errorBody(Node response) {
        return response.resolved()
                .map(each -> each.at("content").members())
                .filter(content -> !content.isEmpty())
                .map(Media::of)
                .filter(media -> media.kind() == Media.Kind.JSON)
                .filter(media -> !media.type().equals("application/problem+json"))
                .filter(media -> media.schema().resolved().isPresent());
    }

    private static Optional<Node> response(Operation operation) {
        var responses = operation.node().at("responses");
        return Stream.concat(INVALID.stream(), SIMILAR.stream())
                .map(responses::at)
                .filter(Node::exists)
                .findFirst();
    }
}
