package io.doudou.management.recording;

import io.doudou.broker.Receiver;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.DatabaseSpans;
import io.doudou.call.RecordedStep;
import io.doudou.call.SpanRecorder;
import io.doudou.http.FieldList;
import io.doudou.http.NodeRecorder;
import io.doudou.http.RequestEnd;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.Tracing;
import io.doudou.job.Job;
import io.doudou.management.recording.Span.Kind;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.system.ServiceIdentities;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Turns the work of an application into spans and traffic, and passes it on to the tracing that
 * exports. Where that makes a span, the recorded one has the same ids. Thread-safe.
 */
public final class Recorder implements NodeRecorder {

    private static final int SQL_CHARS_MAX = 2003;

    /** The health and reflection services of gRPC. */
    private static final String PROBES = "grpc.";

    /** A shorter wait for a connection makes no span. */
    private static final long WAIT_NANOS_MIN = Duration.ofMillis(5).toNanos();

    private static final List<String> VERBS =
            List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    private final Ticker ticker;
    private final long originNanos;
    private final Sites sites;
    private final SpanIds spanIds;
    private final SpanStore store = new SpanStore();
    private final Declarations declarations = new Declarations();
    private final ProgramCode program = new ProgramCode();
    private final Failures failures = new Failures(program);
    private final NodeChanges changes = new NodeChanges();
    private final BackgroundLog background = new BackgroundLog(this);
    private final LongAdder inFlight = new LongAdder();
    private final List<RecordedJob> jobs = new CopyOnWriteArrayList<>();

    private volatile @Nullable Tracing exporter;
    private volatile @Nullable SpanRecorder statementExporter;
    private volatile ServedRoutes served = new ServedRoutes(List.of(), name -> name);

    /** Begins a recording. */
    public Recorder(Settings settings, Ticker ticker, RandomGenerator random) {
        program.addCaller();
        this.ticker = ticker;
        this.spanIds = new SpanIds(random);
        this.originNanos = ticker.nanos();
        this.sites =
                new Sites(
                        ticker.now(),
                        service ->
                                settings.text(Registry.addressKey(service))
                                        .filter(text -> !text.isBlank())
                                        .isPresent());
    }

    @Override
    public void exportTo(Tracing tracing) {
        exporter = tracing;
        statementExporter = tracing.resources().orElse(null);
    }

    @Override
    public void noteService(String name) {
        program.addCaller();
        declarations.addService(name);
    }

    @Override
    public void noteClient(String service) {
        declarations.addBeforeStart(Kind.CALL, service);
    }

    @Override
    public void notePublisher(String topic) {
        declarations.addBeforeStart(Kind.PUBLICATION, topic);
    }

    @Override
    public void noteReceiver(Receiver receiver) {
        // Its queue says whose it is.
    }

    @Override
    public void noteNodes(List<Service> before, List<Service> now, Registry registry) {
        changes.note(before, now, registry, micros(ticker.now()));
    }

    @Override
    public Optional<RecordedStep> background() {
        return Optional.of(background);
    }

    @Override
    public Job recorded(Job job) {
        var recorded = new RecordedJob(job, declarations.owner(), this);
        jobs.add(recorded);
        return new Job(job.name(), recorded, recorded, job.isOnOneNode(), job.clock());
    }

    @Override
    public void start(List<Routes> services, String name) {
        services.forEach(each -> program.add(each.contract().getName()));
        declarations.start(name);
        served = new ServedRoutes(services, declarations::registered);
    }

    @Override
    public Tracing requests(Route route) {
        if (ServedRoutes.isNone(route)) {
            // Asked for each such request. OPTIONS is the probe of a client, or a CORS preflight.
            return route.method().equals("OPTIONS")
                    ? this::exportOnly
                    : requests(sites.always(ServedRoutes.key(declarations.program(), route)));
        }
        var known = served.key(route);
        if (known.isEmpty() && route.name().startsWith(PROBES)) {
            return this::exportOnly;
        }
        if (known.isPresent()) {
            return requests(sites.always(known.get()));
        }
        var key = ServedRoutes.key(declarations.forwarder(), route);
        return route.method().equals("*") ? requestsByVerb(key) : requests(sites.of(key));
    }

    /** The route of a gateway's prefix takes every verb, and a client may invent some. */
    private Tracing requestsByVerb(Site.Key any) {
        var byVerb = new HashMap<String, Site.Key>();
        for (var verb : VERBS) {
            byVerb.put(
                    verb,
                    new Site.Key(
                            any.kind(),
                            any.service(),
                            any.name(),
                            "",
                            verb + any.route().substring(1)));
        }
        return work ->
                work instanceof Served asked
                        ? beginRequest(
                                sites.of(byVerb.getOrDefault(asked.request().method(), any)), asked)
                        : begin(work);
    }

