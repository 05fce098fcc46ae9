package io.doudou.app;

import io.doudou.api.Api;
import io.doudou.app.feature.Feature;
import io.doudou.app.feature.PortRole;
import io.doudou.app.feature.ServerPlan;
import io.doudou.broker.Broker;
import io.doudou.broker.Listeners;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.health.Check;
import io.doudou.health.Resource;
import io.doudou.health.warm.Training;
import io.doudou.http.Authenticator;
import io.doudou.http.CallFilter;
import io.doudou.http.Filter;
import io.doudou.http.HttpOptions;
import io.doudou.http.LoginScheme;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.http.Surface;
import io.doudou.http.Tracing;
import io.doudou.http.client.Client;
import io.doudou.http.client.Clients;
import io.doudou.http.client.RandomKeys;
import io.doudou.http.client.TypedClient;
import io.doudou.job.Job;
import io.doudou.job.lease.LeaseStore;
import io.doudou.option.LiveSettings;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.release.StricterRule;
import io.doudou.selector.Selection;
import io.doudou.system.ServiceIdentities;
import io.doudou.system.SystemOptions;
import io.doudou.time.Ticker;
import io.doudou.wiring.WiredLinks;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The entry point of a program that serves and calls services. It starts and stops the registry,
 * HTTP server and clients in the right order. Configure and run it on one thread; its clients are
 * thread-safe.
 *
 * <pre>{@code
 * void main(String[] args) {
 *     Application.from(args).serve(UserServiceRoutes.of(new UserServiceImpl())).run();
 * }
 * }</pre>
 */
@Api
public final class Application implements AutoCloseable, ServiceClients {

    private final Plugins plugins;
    private final Launch launch;
    private final Ticker ticker;
    // Thread-safe and quick to create: RandomGenerator.getDefault() first looks at all
    // implementations.
    private final RandomGenerator random = new Random();
    private final Connections connections;
    private final CallCredentials credentials;
    private final Observers observers;
    private final Lifecycle lifecycle;
    private final Host host;
    private final ProgramResources resources;
    private final RandomKeys randomKeys;
    private final ScheduledJobs jobs;
    private final AccessControl access;
    private final WarmUp warmUp;
    private final Server server;
    private final Readiness readiness;
    private final Registration registration;
    private final Subscriptions subscriptions;
    private final WiringCheck wiring;
    private final List<Routes> services = new ArrayList<>();
    private final List<Filter> filters = new ArrayList<>();
    private final List<Runnable> startActions = new ArrayList<>();

    // Written by the thread that sets up the application; read by calls, and by the one that stops
    // it.
    private volatile Settings settings;
    private volatile @Nullable ServerPlan started;
    private volatile @Nullable Neighbourhood neighbourhood;
    private boolean isBrokerRequested;

