package io.doudou.data.outbox;

import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;

import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The column {@code failure}, which holds the reason of the last failure, or a note on the row's
 * state.
 */
final class FailureColumn {

    /**
     * On a new row with an owner, which also begins with one attempt. So the health check of an
     * earlier release shows this text for rows that it cannot take.
     */
    static final String OWNED = "format 2: needs Doudou 0.3.0, see docs/outbox.md";

    /** On a new row without an owner. Earlier releases leave the column empty. */
    static final String UNOWNED = "format 2";

    /** On a row that stays for {@link OrderGuard}. */
    static final String COPIED = "format 2: copied to its queues, see docs/outbox.md";

    /** The SQL condition for a row of the outbox whose last attempt has failed. */
    static final String FAILING = "([attempts] > 0 and [failure] not like 'format 2%')";

    /** Precedes the member that runs a delivery, at the end of the column. */
    static final String RUNNING = "(running in) ";

    static final int CHARS_MAX = 1000;

    private static final int MEMBER_CHARS_MAX = 200;

    private FailureColumn() {}

    /**
     * Runs a statement with this text, and with ASCII if the column's character set lacks a letter.
     */
    static <T> T store(String text, Function<String, T> statement) {
        // PostgreSQL cannot store U+0000.
        var clean = cut(text.replace('\0', ' '), CHARS_MAX);
        try {
            return statement.apply(clean);
        } catch (StatementRefused refused) {
            var escaped = cut(escaped(clean), CHARS_MAX);
            if (refused instanceof TransactionConflict || escaped.equals(clean)) {
                throw refused;
            }
            return statement.apply(escaped);
        }
    }

    private static String escaped(String text) {
        return text.chars()
                .mapToObj(
                        each -> each < 0x80 ? Character.toString(each) : "\\u%04x".formatted(each))
                .collect(Collectors.joining());
    }

    private static String cut(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max);
    }

    static String withMember(String column, String member) {
        var note = RUNNING + cut(member, MEMBER_CHARS_MAX);
        return cut(reason(column), CHARS_MAX - note.length()) + note;
    }

    static String reason(String column) {
        int note = column.lastIndexOf(RUNNING);
        return note < 0 ? column : column.substring(0, note);
    }

    /** The id of the member that may still run the delivery; empty if there is none. */
    static String member(String column) {
        int note = column.lastIndexOf(RUNNING);
        return note < 0 ? "" : column.substring(note + RUNNING.length());
    }
}
