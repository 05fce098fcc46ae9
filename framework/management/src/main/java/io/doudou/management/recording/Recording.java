package io.doudou.management.recording;

import io.doudou.http.Surface;
import java.util.List;

/** What one node has recorded and knows. Thread-safe; no method blocks. */
public final class Recording {

    private final Surface.Mounted application;

    private Recording(Surface.Mounted application) {
        this.application = application;
    }

    /** The recording of an application. */
    public static Recording of(Surface.Mounted application) {
        return new Recording(application);
    }

    /** Whether spans and traffic are recorded. If not, only services and load are known. */
    public boolean isOn() {
        return false;
    }

    /** The traces that this node has a part of. */
    public List<TraceSummary> search(TraceQuery query) {
        return List.of();
    }

    /**
     * This node's spans of a trace, by their start. They are kept longer from now on.
     *
     * @param id a trace id; or a request id, whose spans may be of several traces
     */
    public List<Span> trace(String id) {
        return List.of();
    }

    /** The edges that begin at this node's services, and those of their subscriptions. */
    public List<Edge> edges() {
        return List.of();
    }

    /** The services of this node. */
    public List<ServedService> services() {
        return application.services().stream()
                .map(routes -> new ServedService(routes.service(), List.of()))
                .toList();
    }

    /** The jobs of this node. */
    public List<JobState> jobs() {
        return List.of();
    }

    /** The load of this node. */
    public Load load() {
        var runtime = Runtime.getRuntime();
        var used = runtime.totalMemory() - runtime.freeMemory();
        return new Load(0, runtime.availableProcessors(), used, runtime.maxMemory(), 0, 0);
    }
}
