package io.doudou.cli.example;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;

/**
 * The validation constraints on a value, as far as they matter for examples.
 *
 * @param min smallest number
 * @param max largest number
 * @param step what numbers are multiples of
 * @param minSize fewest characters or elements
 * @param maxSize most characters or elements
 * @param pattern a regular expression that the whole text matches
 * @param email whether the text is an e-mail address
 * @param future whether a time must be in the future
 */
record Limits(
        Optional<BigDecimal> min,
        Optional<BigDecimal> max,
        Optional<BigDecimal> step,
        int minSize,
        int maxSize,
        Optional<String> pattern,
        boolean email,
        boolean future) {

    private static final String CONSTRAINTS = "jakarta.validation.constraints.";

    static final Limits NONE =
            new Limits(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    0,
                    Integer.MAX_VALUE,
                    Optional.empty(),
                    false,
                    false);

    static Limits of(List<? extends AnnotationMirror> annotations) {
        var limits = NONE;
        for (var annotation : annotations) {
            var name = annotation.getAnnotationType().toString();
            if (name.startsWith(CONSTRAINTS)) {
                limits = limits.and(name.substring(CONSTRAINTS.length()), new Values(annotation));
            } else if (name.equals("io.doudou.service.MultipleOf")) {
                limits = limits.steppedBy(new Values(annotation).number("value"));
            }
        }
        return limits;
    }

    private Limits and(String constraint, Values values) {
        return switch (constraint) {
            case "Min", "DecimalMin" -> from(values.number("value").add(values.margin()));
            case "Max", "DecimalMax" -> upTo(values.number("value").subtract(values.margin()));
            case "Positive" -> from(BigDecimal.ONE);
            case "Negative" -> upTo(BigDecimal.ONE.negate());
            case "PositiveOrZero" -> from(BigDecimal.ZERO);
            case "NegativeOrZero" -> upTo(BigDecimal.ZERO);
            case "NotEmpty", "NotBlank" -> sized(Math.max(1, minSize), maxSize);
            case "Size" ->
                    sized(
                            Math.max(minSize, values.integer("min", 0)),
                            Math.min(maxSize, values.integer("max", Integer.MAX_VALUE)));
            case "Pattern" -> matching(values.text("regexp"));
            case "Email" -> new Limits(min, max, step, minSize, maxSize, pattern, true, future);
            case "Future", "FutureOrPresent" ->
                    new Limits(min, max, step, minSize, maxSize, pattern, email, true);
            default -> this;
        };
    }

    private Limits from(BigDecimal bound) {
        return new Limits(Optional.of(bound), max, step, minSize, maxSize, pattern, email, future);
    }

    private Limits upTo(BigDecimal bound) {
        return new Limits(min, Optional.of(bound), step, minSize, maxSize, pattern, email, future);
    }

    private Limits steppedBy(BigDecimal number) {
        return new Limits(min, max, Optional.of(number), minSize, maxSize, pattern, email, future);
    }

    private Limits sized(int newMinSize, int newMaxSize) {
        return new Limits(min, max, step, newMinSize, newMaxSize, pattern, email, future);
    }

    private Limits matching(String expression) {
        return new Limits(min, max, step, minSize, maxSize, Optional.of(expression), email, future);
    }

    /** A copy that allows only this number. */
    Limits only(BigDecimal number) {
        return from(number).upTo(number);
    }

    /** The number itself where it is allowed, else the nearest allowed one. */
    BigDecimal nearest(BigDecimal number) {
        var raised = min.filter(it -> it.compareTo(number) > 0).orElse(number);
        var bounded = max.filter(it -> it.compareTo(raised) < 0).orElse(raised);
        return step.map(it -> multiple(bounded, it)).orElse(bounded);
    }

    boolean allows(BigDecimal number) {
        return min.stream().allMatch(it -> it.compareTo(number) <= 0)
                && max.stream().allMatch(it -> it.compareTo(number) >= 0)
                && step.stream().allMatch(it -> number.remainder(it).signum() == 0);
    }

    boolean allows(String text) {
        return text.length() >= minSize
                && text.length() <= maxSize
                && pattern.stream().allMatch(it -> PatternSample.matches(it, text))
                && (!email || text.matches("[a-z]+@[a-z]+(\\.[a-z]+)+"));
    }

    /** The next multiple, or the one before where that would be too large. */
    private BigDecimal multiple(BigDecimal number, BigDecimal of) {
        var next = number.divide(of, 0, RoundingMode.CEILING).multiply(of);
        return max.filter(it -> it.compareTo(next) < 0).isPresent() ? next.subtract(of) : next;
    }

    /** Lengthened or cut to an allowed number of characters. */
    String fitted(String text) {
        var fitted = text;
        while (fitted.length() < minSize) {
            fitted += text.isEmpty() ? "a" : text;
        }
        var cut = Math.min(fitted.length(), Math.max(minSize, Math.min(maxSize, text.length())));
        return fitted.substring(0, cut);
    }

    /** The elements of one annotation. */
    private record Values(AnnotationMirror annotation) {

        private Optional<Object> value(String name) {
            return annotation.getElementValues().entrySet().stream()
                    .filter(it -> it.getKey().getSimpleName().contentEquals(name))
                    .map(it -> it.getValue().getValue())
                    .findFirst();
        }

        BigDecimal number(String name) {
            return value(name).map(it -> new BigDecimal(it.toString())).orElse(BigDecimal.ZERO);
        }

        /** How far examples stay from a bound that is not allowed itself. */
        BigDecimal margin() {
            boolean isExclusive = value("inclusive").filter(Boolean.FALSE::equals).isPresent();
            return isExclusive ? new BigDecimal("0.01") : BigDecimal.ZERO;
        }

        int integer(String name, int absent) {
            return value(name).map(it -> (Integer) it).orElse(absent);
        }

        String text(String name) {
            return value(name).map(Object::toString).orElse("");
        }
    }
}
