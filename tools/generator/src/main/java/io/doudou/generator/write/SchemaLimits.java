package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Limit;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Converts the constraints of one value to schema keywords. Of several bounds the strictest wins; a
 * constraint without a keyword becomes a sentence in the description.
 */
final class SchemaLimits {

    /** The quantity that a limit applies to, which determines its keyword. */
    enum Measure {
        NUMBER,
        WHOLE_NUMBER,
        TEXT,
        ELEMENTS,
        ENTRIES,
        NOTHING
    }

    private final Measure measure;
    private final List<String> patterns = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();
    private Optional<Limit.AtLeast> minimum = Optional.empty();
    private Optional<Limit.AtMost> maximum = Optional.empty();
    private Optional<BigDecimal> multiple = Optional.empty();
    private boolean isDistinct;
    private Optional<Boolean> fixedValue = Optional.empty();
    private int lengthMin = 0;
    private int lengthMax = Integer.MAX_VALUE;
    private boolean email;

    SchemaLimits(Measure measure) {
        this.measure = measure;
    }

    /** Adds a limit that is inherent in the type. */
    SchemaLimits with(Limit limit) {
        add(limit);
        return this;
    }

    /** Adds the constraints declared on the value. */
    SchemaLimits withAll(List<Constraint> constraints) {
        for (var constraint : constraints) {
            for (var part : constraint.limit().parts()) {
                if (!add(part)) {
                    sentences.add(sentence(constraint.fallbackMessage()));
                }
            }
        }
        return this;
    }

    /** Sentences for what the schema cannot say, each on a line of its own. */
    String sentences() {
        return sentences.stream().distinct().collect(Collectors.joining("\n"));
    }

    void putInto(Json.Members schema, OpenApiDialect dialect) {
        if (email) {
            schema.put("format", "email");
        }
        minimum.ifPresent(limit -> dialect.minimum(schema, limit.bound(), limit.inclusive()));
        maximum.ifPresent(limit -> dialect.maximum(schema, limit.bound(), limit.inclusive()));
        multiple.ifPresent(number -> schema.put("multipleOf", number));
        if (isDistinct) {
            schema.put("uniqueItems", true);
        }
        fixedValue.ifPresent(
                value -> schema.put("enum", List.of(new Json.Literal(value.toString()))));
        putLength(schema);
        putPatterns(schema);
    }

    /** Adds a limit; returns false if no keyword can express it. */
    private boolean add(Limit limit) {
        return switch (limit) {
            case Limit.AtLeast atLeast -> isNumber() && tighten(atLeast);
            case Limit.AtMost atMost -> isNumber() && tighten(atMost);
            case Limit.Digits digits -> isNumber() && tighten(digits);
            case Limit.Length length -> measure != Measure.NOTHING && tighten(length);
            case Limit.NotBlank(var isExact) ->
                    isText()
                            && tighten(new Limit.Length(1, Integer.MAX_VALUE))
                            && patterns.add(isExact ? EcmaPattern.NOT_BLANK : "\\S");
            case Limit.Matches matches -> isText() && match(matches);
            case Limit.Email _ -> isText() && (email = true);
            case Limit.Exactly exactly -> {
                fixedValue = Optional.of(exactly.value());
                yield true;
            }
            case Limit.MultipleOf of -> isNumber() && tighten(of);
            case Limit.Distinct _ -> {
                isDistinct = true;
                yield true;
            }
            case Limit.PastOrFuture _,
                    Limit.CustomLimit _,
                    Limit.NotNullLimit _,
                    Limit.IfNull _,
                    Limit.Composed _,
                    Limit.Absent _,
                    Limit.Url _ ->
                    false;
        };
    }

    private boolean isNumber() {
        return measure == Measure.NUMBER || measure == Measure.WHOLE_NUMBER;
    }

    private boolean isText() {
        return measure == Measure.TEXT;
    }

    private boolean tighten(Limit.AtLeast limit) {
        var tighter =
                minimum.isEmpty()
                        || limit.bound().compareTo(minimum.get().bound()) > 0
                        || (limit.bound().compareTo(minimum.get().bound()) == 0
                                && !limit.inclusive());
        if (tighter) {
            minimum = Optional.of(limit);
        }
        return true;
    }

    private boolean tighten(Limit.AtMost limit) {
        var tighter =
                maximum.isEmpty()
                        || limit.bound().compareTo(maximum.get().bound()) < 0
                        || (limit.bound().compareTo(maximum.get().bound()) == 0
                                && !limit.inclusive());
        if (tighter) {
            maximum = Optional.of(limit);
        }
        return true;
    }

    private boolean tighten(Limit.Digits limit) {
        var beyond = BigDecimal.ONE.movePointRight(limit.integer());
        if (measure == Measure.NUMBER) {
            tighten(new Limit.MultipleOf(BigDecimal.ONE.movePointLeft(limit.fraction())));
        }
        return tighten(new Limit.AtLeast(beyond.negate(), false))
                && tighten(new Limit.AtMost(beyond, false));
    }

    /** A schema has only one {@code multipleOf}: the least common multiple of all. */
    private boolean tighten(Limit.MultipleOf limit) {
        var one = limit.number();
        var other = multiple.orElse(one);
        int scale = Math.max(one.scale(), other.scale());
        var divisor =
                one.setScale(scale).unscaledValue().gcd(other.setScale(scale).unscaledValue());
        multiple = Optional.of(one.multiply(other).divide(new BigDecimal(divisor, scale)));
        return true;
    }

    private boolean tighten(Limit.Length limit) {
        lengthMin = Math.max(lengthMin, limit.min());
        lengthMax = Math.min(lengthMax, limit.max());
        return true;
    }

    private boolean match(Limit.Matches limit) {
        if (!limit.flags().isEmpty()) {
            return false;
        }
        var pattern = EcmaPattern.ofWhole(limit.regexp());
        pattern.ifPresent(patterns::add);
        return pattern.isPresent();
    }

    private void putLength(Json.Members schema) {
        var suffix =
                switch (measure) {
                    case TEXT -> "Length";
                    case ELEMENTS -> "Items";
                    case ENTRIES -> "Properties";
                    case NUMBER, WHOLE_NUMBER, NOTHING -> "";
                };
        if (lengthMin > 0) {
            schema.put("min" + suffix, lengthMin);
        }
        if (lengthMax < Integer.MAX_VALUE) {
            schema.put("max" + suffix, lengthMax);
        }
    }

    private void putPatterns(Json.Members schema) {
        if (patterns.size() == 1) {
            schema.put("pattern", patterns.getFirst());
        } else {
            // A schema has only one pattern, so several are combined with allOf.
            schema.putIfNotEmpty(
                    "allOf",
                    patterns.stream().map(one -> Json.object().put("pattern", one)).toList());
        }
    }

    static String sentence(String message) {
        return Character.toUpperCase(message.charAt(0)) + message.substring(1) + ".";
    }
}
