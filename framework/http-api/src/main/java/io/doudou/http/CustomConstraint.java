package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.fault.Problem;

import org.jspecify.annotations.Nullable;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Runs the validator of a user's constraint for generated code.
 *
 * @param <C> {@code ConstraintValidatorContext}, whose library this module does not depend on
 */
@Internal
public final class CustomConstraint<C> {

    private final Class<C> contextType;
    private final Map<String, Object> attributes;

    /** A constraint with an annotation from {@link Validators#annotation}. */
    public CustomConstraint(Class<C> contextType, Annotation annotation) {
        this.contextType = contextType;
        this.attributes = Validators.attributes(annotation);
    }

    /**
     * Finds the problems of a value: the annotation's message, and those that the validator builds.
     */
    public <T> Function<T, List<Problem>> problems(BiPredicate<T, C> validator, String message) {
        return value -> {
            var context = new ValidatorContext(attributes, message);
            return validator.test(value, context.as(contextType)) ? List.of() : context.problems();
        };
    }

    /** Whether the value is null or valid. */
    public <T> boolean holds(@Nullable T value, BiPredicate<T, C> validator) {
        return value == null || validator.test(value, context());
    }

    /** Whether there is a value, or the validator accepts null. */
    @SuppressWarnings("NullAway") // Jakarta Validation passes null to validators.
    public <T> boolean holdsIfNull(@Nullable T value, BiPredicate<T, C> validator) {
        try {
            return value != null || validator.test(null, context());
        } catch (NullPointerException unprepared) {
            // A validator that was written for Doudou need not expect null.
            return true;
        }
    }

    private C context() {
        return new ValidatorContext(attributes, "").as(contextType);
    }
}