    private Application(
            Settings configured,
            Plugins plugins,
            Launch launch,
            @Nullable SharedMemory memory,
            Ticker ticker) {
        this.settings = ProjectDefaults.addTo(ServerAddress.applyTo(LiveWatch.addTo(configured)));
        this.plugins = plugins;
        var protocols = plugins.protocols(settings);
        this.launch = launch;
        this.ticker = ticker;
        this.observers = new Observers(plugins, settings, ticker);
        this.credentials = new CallCredentials(settings, Thread.currentThread());
        this.connections =
                memory == null
                        ? Connections.open(
                                settings, plugins, protocols, this::advertised, random, ticker)
                        : Connections.inMemory(
                                memory, settings, plugins, protocols, random, ticker);
        observers.tracing().ifPresent(connections.clients().filters()::trace);
        connections.clients().filters().limitCertificateTo(credentials::isOwnThread);
        credentials.ofCertificate().ifPresent(connections.clients().filters()::add);
        this.lifecycle = new Lifecycle(connections.registry());
        this.host = Host.current(launch);
        this.resources = new ProgramResources(connections);
        this.randomKeys =
                new RandomKeys(
                        settings,
                        () -> resources.all().onceStore().isPresent(),
                        System.getLogger(Application.class.getName()));
        var mark = LoginMark.of(launch, memory == null);
        this.access = new AccessControl(plugins.optionsFor(settings), credentials, launch, mark);
        this.warmUp = new WarmUp(launch, resources, connections, plugins.managementExtensions());
        this.server =
                new Server(
                        plan -> new ServerSetup(plan, connections, protocols, lifecycle::isReady),
                        credentials,
                        ticker);
        this.subscriptions =
                new Subscriptions(settings, connections, resources.all(), this::broker);
        this.wiring = new WiringCheck(this::wiredLinks, subscriptions, ticker);
        this.readiness = new Readiness(lifecycle, resources, subscriptions);
        this.registration = new Registration(server, connections, lifecycle, readiness, random);
        this.jobs = new ScheduledJobs(registration, random);
        var canary = new CanaryRole(registration, subscriptions, jobs);
        lifecycle.add(
                host,
                resources,
                new BackgroundThreads(() -> !jobs.isEmpty() || !subscriptions.isEmpty()),
                jobs,
                access,
                new ChosenEncodings(),
                new OnceMethods(resources.all()),
                new NewerCalls(),
                observers,
                new ManagementPages(plugins.managementExtensions(), this::view, memory == null),
                warmUp,
                host.beforePort(),
                server,
                canary.beforeRegistration(),
                registration,
                canary,
                subscriptions,
                wiring,
                new LiveWatch(plugins, launch));
    }

    private Optional<WiredLinks> wiredLinks() {
        var others = neighbourhood;
        if (others != null) {
            return others.wiredLinks();
        }
        return settings.get(SystemOptions.WIRING).isEmpty()
                ? Optional.empty()
                : Optional.of(WiredLinks.in(settings));
    }

    private Surface.Mounted view(ServerPlan plan) {
        return new ApplicationView(
                plan,
                plugins,
                lifecycle,
                connections,
                resources,
                registration,
                readiness,
                subscriptions,
                observers,
                launch,
                host);
    }

    /**
     * Creates an application from the command line, the environment and {@code .env} files, in that
     * order of precedence, and configures logging for the process. Invalid settings are reported on
     * standard error and end the process with status 1.
     */
    public static Application from(String... arguments) {
        return from(arguments, new Option<?>[0]);
    }

    /**
     * Like {@link #from(String...)}, with additional options of the program. They are listed by
     * {@code --help}, validated like built-in options, and read from {@link #settings}.
     *
     * @throws IllegalArgumentException when an option has the name of another one
     */
    public static Application from(String[] arguments, Option<?>... programOptions) {
        Launch.requireOneRelease();
        var plugins = Plugins.find(programOptions);
        var launch = Launch.of(arguments, plugins);
        try {
            var application = open(launch.settings(), plugins, launch, null, Ticker.system());
            application.host.watchMain(application);
            return application;
        } catch (IllegalArgumentException wrongSetting) {
            throw launch.failed(wrongSetting);
        }
    }

    /**
     * Creates an application with exactly these settings, typically for a test. Only those from
     * {@link Settings#ofProperties} yield to the settings of a {@code doudou run} that the program
     * is part of.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Application with(Settings settings) {
        return withExactly(settings.hasProperties() ? ContainerStart.settings(settings) : settings);
    }

    private static Application withExactly(Settings settings) {
        if (Host.hosted() != null) {
            // It would have none of the program's settings, and a port of its own.
            throw new IllegalStateException("in one process, use Application.from(args)");
        }
        var plugins = Plugins.find();
        if (settings.hasProperties()) {
            Launch.warnOfUnknownNames(settings, plugins);
        }
        return open(settings, plugins, Launch.silent(settings), null, Ticker.system());
    }

    /**
     * Creates an application for a test, by default on a free port of the loopback address.
     *
     * @param settings additional settings, often {@link Settings#none}
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Application onFreePort(Settings settings) {
        return withExactly(settings.with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0));
    }

    /**
     * Creates an application that opens no port and reaches other applications in this process
     * through {@code backbone}, for tests of several services.
     *
     * @param backbone shared by the applications; the test that creates it also closes it
     * @throws IllegalArgumentException if a setting is invalid
     * @deprecated use {@link TestSystem}
     */
    @Deprecated
    public static Application with(Settings settings, Backbone backbone) {
        return inMemory(settings, backbone.shared());
    }

