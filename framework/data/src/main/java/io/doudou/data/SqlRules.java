package io.doudou.data;

import org.jooq.Field;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the {@linkplain Column#rules rules} of a column to SQL about the value {@code {0}}:
 * the bounds and digits of a number, and the length of a text.
 */
record SqlRules(RecordTable<?> table, Field<?> field, Column<?> column, Dialect dialect) {

    private static final Set<Class<?>> WHOLE =
            Set.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);
    private static final Pattern BOUND =
            Pattern.compile("must be (at least|more than|at most|less than) (-?\\d+(?:\\.\\d+)?)");
    private static final Pattern DIGITS =
            Pattern.compile(
                    "must have at most (\\d+) digits before and (\\d+) after the decimal point");
    private static final Pattern LENGTH =
            Pattern.compile("must have (at least |at most |)(\\d+)(?: to (\\d+))? characters");

    String name() {
        return table.unaliased().getName() + "." + column.name();
    }

    /** The value as the column stores it. SQLite itself would keep the error of a double. */
    String stored() {
        return type() == BigDecimal.class && column.scale().isPresent()
                ? rounded(column.scale().getAsInt())
                : "({0})";
    }

    /** Whether the type of the column refuses the values that break the rule. */
    boolean isEnforced(String rule) {
        var length = LENGTH.matcher(rule);
        return isText()
                && dialect != Dialect.SQLITE
                && length.matches()
                && length.group(1).equals("at most ")
                && !column.isLongerThan(Integer.parseInt(length.group(2)));
    }

    /** The condition under which the value breaks the rule; empty if SQL cannot tell. */
    Optional<String> violation(String rule) {
        if (isText()) {
            return match(LENGTH, rule.replace("not be empty", "have at least 1 characters"))
                    .map(this::ofLength);
        }
        if (!Number.class.isAssignableFrom(type()) || WrappedBinding.losesOrder(field)) {
            return Optional.empty();
        }
        return match(BOUND, rule)
                .flatMap(it -> storedBound(it.group(2)).map(bound -> ofBound(it.group(1), bound)))
                .or(() -> match(DIGITS, rule).flatMap(this::ofDigits));
    }

    private static Optional<Matcher> match(Pattern pattern, String rule) {
        return Optional.of(pattern.matcher(rule)).filter(Matcher::matches);
    }

    private String ofLength(Matcher rule) {
        var length = (dialect == Dialect.SQLITE ? "length" : "char_length") + "({0})";
        var first = rule.group(2);
        return switch (rule.group(1)) {
            case "at least " -> length + " < " + first;
            case "at most " -> length + " > " + first;
            default ->
                    "%s not between %s and %s"
                            .formatted(
                                    length, first, rule.group(3) == null ? first : rule.group(3));
        };
    }

    /** A converter may store another number, such as the cents. */
    private Optional<BigDecimal> storedBound(String number) {
        var recoded = WrappedBinding.ofRecoded(field);
        var bound = new BigDecimal(number);
        return recoded == null ? Optional.of(bound) : recoded.stored(bound);
    }

    private String ofBound(String relation, BigDecimal bound) {
        var floor = bound.setScale(0, RoundingMode.FLOOR);
        var ceiling = bound.setScale(0, RoundingMode.CEILING);
        // The database may round a fraction in either direction, to store a whole number.
        boolean isWhole = WHOLE.contains(type());
        return switch (relation) {
            case "at least" -> compared("<", isWhole ? ceiling : bound);
            case "at most" -> compared(">", isWhole ? floor : bound);
            case "more than" ->
                    isWhole ? compared("<", floor.add(BigDecimal.ONE)) : compared("<=", bound);
            default ->
                    isWhole
                            ? compared(">", ceiling.subtract(BigDecimal.ONE))
                            : compared(">=", bound);
        };
    }

    private String compared(String operator, BigDecimal bound) {
        return stored() + " " + operator + " " + bound.toPlainString();
    }

    private Optional<String> ofDigits(Matcher rule) {
        if (WrappedBinding.ofRecoded(field) != null) {
            return Optional.empty();
        }
        var limit = BigInteger.TEN.pow(Integer.parseInt(rule.group(1)));
        var tooLarge = "abs(%s) >= %s".formatted(stored(), limit);
        if (type() == BigDecimal.class) {
            return Optional.of(
                    "%1$s or %2$s <> round(%2$s, %3$s)"
                            .formatted(tooLarge, stored(), rule.group(2)));
        }
        return WHOLE.contains(type()) ? Optional.of(tooLarge) : Optional.empty();
    }

    private String rounded(int scale) {
        return (dialect == Dialect.POSTGRES ? "round(cast({0} as numeric), " : "round({0}, ")
                + scale
                + ")";
    }

    private boolean isText() {
        return column.type().plain().equals(ColumnTypes.STRING)
                && WrappedBinding.ofRecoded(field) == null;
    }

    private Class<?> type() {
        return column.type().plain().jooq().getType();
    }
}
