package io.doudou.cli.change;

import java.util.Locale;

/** The answer to "can I deploy?", from the best to the worst. */
public enum Verdict {
    SAFE(0),
    UNKNOWN(5),
    BREAKS(4);

    private final int status;

    Verdict(int status) {
        this.status = status;
    }

    /** The exit status; 1 to 3 are those of a command that has failed. */
    public int status() {
        return status;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