    static Application inMemory(Settings settings, SharedMemory memory) {
        return open(settings, Plugins.find(), Launch.silent(settings), memory, Ticker.system());
    }

    static Application open(
            Settings settings,
            Plugins plugins,
            Launch launch,
            @Nullable SharedMemory memory,
            Ticker ticker) {
        var application = new Application(settings, plugins, launch, memory, ticker);
        try {
            plugins.extensions().forEach(extension -> extension.extend(application));
            return application;
        } catch (RuntimeException failure) {
            application.close();
            throw failure;
        }
    }

    /** The settings, which also hold the values of the program's own options. */
    public Settings settings() {
        return settings;
    }

    /**
     * Gives a {@linkplain Option#live live} option another value in this process, typically in a
     * test.
     *
     * @throws IllegalArgumentException if the option is not live, or the value is invalid
     */
    public <T> Application set(Option<T> option, T value) {
        LiveSettings.of(settings).set(settings, option, value, ticker.now());
        return this;
    }

    /** The time by which jobs and tasks become due. A {@link TestSystem} can advance it. */
    public InstantSource clock() {
        var others = neighbourhood;
        return (others == null ? ticker : others.clock())::now;
    }

    /** Adds the routes of a service. Call before {@link #start} or {@link #run}. */
    public Application serve(Routes routes) {
        checkNotStarted();
        services.add(routes);
        observers.noteService(routes);
        wiring.noteRoutes(routes, !settings.get(ApplicationOptions.SERVICE_NAME).isEmpty());
        return this;
    }

    /** Adds a filter around every route, after access control; the first added is the outermost. */
    public Application filter(Filter filter) {
        checkNotStarted();
        filters.add(filter);
        return this;
    }

    /**
     * Adds an {@link Authenticator}. Methods without an access annotation then require an
     * authenticated caller, unless {@code GDD_LOGIN_DEFAULT} says otherwise. Call before {@link
     * #start} or {@link #run}.
     */
    public Application authenticate(Authenticator authenticator) {
        checkNotStarted();
        addCredentialsFilter();
        access.add(authenticator);
        return this;
    }

    /**
     * Like {@link #authenticate(Authenticator)}, and publishes {@code scheme} in the OpenAPI
     * documents and in {@code WWW-Authenticate}.
     */
    public Application authenticate(LoginScheme scheme, Authenticator authenticator) {
        return authenticate(new DescribedLogin(scheme, authenticator));
    }

    /**
     * Sets the program's own credentials for calls to other services, in place of those that {@code
     * doudou-security} reads from the settings. Call before {@link #start} or {@link #run}.
     */
    public Application programCredentials(ProgramCredentials own) {
        checkNotStarted();
        addCredentialsFilter();
        credentials.use(own);
        return this;
    }

    /** Only when it is needed, because calls without any filter are cheaper. */
    private void addCredentialsFilter() {
        if (!credentials.setsHeaders()) {
            callFilter(credentials);
        }
    }

    /**
     * Adds a filter around each attempt of an outgoing call; the first added is the outermost.
     * Calls that stay in the process skip these filters.
     */
    public Application callFilter(CallFilter filter) {
        checkNotStarted();
        connections.clients().filters().add(filter);
        return this;
    }

