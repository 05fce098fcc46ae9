package io.doudou.cli.example;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/** Matches the JSON of an example with Java types, and writes its single values as Java. */
record JsonValues(TypeNames names) {

    /** The most entries that {@code Map.of} takes. */
    private static final int PAIRS_MAX = 10;

    /** A string constant has at most 65,535 bytes, and a character may need three. */
    static final int TEXT_MAX = 20_000;

    /** Within the range of a {@code float}. */
    private static final String NUMBER = "-?\\d{1,20}(\\.\\d{1,20})?([eE][+-]?1?\\d)?";

    static Optional<Json> parsed(String text) {
        try {
            return Optional.of(TreeParser.lenient().parse(text));
        } catch (MalformedJsonException malformed) {
            return Optional.empty();
        }
    }

    /** The number of values in a tree, which determines the size of its code. */
    static long size(Json json) {
        return 1
                + Stream.concat(json.members().values().stream(), json.elements().stream())
                        .mapToLong(JsonValues::size)
                        .sum();
    }

    /** The name in JSON of a component, a constant, or a record of a sealed interface. */
    static String wireName(Element element) {
        return text(Examples.annotations(element), "JsonName")
                .orElse(element.getSimpleName().toString());
    }

    /** The value of the annotation with this simple name. */
    static Optional<String> text(List<? extends AnnotationMirror> annotations, String name) {
        return annotations.stream()
                .filter(each -> TestArguments.has(List.of(each), name))
                .flatMap(each -> each.getElementValues().values().stream())
                .map(each -> String.valueOf(each.getValue()))
                .findFirst();
    }

    /** A number, if the type with this qualified name can hold it. */
    static Optional<BigDecimal> number(Json json, String type) {
        int bits =
                switch (type) {
                    case "java.lang.Byte" -> Byte.SIZE;
                    case "java.lang.Short" -> Short.SIZE;
                    case "java.lang.Integer" -> Integer.SIZE;
                    case "java.lang.Long" -> Long.SIZE;
                    case "java.lang.Float", "java.lang.Double" -> Integer.MAX_VALUE;
                    default -> type.startsWith("java.math.") ? Integer.MAX_VALUE : 0;
                };
        return Optional.of(json.text())
                .filter(text -> text.matches(NUMBER))
                .map(BigDecimal::new)
                .filter(number -> number.toBigInteger().bitLength() < bits);
    }

    /** An enum constant, a time or a UUID; empty for other types, and for text that is not one. */
    Optional<Expression> ofText(TypeElement type, String text) {
        if (type.getKind() == ElementKind.ENUM) {
            return type.getEnclosedElements().stream()
                    .filter(it -> it.getKind() == ElementKind.ENUM_CONSTANT)
                    .filter(it -> wireName(it).equals(text))
                    .findFirst()
                    .map(it -> Expression.text(names.of(type) + "." + it.getSimpleName()));
        }
        var name = type.getQualifiedName().toString();
        var factory = name.equals("java.util.UUID") ? ".fromString(" : ".parse(";
        return normalized(name, text)
                .map(it -> Expression.text(names.of(type) + factory + Expression.quoted(it) + ")"));
    }

    private static Optional<String> normalized(String type, String text) {
        try {
            return switch (type) {
                case "java.time.Instant" ->
                        Optional.of(OffsetDateTime.parse(text).toInstant().toString());
                case "java.time.OffsetDateTime" ->
                        Optional.of(OffsetDateTime.parse(text).toString());
                case "java.time.LocalDate" -> Optional.of(LocalDate.parse(text).toString());
                case "java.util.UUID" ->
                        Optional.of(text)
                                .filter(it ->
                                        it.matches(
                                                "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"));
                default -> Optional.empty();
            };
        } catch (DateTimeException malformed) {
            return Optional.empty();
        }
    }

    /** Bytes from their Base64. */
    Optional<Expression> bytes(String text) {
        return text.matches("[A-Za-z0-9+/]+={0,2}") && text.length() % 4 == 0
                ? Optional.of(
                        Expression.call(
                                names.of("java.util.Base64") + ".getDecoder().decode",
                                Expression.quoted(text)))
                : Optional.empty();
    }

    /** Any JSON as maps, lists, strings and numbers, without the nulls that they cannot hold. */
    Expression anything(Json json) {
        return switch (json) {
            case Json.Text(var text) ->
                    Expression.text(
                            Expression.quoted(
                                    text.substring(0, Math.min(text.length(), TEXT_MAX))));
            case Json.Literal(var token) when token.matches("-?\\d{1,18}") ->
                    Expression.text(token + "L");
            case Json.Literal literal when literal.isNumber() ->
                    Expression.call(
                            "new " + names.of("java.math.BigDecimal"),
                            Expression.quoted(literal.token()));
            case Json.Literal(var token) -> Expression.text(token);
            case Json.Elements(var elements) ->
                    Expression.call(
                            names.of("java.util.List") + ".<Object>of",
                            elements.stream()
                                    .filter(it -> !it.isNull())
                                    .map(this::anything)
                                    .toList());
            case Json.Members members ->
                    map(
                            members.members().entrySet().stream()
                                    .map(it -> Map.entry(it.getKey(), anything(it.getValue())))
                                    .toList());
        };
    }

    /** A map of the entries that are not null. */
    Expression map(List<Map.Entry<String, Expression>> entries) {
        var map = names.of("java.util.Map");
        var arguments = new ArrayList<Expression>();
        boolean isShort = entries.size() <= PAIRS_MAX;
        for (var each : entries.stream().filter(it -> !it.getValue().isNull()).toList()) {
            var pair = List.of(Expression.text(Expression.quoted(each.getKey())), each.getValue());
            arguments.addAll(isShort ? pair : List.of(Expression.call(map + ".entry", pair)));
        }
        return Expression.call(map + (isShort ? ".of" : ".ofEntries"), arguments);
    }

    /** The record of a sealed interface that an object names, or else has most members of. */
    static Optional<TypeElement> alternative(TypeElement choice, Json object) {
        var tag = object.at(text(choice.getAnnotationMirrors(), "JsonName").orElse("type")).text();
        return records(choice)
                .max(
                        Comparator.<TypeElement, Boolean>comparing(it -> wireName(it).equals(tag))
                                .thenComparingLong(it -> commonMembers(it, object)));
    }

    private static Stream<TypeElement> records(TypeElement type) {
        return type.getKind() == ElementKind.RECORD
                ? Stream.of(type)
                : type.getPermittedSubclasses().stream()
                        .flatMap(it -> records((TypeElement) ((DeclaredType) it).asElement()));
    }

    private static long commonMembers(TypeElement record, Json object) {
        return record.getRecordComponents().stream().filter(it -> object.has(wireName(it))).count();
    }
}
