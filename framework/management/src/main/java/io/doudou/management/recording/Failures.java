package io.doudou.management.recording;

import io.doudou.fault.Fault;
import io.doudou.fault.ServiceException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Describes exceptions without the values that requests and statements contain. Drivers, parsers
 * and validation quote those, so their messages are left out, also where another message repeats
 * them.
 */
final class Failures {

    static final int MESSAGE_CHARS_MAX = 500;
    static final int STACK_CHARS_MAX = 4000;

    private static final int CAUSES_MAX = 6;
    private static final int FRAMES_MAX = 24;
    private static final int CAUSE_FRAMES_MAX = 6;

    /** How much of a message is looked for in that of its wrapper. */
    private static final int QUOTE_CHARS = 16;

    private static final String WITHHELD = "(message not recorded)";

    /** The beginnings of the names of exceptions, or of their superclasses, that quote values. */
    private static final List<String> QUOTING =
            List.of(
                    "com.fasterxml.jackson.",
                    "com.google.gson.",
                    "com.google.protobuf.",
                    "io.doudou.codec.",
                    "io.doudou.data.",
                    "io.doudou.fault.Malformed",
                    "jakarta.persistence.",
                    "jakarta.validation.",
                    "java.lang.NumberFormatException",
                    "java.net.URISyntaxException",
                    "java.sql.",
                    "java.time.",
                    "org.hibernate.",
                    "org.jdbi.",
                    "org.jooq.",
                    "tools.jackson.");

    private Failures() {}

    /** Describes the failure of a span. The program's own exceptions have a stack trace. */
    static Span.Failure of(Throwable failure, boolean hasStack) {
        try {
            var chain = chain(failure);
            var messages = messages(chain);
            var stack =
                    hasStack && !(failure instanceof ServiceException)
                            ? stack(chain, messages)
                            : "";
            return new Span.Failure(type(failure), messages.getFirst(), stack);
        } catch (RuntimeException broken) {
            // A program's exception may override the methods that are called here.
            return new Span.Failure(type(failure), WITHHELD, "");
        }
    }

    /** Removes the messages of an exception from a text that may repeat them. */
    static String without(Throwable failure, String text) {
        var rest = text;
        for (var cause : chain(failure)) {
            var isHidden = isQuoting(cause) || cause instanceof Fault;
            rest = isHidden ? without(cause.getMessage(), rest) : rest;
        }
        return rest;
    }

    private static String without(@Nullable String message, String text) {
        if (message == null || message.isEmpty()) {
            return text;
        }
        int at = text.indexOf(message.substring(0, Math.min(message.length(), QUOTE_CHARS)));
        return at < 0 ? text : text.substring(0, at) + WITHHELD;
    }

    private static List<Throwable> chain(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }

    private static List<String> messages(List<Throwable> chain) {
        return chain.stream().map(each -> Texts.message(message(each), MESSAGE_CHARS_MAX)).toList();
    }

    private static String message(Throwable failure) {
        if (failure instanceof Fault fault) {
            var start = fault.status() + " " + fault.code();
            // The detail of a refusal may quote the request, and that of a call is a response body.
            var isOwn = fault.status() >= 500 && fault.service().isEmpty();
            return isOwn ? start + ": " + fault.detail() : start;
        }
        if (isQuoting(failure)) {
            return chain(failure).stream()
                    .filter(each -> hasType(each, List.of("java.sql.SQLException")))
                    .map(SqlReason::of)
                    .findFirst()
                    .orElse(WITHHELD);
        }
        return without(failure, Objects.requireNonNullElse(failure.getMessage(), ""));
    }

    private static boolean isQuoting(Throwable failure) {
        return hasType(failure, QUOTING) || isArgumentOfTheJdk(failure);
    }

    /** The JDK's parsers, such as {@code UUID.fromString}, have no exceptions of their own. */
    private static boolean isArgumentOfTheJdk(Throwable failure) {
        if (!(failure instanceof IllegalArgumentException)) {
            return false;
        }
        var frames = failure.getStackTrace();
        return frames.length > 0 && String.valueOf(frames[0].getModuleName()).startsWith("java.");
    }

    private static boolean hasType(Throwable failure, List<String> names) {
        return Stream.<Class<?>>iterate(failure.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> names.stream().anyMatch(type.getName()::startsWith));
    }

    private static String stack(List<Throwable> chain, List<String> messages) {
        var text = new StringBuilder();
        for (int i = 0; i < chain.size(); i++) {
            text.append(i == 0 ? "" : "Caused by: ").append(type(chain.get(i)));
            text.append(messages.get(i).isEmpty() ? "" : ": ").append(messages.get(i)).append('\n');
            var frames = chain.get(i).getStackTrace();
            int shown = Math.min(frames.length, chain.size() == 1 ? FRAMES_MAX : CAUSE_FRAMES_MAX);
            for (int frame = 0; frame < shown; frame++) {
                text.append("\tat ").append(frames[frame]).append('\n');
            }
            if (shown < frames.length) {
                text.append("\t... ").append(frames.length - shown).append(" more\n");
            }
        }
        return Texts.cut(text.toString(), STACK_CHARS_MAX);
    }

    private static String type(Throwable failure) {
        return Texts.name(failure.getClass().getName());
    }
}
