package io.doudou.generator.model;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The condition of a constraint, normalized so that equivalent annotations are equal. */
public sealed interface Limit {

    /** The limits that must all hold for this one to hold. */
    default List<Limit> parts() {
        return this instanceof Composed composed && composed.kind() == Composed.Kind.ALL
                ? composed.limits().stream().flatMap(each -> each.parts().stream()).toList()
                : List.of(this);
    }

    /** {@code @Min}, {@code @DecimalMin}, {@code @Positive}, {@code @PositiveOrZero}. */
    record AtLeast(BigDecimal bound, boolean inclusive) implements Limit {}

    /** {@code @Max}, {@code @DecimalMax}, {@code @Negative}, {@code @NegativeOrZero}. */
    record AtMost(BigDecimal bound, boolean inclusive) implements Limit {}

    /**
     * {@code @Size} and {@code @NotEmpty}: characters, elements or entries.
     *
     * @param max {@link Integer#MAX_VALUE} when there is none
     */
    record Length(int min, int max) implements Limit {}

    /**
     * A string with at least one non-whitespace character.
     *
     * @param hasExactPattern whether documents mean Java's white space, and not their own
     */
    record NotBlank(boolean hasExactPattern) implements Limit {}

    /**
     * The whole text matches.
     *
     * @param flags names of the constants of {@code Pattern.Flag}
     */
    record Matches(String regexp, Set<String> flags) implements Limit {
        public Matches {
            flags = Set.copyOf(flags);
        }
    }

    record Email() implements Limit {}

    /** The maximum number of digits before and after the decimal point. */
    record Digits(int integer, int fraction) implements Limit {}

    /** {@code @MultipleOf}. */
    record MultipleOf(BigDecimal number) implements Limit {}

    /** No duplicate elements. */
    record Distinct() implements Limit {}

    /** A time before or after now. */
    record PastOrFuture(boolean past, boolean orPresent) implements Limit {}

    /** {@code @NotNull} on a record's method; elsewhere {@link TypeUse#nullable} decides. */
    record NotNullLimit() implements Limit {}

    /**
     * A custom constraint with its own validator.
     *
     * @param members the explicitly set annotation attributes, as source code by name
     * @param wrappers the number of a scalar's wrappers within which the validator takes it
     */
    record CustomLimit(
            JavaName annotation, Map<String, String> members, JavaName validator, int wrappers)
            implements Limit {}

    /** The verdict of a custom constraint on null. Every other value passes. */
    record IfNull(CustomLimit custom) implements Limit {}

    /** Several limits with one message. They are checked in order, until the result is known. */
    record Composed(Kind kind, List<Limit> limits) implements Limit {

        /** How many of the limits must hold. */
        public enum Kind {
            ALL,
            ANY,
            NONE
        }
    }

    /** {@code @Null}: no value passes. */
    record Absent() implements Limit {}

    /** Hibernate Validator's {@code @URL}. An empty text or the port -1 stands for any. */
    record Url(String protocol, String host, int port) implements Limit {}

    /** {@code @AssertTrue} and {@code @AssertFalse}. */
    record Exactly(boolean value) implements Limit {}
}
