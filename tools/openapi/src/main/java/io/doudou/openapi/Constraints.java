package io.doudou.openapi;

import io.doudou.openapi.Method.Annotation;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Converts the constraints of a schema to Jakarta Validation annotations. */
final class Constraints {

    private static final String PACKAGE = "jakarta.validation.constraints.";

    /** Patterns for string formats that have no Java type. */
    private static final Map<String, String> FORMATS =
            Map.of(
                    "uri", "[a-zA-Z][a-zA-Z0-9+.-]*:.*",
                    "hostname", "[a-zA-Z0-9]([a-zA-Z0-9.-]*[a-zA-Z0-9])?",
                    "ipv4", "\\d{1,3}(\\.\\d{1,3}){3}",
                    "ipv6", "[0-9a-fA-F:]*:[0-9a-fA-F:.]*");

    /** Includes line breaks without a flag, which the service's own document could not state. */
    private static final String ANY_TEXT = "[\\s\\S]*";

    /** For integers that the document allows to exceed 64 bits. */
    static final Annotation CLAMPED = new Annotation("Clamped");

    private final List<Node> layers;
    private final Consumer<Node> applied;
    private final List<Annotation> all = new ArrayList<>();

    private Constraints(Node schema, Consumer<Node> applied) {
        this.layers = Schema.layers(schema);
        this.applied = applied;
    }

    /**
     * The annotations of a value, with the tightest limits of all its schemas.
     *
     * @param applied receives each keyword that they enforce
     */
    static List<Annotation> of(Node schema, JavaType type, Consumer<Node> applied) {
        var constraints = new Constraints(schema, applied);
        switch (type.text()) {
            case "int", "Integer", "long", "Long" -> constraints.addOfInteger();
            case "BigInteger", "BigDecimal", "double", "Double", "float", "Float" ->
                    constraints.addOfDecimal();
            case "String" -> constraints.addOfText();
            default -> constraints.addOfCollection(type.text());
        }
        return constraints.all;
    }

    /** The occurrences of a keyword that have a usable value, which the caller must enforce. */
    private List<Node> take(String keyword, Predicate<Node> isUsable) {
        var found = find(keyword).filter(isUsable).toList();
        found.forEach(applied);
        return found;
    }

    /** For a keyword of which an annotation holds only one value. */
    private Optional<Node> takeFirst(String keyword, Predicate<Node> isUsable) {
        var first = find(keyword).filter(isUsable).findFirst();
        first.ifPresent(chosen -> take(keyword, each -> each.value().equals(chosen.value())));
        return first;
    }

    private Stream<Node> find(String keyword) {
        return layers.stream().map(each -> each.at(keyword)).filter(Node::exists);
    }

    private void addOfCollection(String type) {
        if (type.startsWith("Map<")) {
            addSize("Properties");
        } else if (type.matches("(List|Set)<.*")) {
            addSize("Items");
            if (!take("uniqueItems", each -> each.value().isTrue()).isEmpty()
                    && type.startsWith("List<")) {
                all.add(new Annotation("Distinct"));
            }
        }
    }

    private void addOfInteger() {
        var lower = bounds("minimum", "exclusiveMinimum");
        var upper = bounds("maximum", "exclusiveMaximum");
        for (var keyword : List.of("enum", "const")) {
            for (var each : take(keyword, values -> !range(values).isEmpty())) {
                lower.add(new Bound(BigDecimal.valueOf(range(each).getFirst()), false));
                upper.add(new Bound(BigDecimal.valueOf(range(each).getLast()), false));
            }
        }
        lower.stream()
                .map(Bound::lowestInteger)
                .max(Comparator.naturalOrder())
                .ifPresent(each -> addLimit("Min", each));
        upper.stream()
                .map(each -> each.negated().lowestInteger().negate())
                .min(Comparator.naturalOrder())
                .ifPresent(each -> addLimit("Max", each));
        if (all.size() < 2 && find("format").noneMatch(each -> each.text().matches("int(32|64)"))) {
            all.add(CLAMPED);
        }
        addMultiple(BigDecimal.ONE);
    }

    /** The type enforces its own limits. */
    private void addLimit(String name, BigInteger limit) {
        if (limit.abs().compareTo(BigInteger.valueOf(Long.MAX_VALUE)) < 0) {
            all.add(literal(name, limit + "L"));
        }
    }

    /** The sorted numbers of an enum or a constant; empty if they have gaps. */
    private static List<Long> range(Node values) {
        var texts =
                (values.items().isEmpty() ? List.of(values) : values.items())
                        .stream().filter(Node::exists).map(Node::text).toList();
        if (texts.isEmpty() || !texts.stream().allMatch(text -> text.matches("-?\\d{1,18}"))) {
            return List.of();
        }
        var numbers = texts.stream().map(Long::parseLong).sorted().distinct().toList();
        return numbers.getLast() - numbers.getFirst() == numbers.size() - 1 ? numbers : List.of();
    }

    private void addOfDecimal() {
        var tightest = Comparator.comparing(Bound::value).thenComparing(Bound::isExclusive);
        bounds("minimum", "exclusiveMinimum").stream()
                .max(tightest)
                .ifPresent(each -> all.add(each.annotation("DecimalMin")));
        bounds("maximum", "exclusiveMaximum").stream()
                .max(Comparator.comparing(Bound::negated, tightest))
                .ifPresent(each -> all.add(each.annotation("DecimalMax")));
        addMultiple(BigDecimal.ZERO);
    }

