package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/**
 * Reports when {@code fetchInto} would put the absent side of a left join into its list, as a null.
 * For a single row, as in {@code row.into(type)}, a null is the answer. Only the call stack tells
 * the two apart. Not thread-safe.
 */
final class AbsentInLists {

    private final Statements statements;
    private final Class<?> type;
    private boolean isChecked;

    AbsentInLists(Statements statements, Class<?> type) {
        this.statements = statements;
        this.type = type;
    }

    @Nullable Object checked(@Nullable Object value) {
        if (value == null && !isChecked) {
            isChecked = true;
            if (StackWalker.getInstance().walk(AbsentInLists::isListing)) {
                statements.reportQuery(
                        "the list would hold a null for the absent %s of an outer join: use an inner join, or a record that has a column of the other side too"
                                .formatted(type.getSimpleName()));
            }
        }
        return value;
    }

    /** Looks no further than the first frame of the program, whose own mapper may expect nulls. */
    private static boolean isListing(Stream<StackWalker.StackFrame> frames) {
        return frames.dropWhile(frame -> isOf(frame, "io.doudou.data."))
                .takeWhile(frame -> isOf(frame, "org.jooq.") || isOf(frame, "java."))
                .anyMatch(frame ->
                        frame.getMethodName().equals("fetchInto")
                                || (frame.getMethodName().equals("into")
                                        && isOf(frame, "org.jooq.impl.ResultImpl")));
    }

    private static boolean isOf(StackWalker.StackFrame frame, String prefix) {
        return frame.getClassName().startsWith(prefix);
    }
}
