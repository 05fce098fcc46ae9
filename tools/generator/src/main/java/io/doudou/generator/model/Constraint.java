package io.doudou.generator.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A constraint from a validation annotation, standard or custom. Null passes all but {@link
 * Limit.NotNullLimit} and {@link Limit.IfNull}; whether a value may be null is otherwise decided by
 * {@link TypeUse#nullable}.
 *
 * @param message the message that follows the value's name, such as "must be at most 100"
 */
public record Constraint(Limit limit, String message) {

    /** Matches a resource bundle key with its annotation attributes and fallback message. */
    private static final Pattern KEY = Pattern.compile("\\{[^{}|]*\\|([^{}]*)}");

    /** The message to use when there is no resource bundle. */
    public String fallbackMessage() {
        return KEY.matcher(message).replaceAll(key -> Matcher.quoteReplacement(key.group(1)));
    }

    /**
     * Whether the message refers to a resource bundle key, or a validator may build one that does.
     */
    public boolean hasKey() {
        return limit instanceof Limit.CustomLimit || KEY.matcher(message).find();
    }
}
