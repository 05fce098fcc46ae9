package io.doudou.data;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.option.Settings;

import java.util.function.LongSupplier;

/**
 * Keeps the callers of a service from asking for too many rows. A DAO cannot see who chose a size,
 * so by default it limits all sizes while it serves a request, and no others.
 *
 * @param isConfigured whether the program has set the limit, which then applies to every size
 */
record PageLimit(int rowsMax, boolean isConfigured) {

    static PageLimit of(Settings settings) {
        var option = DatabaseOptions.PAGE_SIZE_MAX;
        return new PageLimit(settings.get(option), settings.has(option));
    }

    /** Refuses a size that is known to come from a caller. */
    void checkRequested(int size) {
        if (size > rowsMax) {
            throw refusal(size, 0);
        }
    }

    /** Refuses a size that is below {@code min} or above the limit. */
    void check(int size, int min) {
        if (size < min || isAbove(size)) {
            throw refusal(size, min);
        }
    }

    /**
     * Allows any size by default, as long as few enough rows exist: handlers ask for one large page
     * to get all rows of a small table.
     *
     * @param total counts the rows on all pages
     */
    void check(Page page, LongSupplier total) {
        if (isAbove(page.size()) && (isConfigured || total.getAsLong() - page.offset() > rowsMax)) {
            throw refusal(page.size(), 0);
        }
    }

    private boolean isAbove(int size) {
        return size > rowsMax && (isConfigured || isRequest(CallScope.current()));
    }

    /** Jobs and receivers run as the program. So may a handler, but it keeps its deadline. */
    private static boolean isRequest(CallScope scope) {
        return scope.caller().equals(Caller.PROGRAM)
                ? scope.deadlineNanos().isPresent()
                : scope.hasCaller() || !scope.requestId().isEmpty();
    }

    private PageRefused refusal(int size, int min) {
        return new PageRefused(
                "a page has %s to %s rows, but %s were requested".formatted(min, rowsMax, size));
    }
}
