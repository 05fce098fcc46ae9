package io.doudou.generator.read;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Interpolates the message of a constraint. Attribute names in braces are replaced by their values.
 * Other names are keys of the resource bundle {@code ValidationMessages}: they are kept, together
 * with the attributes and a fallback message, as in {@code {book.title;max=9|must have at most 9
 * characters}}.
 */
final class ConstraintMessage {

    /** A name in braces, or an escaped character. */
    private static final Pattern NAME = Pattern.compile("\\{([^{}]+)}|\\\\([{}$\\\\])");

    private static final Pattern EXPRESSION = Pattern.compile("(?<!\\\\)\\$\\{([^{}]+)}");

    private ConstraintMessage() {}

    static boolean isDefault(ConstraintUse use) {
        var message = use.text("message");
        return message.isEmpty()
                || message.startsWith("{" + ConstraintUse.STANDARD)
                || message.startsWith("{" + ConstraintUse.HIBERNATE);
    }

    /**
     * Whether the message needs the expression language. A dollar sign before an attribute does
     * not.
     */
    static boolean hasExpression(ConstraintUse use) {
        return EXPRESSION
                .matcher(use.text("message"))
                .results()
                .anyMatch(each -> use.attribute(each.group(1)).isEmpty());
    }

    /**
     * The custom message, or the default one if none is set.
     *
     * @param defaultMessage the default message, which follows the name of the value
     */
    static String of(ConstraintUse use, String defaultMessage) {
        return isDefault(use) || hasExpression(use)
                ? defaultMessage
                : NAME.matcher(use.text("message"))
                        .replaceAll(name ->
                                Matcher.quoteReplacement(
                                        name.group(1) == null
                                                ? name.group(2)
                                                : value(use, name.group(1), defaultMessage)));
    }

    private static String value(ConstraintUse use, String name, String defaultMessage) {
        if (use.attribute(name).isPresent()) {
            return use.value(name) instanceof List ? "[" + use.text(name) + "]" : use.text(name);
        }
        var members = new StringBuilder();
        for (var each : use.members()) {
            var member = each.getSimpleName().toString();
            var text = use.text(member).replaceAll("[{}|;=]", "");
            if (!text.isEmpty() && !member.equals("message")) {
                members.append(';').append(member).append('=').append(text);
            }
        }
        return "{" + name + members + "|" + defaultMessage.replaceAll("[{}|]", "") + "}";
    }
}
