package io.doudou.cli.project;

import java.util.List;

/**
 * An error that the user can fix: a sentence that says what to do, details such as {@code
 * file:line: message}, and the exit status.
 */
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The command failed. */
    public static final int FAILED = 1;

    /** The command line is invalid. */
    public static final int MISUSED = 2;

    /** A required tool, such as Maven, is not installed. */
    public static final int TOOL_MISSING = 3;

    private final String sentence;
    private final int status;
    private final transient List<String> details;

    public Failure(String sentence) {
        this(FAILED, sentence, List.of());
    }

    public Failure(String sentence, List<String> details) {
        this(FAILED, sentence, details);
    }

    public Failure(int status, String sentence, List<String> details) {
        super(sentence);
        this.sentence = sentence;
        this.status = status;
        this.details = List.copyOf(details);
    }

    public Failure(String sentence, Throwable cause) {
        super(sentence, cause);
        this.sentence = sentence;
        this.status = FAILED;
        this.details = List.of();
    }

    /** A failure for an invalid command line. */
    public static Failure misused(String sentence) {
        return new Failure(MISUSED, sentence, List.of());
    }

    public String sentence() {
        return sentence;
    }

    public int status() {
        return status;
    }

    public List<String> details() {
        return details;
    }
}
