package io.doudou.openapi;

import io.doudou.openapi.Operations.Operation;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/**
 * Names the methods of an interface. Frameworks make an {@code operationId} unique in the whole
 * document by adding the path, the class or a number; a method only needs the rest.
 */
final class MethodNames {

    /** The class in front, as in {@code OrdersController_findOne} and {@code Orders_List}. */
    private static final Pattern CLASS_AND_METHOD =
            Pattern.compile("(\\p{Lu}\\p{Alnum}*)_(\\p{L}.*)");

    /** The verb and the counter of Springfox, and the counter of springdoc. */
    private static final Pattern SPRING_SUFFIX =
            Pattern.compile(
                    "(\\p{Ll}\\p{Alnum}*?)(?:Using(?:GET|POST|PUT|PATCH|DELETE)(?:_\\d+)?|_[1-9]\\d?)");

    private MethodNames() {}

    /** Returns the operations of one interface with their names. */
    static List<Operation> assign(List<Operation> operations) {
        var named = operations.stream().map(each -> each.named(shortName(each))).toList();
        var byName = named.stream().collect(Collectors.groupingBy(Operation::name));
        return named.stream()
                .map(each -> distinct(each, byName.getOrDefault(each.name(), List.of())))
                .toList();
    }

    private static String shortName(Operation operation) {
        var id = operation.node().text("operationId");
        if (id.isBlank()) {
            return Names.member(operation.verb() + " " + operation.path());
        }
        // FastAPI appends path and verb.
        var route = operation.path().replaceAll("\\W", "_") + "_" + operation.verb();
        if (id.endsWith(route) && id.length() > route.length()) {
            return Names.member(id.substring(0, id.length() - route.length()));
        }
        var spring = SPRING_SUFFIX.matcher(id);
        return Names.member(spring.matches() ? spring.group(1) : withoutClass(id, operation));
    }

    /** Drops the class if the interface is named after it. */
    private static String withoutClass(String id, Operation operation) {
        var parts = CLASS_AND_METHOD.matcher(id);
        if (!parts.matches()) {
            return id;
        }
        var subject = Names.subject(parts.group(1));
        var method = parts.group(2);
        boolean isOwn =
                Names.withoutPlural(subject)
                        .equalsIgnoreCase(Names.withoutPlural(Names.subject(operation.group())));
        if (isOwn && !SourceVersion.isKeyword(method.toLowerCase(Locale.ROOT))) {
            return method;
        }
        return parts.group(1).endsWith("Controller") ? subject + " " + method : id;
    }

    /** Adds the part of the path that the namesakes do not share, and the verb if necessary. */
    private static Operation distinct(Operation operation, List<Operation> namesakes) {
        if (namesakes.size() < 2) {
            return operation;
        }
        var path =
                segments(operation)
                        .filter(segment ->
                                !namesakes.stream()
                                        .allMatch(each -> segments(each).anyMatch(segment::equals)))
                        .map(segment -> segment.replace("{", " by "))
                        .collect(Collectors.joining(" "));
        boolean sharesPath =
                namesakes.stream()
                        .anyMatch(each ->
                                each.path().equals(operation.path())
                                        && !each.verb().equals(operation.verb()));
        var verb = sharesPath ? operation.verb() : "";
        return operation.named(Names.member(operation.name() + " " + path + " " + verb));
    }

    private static Stream<String> segments(Operation operation) {
        return Stream.of(operation.path().split("/", -1));
    }
}
