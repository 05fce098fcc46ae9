package io.doudou.data.outbox;

import io.doudou.time.Ticker;

import java.time.Duration;

/**
 * Lets the events of a busy program share their statements. A step costs the database far more than
 * an event in it, so a step that has met several events, and has left none, is followed by a pause.
 * A single event and a backlog never wait.
 *
 * @param beginNanos by the system's clock, because that of a test may stand still
 */
record Pace(long beginNanos) {

    private static final Duration PAUSE_MAX = Duration.ofMillis(20);

    /** Short steps need little relief. */
    private static final int PAUSE_PER_STEP = 5;

    static Pace beginStep() {
        return new Pace(Ticker.system().nanos());
    }

    /** Ends a step that has left no event behind. */
    void rest(int events) {
        if (events < 2) {
            return;
        }
        var ticker = Ticker.system();
        long pause = Math.min(PAUSE_PER_STEP * (ticker.nanos() - beginNanos), PAUSE_MAX.toNanos());
        try {
            ticker.sleep(Duration.ofNanos(pause));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
