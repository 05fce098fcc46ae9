package io.doudou.time;

import io.doudou.api.Internal;
import io.doudou.work.Work;

import java.time.Clock;
import java.time.ZoneId;

/**
 * The clock of the current thread, for code that gets no clock in its constructor: the generated
 * checks of {@code @Past} and {@code @Future}. It is the machine's clock in its time zone, unless a
 * caller has bound another one, such as a test in a filter around the handlers.
 *
 * <pre>{@code
 * application.filter((request, next) -> WallClock.bound(noon, () -> next.handle(request)));
 * }</pre>
 */
@Internal
public final class WallClock {

    private static final Work.Key<Clock> CURRENT = new Work.Key<>();

    private WallClock() {}

    /** The clock of the current thread. */
    public static Clock current() {
        var bound = CURRENT.get();
        return bound != null ? bound : Clock.system(ZoneId.systemDefault());
    }

    /** Runs {@code work} with this clock. */
    public static <R, X extends Throwable> R bound(
            Clock clock, ScopedValue.CallableOp<? extends R, X> work) throws X {
        return CURRENT.<R, X>call(clock, work);
    }
}