    /**
     * Records traces with {@code recorder}, in place of any recorder from the class path. To be
     * called before {@link #broker} and before {@link #start} or {@link #run}.
     *
     * @throws IllegalStateException if one of these was called already
     */
    public Application tracing(Tracing recorder) {
        checkNotStarted();
        if (isBrokerRequested) {
            throw new IllegalStateException(
                    "call tracing() before broker(), or messages would not be traced");
        }
        observers.exportTo(recorder, connections.clients().filters(), resources.all());
        return this;
    }

    /**
     * Subscribes these listeners while the application runs. Subscriptions start after the services
     * are registered, and end before shutdown waits for the last requests.
     */
    public Application subscribe(Listeners listeners) {
        checkNotStarted();
        subscriptions.add(listeners);
        wiring.noteSubscriber();
        return this;
    }

    /** Subscribes one receiver, as {@link #subscribe(Listeners)}. */
    public Application subscribe(String topic, Receiver receiver, SubscriptionOptions options) {
        return subscribe(Listeners.none().on(topic, receiver).options(defaults -> options));
    }

    /**
     * Subscribes one receiver.
     *
     * @deprecated write {@link SubscriptionOptions} in place of {@code Terms}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // That annotation would be a new dependency.
    public Application subscribe(String topic, Receiver receiver, Terms terms) {
        return subscribe(topic, receiver, (SubscriptionOptions) terms);
    }

    /**
     * Adds a health check, before the start. With {@code doudou-management}, {@code /health} shows
     * its result, and {@code /health/ready} returns 503 and callers avoid this node while it fails,
     * unless it is optional.
     *
     * @throws IllegalArgumentException if a check of that name exists
     */
    public Application check(Check check) {
        checkNotStarted();
        resources.add(check);
        return this;
    }

    /**
     * Adds the metrics of a library to {@code /go-doudou/prometheus}; for Micrometer, {@code
     * app.metrics(registry::scrape)}. Call before {@link #start} or {@link #run}.
     *
     * @param scrape returns them in the text format 0.0.4 of Prometheus; is called for each scrape
     */
    public Application metrics(Supplier<String> scrape) {
        checkNotStarted();
        resources.addMetrics(scrape);
        return this;
    }

    /**
     * Adds a resource, such as a database. Its health checks and metrics are published, and it is
     * closed after the last request. Call before {@link #start} or {@link #run}.
     *
     * <pre>{@code
     * var database = app.use(Database.of(app.settings()));
     * }</pre>
     *
     * @return the resource
     * @throws IllegalArgumentException when a check has the name of another one
     */
    public <R extends Resource> R use(R resource) {
        checkNotStarted();
        resource.checks().forEach(this::check);
        adapt(resource);
        resource.useClock(clock());
        resources.all().add(resource);
        observers.tracing().flatMap(Tracing::resources).ifPresent(resource::recordSpans);
        return resource;
    }

    /**
     * Leases and the features of other modules have no method of their own: they arrive as
     * resources.
     */
    private void adapt(Resource resource) {
        if (resource instanceof LeaseStore store) {
            jobs.use(store);
        }
        if (resource instanceof ServiceIdentities identities) {
            addCredentialsFilter();
            access.use(identities);
        }
        if (resource instanceof Feature feature) {
            settings = feature.withDefaults(settings);
            lifecycle.addFirst(feature);
        }
    }

    /**
     * Adds a recurring job, which runs from the start of the application to its stop. Call before
     * {@link #start} or {@link #run}.
     *
     * @throws IllegalArgumentException when there is a job of that name
     */
    public Application job(Job job) {
        checkNotStarted();
        jobs.add(observers.recorded(job));
        return this;
    }

    /**
     * Adds an action that runs at the end of the startup, when the application serves requests. If
     * it throws, the application stops gracefully, and the startup fails. Call before {@link
     * #start} or {@link #run}.
     */
    public Application afterStart(Runnable action) {
        checkNotStarted();
        startActions.add(action);
        return this;
    }