    private Tracing requests(Site site) {
        return work -> work instanceof Served request ? beginRequest(site, request) : begin(work);
    }

    @Override
    public Tracing deliveries(String topic, Optional<String> queue, Receiver receiver) {
        var owner = declarations.ownerOf(queue);
        declarations.add(Kind.DELIVERY, owner, topic);
        return work ->
                work instanceof Delivered delivery
                        ? beginDelivery(owner.service(), delivery)
                        : begin(work);
    }

    @Override
    public Optional<SpanRecorder> resources() {
        return Optional.of(new Statements(""));
    }

    @Override
    public Tracing.Span begin(Work work) {
        return switch (work) {
            case Served request -> requests(request.route()).begin(work);
            case Asked call -> beginCall(call);
            case Published publication -> beginPublication(publication);
            case Delivered delivery -> beginDelivery(declarations.program(), delivery);
        };
    }

    private LiveSpan beginRequest(Site site, Served work) {
        inFlight.increment();
        var scope = CallScope.current();
        var parent = current(scope);
        var header =
                parent != null
                        ? null
                        : TraceHeader.parse(
                                FieldList.of(work.request().headers()).get(RecordedStep.HEADER));
        if (header != null && !header.rest().isEmpty()) {
            KeepRequests.parse(header.rest()).forEach(store::keep);
        }
        var exported = export(work);
        var span = span(site, scope, parent, header, exported);
        span.isOfProgram =
                FieldList.of(work.request().headers()).get(ServiceIdentities.HEADER) != null;
        if (parent == null) {
            span.request = RequestEnd.of(work.request());
            span.needsScope = exported != null || !span.adopt(scope);
        }
        return span;
    }

    private LiveSpan beginCall(Asked work) {
        var attempt = work.attempt();
        var scope = CallScope.current();
        var parent = current(scope);
        var site =
                sites.ofCall(
                        service(parent),
                        attempt.method(),
                        attempt.service(),
                        attempt.node().address());
        var exported = export(work);
        var span = span(site, scope, parent, null, exported);
        // A call to a node names its span in a header.
        span.needsScope = exported != null;
        span.node = attempt.node().address();
        span.attempt = attempt.number();
        span.isOfProgram = scope.caller().equals(Caller.PROGRAM);
        attempt.header(RecordedStep.HEADER, span.header(store.takeKeepRequests(span.node)));
        return span;
    }

    @Override
    public Tracing.Span beginInProcess(String service, String method) {
        var scope = CallScope.current();
        var parent = current(scope);
        var site = sites.of(Kind.CALL, service(parent), method, served.registered(service));
        return span(site, scope, parent, null, null);
    }

    /** An outbox publishes later, in the scope of the stored message, which names its service. */
    private LiveSpan beginPublication(Published work) {
        var scope = CallScope.current();
        var parent = current(scope);
        var header = received(scope);
        var service =
                header == null || header.service().isEmpty() ? service(parent) : header.service();
        var site = sites.of(Kind.PUBLICATION, service, work.topic(), work.topic());
        return span(site, scope, parent, header, export(work));
    }

    private LiveSpan beginDelivery(String service, Delivered work) {
        var scope = CallScope.current();
        var topic = work.delivery().topic();
        var site = sites.of(Kind.DELIVERY, service, topic, topic);
        var span = span(site, scope, null, received(scope), export(work));
        span.detail = Texts.name(work.queue().orElse(""));
        span.attempt = work.delivery().attempt();
        return span;
    }

    LiveSpan beginJob(String service, String name) {
        return span(sites.of(Kind.JOB, service, name, ""), CallScope.current(), null, null, null);
    }

    /**
     * The span that this thread works for; null if there is none, or it is another application's.
     */
    private @Nullable LiveSpan current(CallScope scope) {
        return RecordedStep.of(scope) instanceof LiveSpan span && span.recorder == this
                ? span
                : null;
    }

    private static @Nullable TraceHeader received(CallScope scope) {
        return RecordedStep.of(scope) instanceof RecordedStep.Received step
                ? TraceHeader.parse(step.header())
                : null;
    }

    private String service(@Nullable LiveSpan parent) {
        return parent == null ? declarations.program() : parent.site.key().service();
    }

    private Tracing.@Nullable Span export(Work work) {
        var tracing = exporter;
        return tracing == null ? null : tracing.begin(work);
    }

    private Tracing.Span exportOnly(Work work) {
        return Objects.requireNonNullElse(export(work), new ExportedSpan(null));
    }

