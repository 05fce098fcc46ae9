package io.doudou.cli.project;

import io.doudou.cli.shell.Terminal;

import java.util.List;
import java.util.function.Supplier;

/**
 * An error that the user can fix: a sentence that says what to do, details such as {@code
 * file:line: message}, and the exit status.
 */
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The command failed. */
    public static final int FAILED = 1;

    /** The command line is invalid. */
    public static final int USAGE_ERROR = 2;

    /** A required tool, such as Maven, is not installed. */
    public static final int TOOL_MISSING = 3;

    private final int status;
    private final transient List<String> details;

    public Failure(String message) {
        this(FAILED, message, List.of());
    }

    public Failure(String message, List<String> details) {
        this(FAILED, message, details);
    }

    public Failure(int status, String message, List<String> details) {
        super(message);
        this.status = status;
        this.details = List.copyOf(details);
    }

    public Failure(String message, Throwable cause) {
        super(message, cause);
        this.status = FAILED;
        this.details = List.of();
    }

    /** A failure for an invalid command line. */
    public static Failure usageError(String message) {
        return new Failure(USAGE_ERROR, message, List.of());
    }

    /** Reads settings, and turns their {@link IllegalArgumentException} into a failure. */
    public static <T> T ifInvalid(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException wrong) {
            throw new Failure(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    public String message() {
        return String.valueOf(getMessage());
    }

    public int status() {
        return status;
    }

    public List<String> details() {
        return details;
    }

    public void print(Terminal terminal) {
        terminal.failure(message());
        details.forEach(terminal::detail);
    }
}