    /**
     * Adds an action that runs first when the application stops, while requests are still served,
     * for example to remove the application from a load balancer. A failure is logged. Call before
     * {@link #start} or {@link #run}.
     */
    public Application beforeStop(Runnable action) {
        checkNotStarted();
        resources.beforeStop(action);
        return this;
    }

    /** Returns the broker selected by {@code GDD_BROKER}, for generated publishers. */
    public Broker broker() {
        isBrokerRequested = true;
        var broker = connections.lentBroker(wiring::notePublisher);
        return observers
                .tracing()
                .<Broker>map(tracing ->
                        new TracedBroker(
                                tracing,
                                observers.recorder(),
                                brokerName(),
                                broker,
                                wiring.ofEvents()))
                .orElse(broker);
    }

    private String brokerName() {
        return connections.isShared() ? Plugins.MEMORY : settings.get(ApplicationOptions.BROKER);
    }

    /**
     * Returns the client to pass to a generated client of the service {@code name}. Calls stay in
     * the process if this application serves the service and no address is set for it. For a
     * service under its usual name, {@code UserServiceClient.of(application)} is enough.
     */
    @Override
    public ServiceClient client(String name) {
        return client(name, () -> clientOf(name));
    }

    /**
     * Returns a client of the service {@code name} with custom rules for choosing a node. Calls go
     * to a node even when this application serves the service itself.
     */
    public ServiceClient client(String name, Selection selection) {
        var client = connections.clients().client(name, selection);
        return client(name, () -> client);
    }

    private ServiceClient client(String name, Supplier<Client> client) {
        credentials.noteClient(name);
        observers.noteClient(name);
        warmUp.noteClient();
        var others = neighbourhood;
        if (others != null) {
            others.noteClient(this);
        }
        // A third party has an address, and in a test a stand-in.
        if (Clients.fixedAddresses(name, settings).isEmpty()
                && (others == null || others.hasService(name))) {
            wiring.noteClient(name);
        }
        Function<String, Client> servers =
                it -> it.isEmpty() ? client.get() : clientOf(name + "-" + it);
        var since = DetachedCalls.ruleOfNewClient(server.hasStarted()).orElse(null);
        if (since == null) {
            return TypedClient.of(name, servers, settings, ticker);
        }
        return TypedClient.of(
                name,
                servers.andThen(it ->
                        server.client(name) == null ? it : DetachedCalls.inProcess(it, since)),
                settings,
                ticker,
                call -> randomKeys.check(call, since));
    }

    private Client clientOf(String name) {
        var local = server.client(name);
        if (local == null) {
            return clientElsewhere(name);
        }
        return (request, limit, shape) -> {
            var call = request.invocation();
            var isRemote = call.isPresent() && server.isServedElsewhere(name, call.get());
            var client =
                    isRemote ? connections.clients().client(name) : observers.recorded(name, local);
            return client.send(request, limit, shape);
        };
    }

    private Client clientElsewhere(String name) {
        var others = neighbourhood;
        if (others != null && Clients.fixedAddresses(name, settings).isEmpty()) {
            for (var each : others.applications()) {
                if (each.server.client(name) != null) {
                    var neighbour =
                            new NeighbourClient(
                                    name,
                                    each.clientOf(name),
                                    credentials,
                                    connections.clients().filters(),
                                    others.isAsProduction());
                    return StricterRule.ONE_WAY_TO_TEST.binds(settings)
                            ? neighbour.through(connections.clients(), each.registration.services())
                            : neighbour;
                }
            }
        }
        return connections.clients().client(name);
    }

    /** Makes it a part of a test, before it gets jobs or clients. */
    void join(Neighbourhood others) {
        neighbourhood = others;
        credentials.expectStandIns();
        jobs.follow(others.clock());
    }