    /**
     * Begins a span. It continues the trace of its parent here, else of the step that the header
     * names, else of {@code traceparent}.
     */
    private LiveSpan span(
            Site site,
            CallScope scope,
            @Nullable LiveSpan parent,
            @Nullable TraceHeader header,
            Tracing.@Nullable Span exported) {
        var ids = exported == null ? null : exportedIds(exported, scope);
        long id = ids == null ? spanIds.next() : ids.spanId();
        LiveSpan span;
        if (parent == null) {
            var caller = header != null ? header : TraceHeader.ofTraceParent(scope.traceParent());
            var trace = caller != null ? caller : ids;
            var part =
                    trace == null
                            ? spanIds.newTrace(id, scope.requestId())
                            : new TracePart(trace.traceHigh(), trace.traceLow(), scope.requestId());
            span =
                    new LiveSpan(
                            this,
                            part,
                            site,
                            id,
                            caller == null ? 0 : caller.spanId(),
                            null,
                            exported);
        } else if (parent.part.isEnded()) {
            var part =
                    new TracePart(parent.part.traceHigh, parent.part.traceLow, scope.requestId());
            span = new LiveSpan(this, part, site, id, parent.id, null, exported);
        } else {
            span = new LiveSpan(this, parent.part, site, id, parent.id, parent, exported);
        }
        if (ids != null && ids.traceLow() != span.part.traceLow) {
            span.exportedTraceId = TraceHeader.traceId(ids.traceHigh(), ids.traceLow());
        }
        return span;
    }

    /** Null if the exporter has made no span, as OpenTelemetry without an SDK. */
    private static @Nullable TraceHeader exportedIds(Tracing.Span exported, CallScope scope) {
        Optional<String> own = exported.call(() -> CallScope.current().traceParent());
        return own.equals(scope.traceParent()) ? null : TraceHeader.ofTraceParent(own);
    }

    void count(LiveSpan span, long nowNanos) {
        var site = span.site;
        if (!span.isWait || span.isFailed()) {
            site.meter().count(nowNanos, span.latencyNanos(), span.isFailed());
        }
        if (site.key().kind() == Kind.REQUEST) {
            inFlight.decrement();
        }
        var totals = site.totals();
        if (totals != null) {
            // A response that broke off is no success.
            totals.count(
                    span.isFailed() && span.status() < 400 ? 0 : span.status(),
                    span.latencyNanos());
        }
    }

    /** The time since the recording began. */
    long nanos() {
        return ticker.nanos() - originNanos;
    }

    /** When the recording began by today's clock, which may have been set since. */
    long originMicros() {
        return micros(ticker.now()) - nanos() / 1000;
    }

    static long micros(Instant time) {
        return TimeUnit.MICROSECONDS.convert(Duration.between(Instant.EPOCH, time));
    }

    SpanStore store() {
        return store;
    }

    ProgramCode program() {
        return program;
    }

    Failures failures() {
        return failures;
    }

    NodeChanges changes() {
        return changes;
    }

    BackgroundLog backgroundLog() {
        return background;
    }

    Sites sites() {
        return sites;
    }

    Declarations declarations() {
        return declarations;
    }

    ServedRoutes served() {
        return served;
    }

    List<RecordedJob> jobs() {
        return jobs;
    }

    long inFlight() {
        return inFlight.sum();
    }

    /** Records the statements of one resource, but not its background work, such as polling. */
    private final class Statements implements DatabaseSpans {

        private final String database;

        Statements(String database) {
            this.database = database;
        }

        @Override
        public SpanRecorder of(String name) {
            declarations.add(Kind.STATEMENT, declarations.owner(), name);
            return new Statements(Texts.name(name));
        }

        @Override
        public <C> C connect(Supplier<C> pool) {
            long start = nanos();
            try {
                var connection = pool.get();
                if (nanos() - start >= WAIT_NANOS_MIN) {
                    recordWait(start, null);
                }
                return connection;
            } catch (RuntimeException failure) {
                recordWait(start, failure);
                throw failure;
            }
        }

        private void recordWait(long startNanos, @Nullable Throwable failure) {
            var scope = CallScope.current();
            var parent = current(scope);
            if (parent == null) {
                return;
            }
            var site =
                    sites.of(Kind.STATEMENT, service(parent), "waiting for a connection", database);
            try (var span = span(site, scope, parent, null, null)) {
                span.startNanos = startNanos;
                span.isWait = true;
                if (failure != null) {
                    span.failed(failure);
                }
            }
        }

        @Override
        public SpanRecorder.Span begin(String name, Map<String, String> attributes) {
            var statements = statementExporter;
            var exported = statements == null ? null : statements.begin(name, attributes);
            var scope = CallScope.current();
            var parent = current(scope);
            if (parent == null) {
                return new ExportedSpan(exported);
            }
            var target =
                    database.isEmpty()
                            ? attributes.getOrDefault("db.system.name", "resource")
                            : database;
            var site = sites.of(Kind.STATEMENT, service(parent), name, target);
            var span = span(site, scope, parent, null, ExportedSpan.of(exported));
            span.detail = Texts.cut(attributes.getOrDefault("db.query.text", ""), SQL_CHARS_MAX);
            return span;
        }
    }
}