    /** Omits {@code multipleOf} if every value of the type satisfies it, such as 1 for integers. */
    private void addMultiple(BigDecimal implied) {
        takeFirst(
                        "multipleOf",
                        each -> isNumber(each.text()) && new BigDecimal(each.text()).signum() > 0)
                .map(each -> new BigDecimal(each.text()))
                .filter(number -> number.compareTo(implied) != 0)
                .ifPresent(number -> all.add(new Annotation("MultipleOf", number.toPlainString())));
    }

    /** An exclusive limit is a flag in OpenAPI 3.0, and a number of its own in 3.1. */
    private List<Bound> bounds(String inclusive, String exclusive) {
        var bounds = new ArrayList<Bound>();
        for (var layer : layers) {
            if (isNumber(layer.text(inclusive))) {
                bounds.add(
                        new Bound(new BigDecimal(layer.text(inclusive)), layer.isTrue(exclusive)));
                applied.accept(layer.at(inclusive));
                if (layer.isTrue(exclusive)) {
                    applied.accept(layer.at(exclusive));
                }
            }
        }
        take(exclusive, each -> isNumber(each.text()))
                .forEach(each -> bounds.add(new Bound(new BigDecimal(each.text()), true)));
        return bounds;
    }

    private record Bound(BigDecimal value, boolean isExclusive) {

        Bound negated() {
            return new Bound(value.negate(), isExclusive);
        }

        BigInteger lowestInteger() {
            return isExclusive
                    ? value.setScale(0, RoundingMode.FLOOR).toBigInteger().add(BigInteger.ONE)
                    : value.setScale(0, RoundingMode.CEILING).toBigInteger();
        }

        Annotation annotation(String name) {
            return literal(
                    name,
                    "value = \""
                            + value.toPlainString()
                            + "\""
                            + (isExclusive ? ", inclusive = false" : ""));
        }
    }

    /** Whether a limit needs numbers of more than 64 bits. */
    static boolean isBeyondLong(String limit) {
        return isNumber(limit) && new BigDecimal(limit).toBigInteger().bitLength() >= Long.SIZE;
    }

    private static boolean isNumber(String text) {
        return text.matches("-?\\d{1,100}(\\.\\d{1,100})?([eE][+-]?\\d{1,2})?");
    }

    private void addOfText() {
        addSize("Length");
        var format = find("format").map(Node::text).findFirst().orElse("");
        takeFirst("pattern", each -> !each.text().isEmpty() && isValidRegex(each.text()))
                .map(each -> toFullMatch(each.text()))
                .or(() -> Optional.ofNullable(FORMATS.get(format)))
                .ifPresent(
                        each -> all.add(literal("Pattern", "regexp = " + SourceFile.quoted(each))));
        if (format.equals("email")) {
            all.add(new Annotation(PACKAGE + "Email", null, true));
        }
    }

    private static boolean isValidRegex(String pattern) {
        try {
            Pattern.compile(pattern);
            return true;
        } catch (PatternSyntaxException other) {
            return false;
        }
    }

    /**
     * A JSON Schema pattern may match a substring; a Java constraint must match the whole string.
     * Java's {@code $} also matches before a final line break, so the padding after one takes none.
     */
    private static String toFullMatch(String pattern) {
        var signs = pattern.replaceAll("\\\\.", "_").replaceAll("\\[[^]]*]", "_");
        var rest = signs.contains("$") ? ".*" : ANY_TEXT;
        if (hasAlternatives(signs)) {
            return ANY_TEXT + "(?:" + pattern + ")" + rest;
        }
        var start = signs.startsWith("^") ? "" : ANY_TEXT;
        return start + pattern + (signs.endsWith("$") ? "" : rest);
    }

    /** Whether a pattern without escapes and character classes has a bar outside of all groups. */
    private static boolean hasAlternatives(String signs) {
        int depth = 0;
        for (int i = 0; i < signs.length(); i++) {
            var character = signs.charAt(i);
            if (character == '|' && depth == 0) {
                return true;
            }
            depth += character == '(' ? 1 : character == ')' ? -1 : 0;
        }
        return false;
    }

    private void addSize(String suffix) {
        var members = new ArrayList<String>();
        sizes("min" + suffix)
                .filter(each -> each > 0)
                .max()
                .ifPresent(each -> members.add("min = " + Math.min(each, Integer.MAX_VALUE)));
        sizes("max" + suffix)
                .filter(each -> each < Integer.MAX_VALUE)
                .min()
                .ifPresent(each -> members.add("max = " + each));
        if (!members.isEmpty()) {
            all.add(literal("Size", String.join(", ", members)));
        }
    }

    private LongStream sizes(String keyword) {
        return take(keyword, each -> each.text().matches("\\d{1,18}")).stream()
                .mapToLong(each -> Long.parseLong(each.text()));
    }

    /** The constraint on the number of an object's members. */
    static Optional<Annotation> memberCount(Node schema, Consumer<Node> applied) {
        var constraints = new Constraints(schema, applied);
        constraints.addSize("Properties");
        return constraints.all.stream()
                .map(each -> Annotation.ofCode("MemberCount", each.value()))
                .findFirst();
    }

    private static Annotation literal(String name, String members) {
        return new Annotation(PACKAGE + name, members, true);
    }
}