    /** Returns a client whose callers count as having a token, as those of a test do. */
    ServiceClient clientOfTest(String name) {
        return TypedClient.of(
                name,
                part ->
                        (request, limit, shape) -> {
                            var target = clientOf(part.isEmpty() ? name : name + "-" + part);
                            return NeighbourClient.withTestToken(CallScope.current())
                                    .call(() -> target.send(request, limit, shape));
                        },
                settings,
                ticker);
    }

    /** The jobs for one node that the registry, and no lease, assigns. */
    List<String> electedJobs() {
        return jobs.elected();
    }

    /** See {@link Readiness#obstacle}. */
    Optional<String> whyNotReady() throws InterruptedException {
        return readiness.obstacle();
    }

    List<String> serviceNames() {
        return services.stream().map(Routes::service).toList();
    }

    /** Opens the port of an application in a test. */
    String addressOfTest() {
        var address = server.open().port() instanceof PortOnDemand port ? port.open() : address();
        Objects.requireNonNull(started).forwarding().ifPresent(PortRole::awaitRoutes);
        return address;
    }

    /** Changes the settings for the parts that have not read them yet. */
    void changeSettings(UnaryOperator<Settings> change) {
        settings = change.apply(settings);
    }

    /**
     * Binds the port and registers the services. Returns when the server accepts requests.
     *
     * @throws UncheckedIOException if the port cannot be bound
     */
    public Application start() {
        checkNotStarted();
        var plan = plan();
        started = plan;
        lifecycle.start(plan);
        host.started(this, () -> report(plan));
        runStartActions();
        return this;
    }

    /** A training run has no real database and no neighbours. */
    private void runStartActions() {
        try {
            for (var action : startActions) {
                if (!Training.isRunning()) {
                    Caller.PROGRAM.run(action);
                }
            }
        } catch (RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    private ServerPlan plan() {
        var network =
                new ServerPlan.Network(
                        connections.registry(),
                        connections.engine(),
                        connections.clients(),
                        ticker);
        return new ServerPlan(settings, network, services, filters);
    }

    private void report(ServerPlan plan) {
        if (!plan.staysInProcess()) {
            launch.started(
                    server.open().routes(),
                    plan.managementRoutes(),
                    settings.get(HttpOptions.ROUTE_ROOT_PATH),
                    address());
        }
        lifecycle.report(plan);
    }

    /**
     * Starts the application and blocks until SIGTERM or SIGINT has shut it down gracefully. When
     * the calling thread then ends, the process exits with status 0. A second signal ends the
     * process at once, and so does a shutdown that exceeds {@code GDD_STOP_DELAY} plus {@code
     * GDD_GRACE_TIMEOUT} by five seconds. A failed start prints the reason and exits with status 1.
     */
    public void run() {
        if (server.hasStarted()) {
            throw new IllegalStateException(
                    "the application has already been started: call only run(), and pass the code"
                            + " between to afterStart");
        }
        host.run(this, plan().stopLimit());
    }

    /**
     * Returns the listen address, with the bound port: {@code http://127.0.0.1:6060}.
     *
     * @throws IllegalStateException when the application was not started
     */
    public String address() {
        return server.open().port().address();
    }

    /** The advertised address of the server, without the root path. */
    private String advertised() {
        return AdvertisedAddress.address(settings, address(), connections.registry()::host);
    }

    /**
     * Shuts down gracefully: {@code /health/ready} reports that the application is not ready, the
     * registry removes this node, requests are accepted for {@code GDD_STOP_DELAY}, subscriptions
     * end, running requests may finish within {@code GDD_GRACE_TIMEOUT}, and everything is closed.
     * A second call does nothing.
     */
    @Override
    public synchronized void close() {
        if (!lifecycle.isStopping()) {
            lifecycle.stop(started == null ? plan() : started);
        }
    }

    /** Whether the application is neither started nor closed. */
    boolean isOpening() {
        return !server.hasStarted() && !lifecycle.isStopping();
    }

    private void checkNotStarted() {
        if (!isOpening()) {
            throw new IllegalStateException("the application has already been started");
        }
    }
}
