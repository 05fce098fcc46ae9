package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

/**
 * Everything that the spans of one operation have in common, such as all calls of one service to
 * one method.
 *
 * @param isOutside whether the target is at a fixed address
 * @param isShared whether it is in the table of sites; otherwise one span holds its memory
 * @param totals of calls only
 */
record Site(
        Key key,
        boolean isOutside,
        boolean isShared,
        Meter meter,
        CallTotals.@Nullable Counters totals) {

    /** The names of a site, as in {@link Span}. */
    record Key(Span.Kind kind, String service, String name, String target, String route) {}

    static Site of(Key key, boolean isOutside, Meter meter) {
        var totals = key.kind() == Span.Kind.CALL ? new CallTotals.Counters() : null;
        return new Site(key, isOutside, true, meter, totals);
    }
}
