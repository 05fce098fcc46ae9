package io.doudou.generator.read;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * Two methods of an interface whose events are about one thing, and have different topics. No
 * broker keeps their order.
 *
 * @param id the component that both events have
 */
public record RelatedTopics(ExecutableElement first, ExecutableElement second, String id) {

    /** Without the ids that any event may have. */
    private static final Pattern ID =
            Pattern.compile(
                    "(?!(event|message|trace|request|correlation|causation|tenant)I[dD]$)(id|.+I[dD])");

    /** The first such pair of an interface. */
    public static Optional<RelatedTopics> in(TypeElement type) {
        var methods =
                ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                        .filter(it -> !topic(it).isEmpty() && it.getParameters().size() == 1)
                        .toList();
        return methods.stream()
                .flatMap(
                        second ->
                                methods.stream()
                                        .takeWhile(first -> !first.equals(second))
                                        .flatMap(first -> of(first, second)))
                .findFirst();
    }

    /** What is wrong with one receiver of both. */
    public String problem() {
        return "topics keep no order between them, so %s can overtake %s of the same %s: give both the topic \"%s\" and @Key(\"%3$s\"), and one the kind \"%1$s\"; if the order does not matter, subscribe with %s(...).and(%s(...))"
                .formatted(
                        second.getSimpleName(),
                        first.getSimpleName(),
                        id,
                        topic(first),
                        subscription(first),
                        subscription(second));
    }

    private static Stream<RelatedTopics> of(ExecutableElement first, ExecutableElement second) {
        return topic(first).equals(topic(second))
                ? Stream.empty()
                : ids(first).stream()
                        .filter(ids(second)::contains)
                        .filter(id -> !id.equals("id") || subject(first).equals(subject(second)))
                        .map(id -> new RelatedTopics(first, second, id));
    }

    private static List<String> ids(ExecutableElement method) {
        return method.getParameters().getFirst().asType() instanceof DeclaredType event
                ? ElementFilter.methodsIn(event.asElement().getEnclosedElements()).stream()
                        .filter(accessor -> accessor.getParameters().isEmpty())
                        .map(accessor -> accessor.getSimpleName().toString())
                        .filter(ID.asMatchPredicate())
                        .toList()
                : List.of();
    }

    /**
     * A plain id may be that of anything, so the topics must have one name but for the last word.
     */
    private static String subject(ExecutableElement method) {
        return topic(method).replaceFirst("[._/-][^._/-]*$", "");
    }

    private static String topic(ExecutableElement method) {
        return Annotations.text(method, TopicsReader.TOPIC).orElse("");
    }

    private static String subscription(ExecutableElement method) {
        var name = method.getSimpleName().toString();
        return "on" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
    }
}
