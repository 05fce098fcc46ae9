package io.doudou.management.recording;

import io.doudou.http.Surface;
import io.doudou.time.Ticker;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What one node has recorded and knows. Thread-safe; no method blocks. */
public final class Recording {

    /** A request id that a client repeats would otherwise find all spans of the node. */
    private static final int SPANS_MAX = 2000;

    private final Surface.Mounted application;
    private final Optional<Recorder> recorder;
    private final ProcessLoad load = new ProcessLoad(Ticker.system());

    private Recording(Surface.Mounted application, Optional<Recorder> recorder) {
        this.application = application;
        this.recorder = recorder;
    }

    /** The recording of an application. */
    public static Recording of(Surface.Mounted application) {
        return new Recording(application, application.recording().map(Recorder.class::cast));
    }

    /** Whether spans and traffic are recorded. If not, only services and load are known. */
    public boolean isOn() {
        return recorder.isPresent();
    }

    /** The traces that this node has a part of. */
    public List<TraceSummary> search(TraceQuery query) {
        return recorder.map(on -> new TraceSearch(query, on.originMicros()).in(on.store().all()))
                .orElse(List.of());
    }

    /**
     * This node's spans of a trace, by their start. They are kept longer from now on.
     *
     * @param id a trace id; or a request id, whose spans may be of several traces
     */
    public List<Span> trace(String id) {
        return recorder.map(on -> trace(on, id)).orElse(List.of());
    }

    private static List<Span> trace(Recorder on, String id) {
        var latestFirst =
                on.store().all().stream()
                        .filter(part -> TraceSearch.hasId(part, id))
                        .sorted(Comparator.comparingLong(part -> -part.first().startNanos))
                        .toList();
        var spans = new ArrayList<LiveSpan>();
        for (var part : latestFirst) {
            if (spans.size() < SPANS_MAX) {
                on.store().keepViewed(part);
                spans.addAll(part.spans());
            }
        }
        long origin = on.originMicros();
        return spans.stream()
                .sorted(Comparator.comparingLong(span -> span.startNanos))
                .map(span -> span.read(origin))
                .toList();
    }

    /** The kinds of failures that a search finds, with their counts. */
    public List<FailureGroup> failures(TraceQuery query) {
        return recorder.map(on ->
                        new TraceSearch(query, on.originMicros()).groups(on.store(), on.nanos()))
                .orElse(List.of());
    }

    /**
     * The requests of a service, or the calls to it, by the first second of each step of {@link
     * History}.
     */
    public Map<Long, Traffic> history(Span.Kind kind, String service) {
        return recorder.<Map<Long, Traffic>>map(on -> on.sites().history(kind, service, on.nanos()))
                .orElse(Map.of());
    }

    /** The nodes of a service that have come or gone since this one first called it. */
    public List<NodeChange> changes(String service) {
        return recorder.map(on -> on.changes().of(service)).orElse(List.of());
    }

    /** When the application was created, since 1970; 0 if nothing is recorded. */
    public long startMicros() {
        return recorder.map(Recorder::originMicros).orElse(0L);
    }

    /** The edges that begin at this node's services, and those of their subscriptions. */
    public List<Edge> edges() {
        return recorder.map(Edges::of).orElse(List.of());
    }

    /** The services of this node. */
    public List<ServedService> services() {
        var served = recorder.map(Recorder::served).orElseGet(this::unrecordedRoutes);
        var methods = new LinkedHashMap<String, Map<Site.Key, Traffic>>();
        served.byService()
                .forEach((service, keys) -> {
                    var own = methods.computeIfAbsent(service, _ -> new LinkedHashMap<>());
                    keys.forEach(key -> own.put(key, Traffic.NONE));
                });
        recorder.ifPresent(on -> addTraffic(on, methods));
        return methods.entrySet().stream()
                .map(each -> service(each.getKey(), each.getValue()))
                .toList();
    }

    private ServedRoutes unrecordedRoutes() {
        var services = application.services();
        var announced = application.announced();
        // GDD_SERVICE_NAME renames a single service.
        var isSingle = services.size() == 1 && announced.size() == 1;
        return new ServedRoutes(services, own -> isSingle ? announced.getFirst().name() : own);
    }

    /** The program as a whole is a service if it has no other, or has work that none owns. */
    private void addTraffic(Recorder on, Map<String, Map<Site.Key, Traffic>> methods) {
        long now = on.nanos();
        for (var site : on.sites().all()) {
            // Requests without a route are those of no method.
            var key = site.key();
            var own = methods.get(key.service());
            if (key.kind() == Span.Kind.REQUEST
                    && own != null
                    && (own.containsKey(key) || !key.route().isEmpty())) {
                own.put(key, site.meter().traffic(now));
            }
        }
        var program = on.declarations().program();
        if (methods.isEmpty() || (!methods.containsKey(program) && hasWork(program))) {
            methods.put(program, Map.of());
        }
    }

    private boolean hasWork(String service) {
        return jobs().stream().anyMatch(job -> job.service().equals(service))
                || edges().stream()
                        .anyMatch(edge ->
                                service.equals(
                                        edge.kind() == Edge.Kind.DELIVERY
                                                ? edge.to()
                                                : edge.from()));
    }

    private static ServedService service(String name, Map<Site.Key, Traffic> methods) {
        var list = new ArrayList<ServedService.Method>();
        methods.forEach((key, traffic) ->
                list.add(new ServedService.Method(key.name(), key.route(), traffic)));
        return new ServedService(name, List.copyOf(list));
    }

    /** The latest warnings outside of requests, deliveries and jobs. */
    public List<Span.Log> warnings() {
        return recorder.map(on -> on.backgroundLog().read()).orElse(List.of());
    }

    /** The jobs of this node. */
    public List<JobState> jobs() {
        return recorder.stream()
                .flatMap(on -> on.jobs().stream().map(job -> job.state(on.originMicros())))
                .toList();
    }

    /** The calls to other services since the start, sorted by their names. */
    public List<CallTotals> calls() {
        return recorder.stream()
                .flatMap(on -> on.sites().all().stream())
                .flatMap(site ->
                        Stream.ofNullable(site.totals()).map(each -> each.totals(site.key())))
                .sorted(
                        Comparator.comparing(CallTotals::service)
                                .thenComparing(CallTotals::target)
                                .thenComparing(CallTotals::method))
                .toList();
    }

    /** The load of this node. */
    public Load load() {
        return load.measure(recorder.map(Recorder::inFlight).orElse(0L));
    }
}
