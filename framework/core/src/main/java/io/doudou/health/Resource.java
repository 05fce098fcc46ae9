package io.doudou.health;

import io.doudou.api.Api;
import io.doudou.call.SpanRecorder;
import io.doudou.figure.Figure;
import io.doudou.figure.Metric;
import io.doudou.task.WorkerStatus;

import java.time.InstantSource;
import java.util.List;

/**
 * A closeable resource, such as a database. An application that {@code use}s it exposes its health
 * checks and metrics, and closes it after the last request.
 */
@Api
public interface Resource extends AutoCloseable {

    /** Its health checks; none by default. */
    default List<Check> checks() {
        return List.of();
    }

    /** Its current metrics; none by default. Must be fast, because each scrape calls it. */
    default List<Metric> metrics() {
        return List.copyOf(figures());
    }

    /**
     * Its current metrics, unless {@link #metrics} is overridden.
     *
     * @deprecated override and call {@link #metrics}
     */
    @Deprecated
    default List<Figure> figures() {
        return List.of();
    }

    /** The status of its background work; none by default. */
    default List<WorkerStatus> workers() {
        return List.of();
    }

    /**
     * Makes the resource record its work as spans. An application with tracing enabled calls this
     * from {@code use}. Does nothing by default.
     */
    default void recordSpans(SpanRecorder recorder) {}

    /**
     * Makes the resource take the time of day from this clock. An application calls this from
     * {@code use}, with its own. Does nothing by default.
     */
    default void useClock(InstantSource clock) {}

    /**
     * Sends buffered data. An application calls this after the last request, while its broker and
     * its clients still work. Does nothing by default.
     */
    default void flush() {}

    /** Releases everything. A second call does nothing. */
    @Override
    void close();
}
