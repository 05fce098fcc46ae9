package io.doudou.generator.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Two methods of an interface whose events are about one thing, and have different topics. No
 * broker keeps their order.
 *
 * @param id the name of that thing's id
 */
public record RelatedTopics(ExecutableElement first, ExecutableElement second, String id) {

    /** Without the ids that any event may have. */
    private static final Pattern ID =
            Pattern.compile(
                    "(?!(event|message|trace|request|correlation|causation|tenant)I[dD]$)(id|.+I[dD])");

    /** Such an event follows the others of its subject, whatever its components are called. */
    private static final Pattern ENDING =
            Pattern.compile("[._/-](deleted|removed|cancell?ed)( |$)");

    /** The first such pair of an interface. */
    public static Optional<RelatedTopics> in(TypeElement type) {
        var methods =
                ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                        .filter(it -> !topic(it).isEmpty() && it.getParameters().size() == 1)
                        .toList();
        return methods.stream()
                .flatMap(second ->
                        methods.stream()
                                .takeWhile(first -> !first.equals(second))
                                .flatMap(first -> of(first, second)))
                .findFirst();
    }

    /** What is wrong with one receiver of both. */
    public String problem() {
        return "topics keep no order between them, so %s can overtake %s of the same %s: give both the topic \"%s\" and a @Key, and one the kind \"%1$s\"; if the order does not matter, subscribe with %s(...).and(%s(...))"
                .formatted(
                        second.getSimpleName(),
                        first.getSimpleName(),
                        id,
                        topic(first),
                        subscription(first),
                        subscription(second));
    }

    private static Stream<RelatedTopics> of(ExecutableElement first, ExecutableElement second) {
        if (topic(first).equals(topic(second))) {
            return Stream.empty();
        }
        boolean haveOneSubject = subject(first).equals(subject(second));
        var shared =
                ids(first).stream()
                        .filter(ids(second)::contains)
                        .filter(id -> haveOneSubject || !id.equals("id"));
        boolean ends = haveOneSubject && ENDING.matcher(topic(first) + " " + topic(second)).find();
        return Stream.concat(shared, ends ? Stream.of("id") : Stream.empty())
                .map(id -> new RelatedTopics(first, second, id));
    }

    /** An event that is or has a product with an id is about that {@code productId}. */
    private static List<String> ids(ExecutableElement method) {
        var event = method.getParameters().getFirst().asType();
        var ids = new ArrayList<>(idsIn(event, decapitalized(event)));
        accessors(event)
                .forEach(part ->
                        idsIn(part.getReturnType(), part.getSimpleName().toString()).stream()
                                .filter(id -> !id.equals("id"))
                                .forEach(ids::add));
        return ids;
    }

    private static List<String> idsIn(TypeMirror type, String name) {
        return accessors(type)
                .map(accessor -> accessor.getSimpleName().toString())
                .filter(ID.asMatchPredicate())
                .flatMap(id -> id.equals("id") ? Stream.of(name + "Id", id) : Stream.of(id))
                .toList();
    }

    private static Stream<ExecutableElement> accessors(TypeMirror type) {
        return type instanceof DeclaredType declared && !type.toString().startsWith("java.")
                ? ElementFilter.methodsIn(declared.asElement().getEnclosedElements()).stream()
                        .filter(accessor -> accessor.getParameters().isEmpty())
                : Stream.empty();
    }

    private static String decapitalized(TypeMirror type) {
        var name = type.toString().replaceFirst(".*\\.", "");
        return name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1);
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
