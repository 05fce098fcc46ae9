package io.doudou.http;

import io.doudou.fault.Problem;
import io.doudou.time.WallClock;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Collects the violations that one call of a validator builds. It stands behind {@code
 * ConstraintValidatorContext}, Hibernate Validator's extension of it, and their builders. Templates
 * often contain the caller's text, so expressions in them are never evaluated.
 */
final class ValidatorContext implements InvocationHandler {

    /** A name in braces, with or without a dollar sign; or an escaped character. */
    private static final Pattern NAME = Pattern.compile("(\\$?)\\{([\\w.-]+)}|\\\\([{}$\\\\])");

    private final Map<String, Object> attributes;
    private final String defaultMessage;
    private final Map<String, String> placeholders = new HashMap<>();
    private final List<Problem> built = new ArrayList<>();
    private final List<String> path = new ArrayList<>();
    private boolean hasDefault = true;
    private String template = "";

    ValidatorContext(Map<String, Object> attributes, String defaultMessage) {
        this.attributes = attributes;
        this.defaultMessage = defaultMessage;
    }

    <T> T as(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
    }

    /** The problems of a value that is not valid; at least one. */
    List<Problem> problems() {
        var all = new ArrayList<>(built);
        if (hasDefault || all.isEmpty()) {
            template = text(attributes.get("message"));
            all.addFirst(new Problem("", placeholders.isEmpty() ? defaultMessage : message()));
        }
        return all;
    }

    @Override
    public @Nullable Object invoke(Object self, Method method, Object @Nullable [] given) {
        var arguments = given == null ? new Object[0] : given;
        return switch (method.getName()) {
            case "equals" -> self == arguments[0];
            case "hashCode" -> hashCode();
            case "toString" -> "the context of a validator";
            case "getClock" -> WallClock.current();
            case "getDefaultConstraintMessageTemplate" -> attributes.get("message");
            case "unwrap" -> as((Class<?>) arguments[0]);
            default -> {
                build(method.getName(), arguments);
                yield method.getReturnType().isInterface() ? as(method.getReturnType()) : null;
            }
        };
    }

    private void build(String step, Object[] arguments) {
        switch (step) {
            case "disableDefaultConstraintViolation" -> hasDefault = false;
            case "addMessageParameter" ->
                    placeholders.put("{" + arguments[0] + "}", text(arguments[1]));
            case "addExpressionVariable" ->
                    placeholders.put("${" + arguments[0] + "}", text(arguments[1]));
            case "buildConstraintViolationWithTemplate" -> {
                template = String.valueOf(arguments[0]);
                path.clear();
            }
            case "addPropertyNode", "addNode" ->
                    path.add(arguments[0] == null ? "" : "." + arguments[0]);
            case "addBeanNode", "addContainerElementNode" -> path.add("");
            // These say where the last node is in the one before it.
            case "atIndex" -> path.add(path.size() - 1, "[" + arguments[0] + "]");
            case "atKey" -> path.add(path.size() - 1, "." + arguments[0]);
            case "addConstraintViolation" ->
                    built.add(new Problem(String.join("", path), message()));
            default -> {}
        }
    }

    private String message() {
        return template.equals(attributes.get("message")) && placeholders.isEmpty()
                ? defaultMessage
                : NAME.matcher(template)
                        .replaceAll(name -> Matcher.quoteReplacement(replacement(name)));
    }

    private String replacement(MatchResult found) {
        var name = found.group(2);
        if (name == null) {
            return found.group(3);
        }
        if (attributes.containsKey(name)) {
            return placeholders.getOrDefault(
                    found.group(), found.group(1) + text(attributes.get(name)));
        }
        boolean isKey = template.equals("{" + name + "}");
        return placeholders.getOrDefault(found.group(), isKey ? key(name) : found.group());
    }

    /** A key of the bundle, in the form that {@link Translation} reads. */
    private String key(String name) {
        var key = new StringBuilder("{" + name);
        placeholders.forEach((member, value) -> key.append(member(member, value)));
        attributes.forEach((member, value) -> key.append(member(member, text(value))));
        return key + "|" + name + "}";
    }

    private static String member(String name, String value) {
        return ";" + (name + "=" + value).replaceAll("[{}|;]", "");
    }

    private static String text(@Nullable Object value) {
        return value instanceof Object[] array ? Arrays.toString(array) : String.valueOf(value);
    }
}
