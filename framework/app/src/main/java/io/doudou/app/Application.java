package io.doudou.app;

import io.doudou.api.Api;
import io.doudou.app.gateway.GatewayHook;
import io.doudou.broker.Broker;
import io.doudou.broker.Listeners;
import io.doudou.broker.Receiver;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.call.Caller;
import io.doudou.fault.ServiceException;
import io.doudou.figure.Figure;
import io.doudou.health.Check;
import io.doudou.health.Resource;
import io.doudou.health.Surroundings;
import io.doudou.http.Access;
import io.doudou.http.AccessOptions;
import io.doudou.http.Authenticator;
import io.doudou.http.CallFilter;
import io.doudou.http.ClientOptions;
import io.doudou.http.Filter;
import io.doudou.http.HttpOptions;
import io.doudou.http.LogLevels;
import io.doudou.http.LoginScheme;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.http.Surface;
import io.doudou.http.Tracing;
import io.doudou.http.client.Client;
import io.doudou.http.client.Clients;
import io.doudou.http.client.TypedClient;
import io.doudou.http.dispatch.Admission;
import io.doudou.http.overload.LoadShedding;
import io.doudou.job.Job;
import io.doudou.job.lease.LeaseStore;
import io.doudou.jobs.Jobs;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.process.Resources;
import io.doudou.process.StopStep;
import io.doudou.process.StopTasks;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.selector.Selection;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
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

    private final ManagementExtensions managementExtensions;
    private final List<Option<?>> options;
    private final Protocols protocols;
    private final Launch launch;
    private final Ticker ticker;
    // Thread-safe and quick to create: RandomGenerator.getDefault() first looks at all
    // implementations.
    private final RandomGenerator random = new Random();
    private final Connections connections;
    private final CallCredentials credentials;
    private final Observers observers;
    private final Subscriptions subscriptions = new Subscriptions();
    private final List<Routes> services = new ArrayList<>();
    private final List<Filter> filters = new ArrayList<>();
    private final List<Authenticator> authenticators = new ArrayList<>();
    private final List<Check> checks = new ArrayList<>();
    private final StopTasks stopTasks = new StopTasks();
    private final Resources resources = new Resources();
    private final Jobs jobs = new Jobs(Ticker.system(), random);
    private final Optional<LivePort> live = LivePort.current();
    private final CountDownLatch stopped = new CountDownLatch(1);

    // Written by the thread that starts and stops the application; read by calls and pages.
    private volatile @Nullable RunningParts running;
    private volatile boolean ready;
    private volatile Admission admission = Admission.open();
    private volatile LoadShedding shedding = LoadShedding.NONE;
    private volatile Settings settings;
    private Optional<GatewayHook> gateway = Optional.empty();
    private boolean isBrokerRequested;
    private boolean closed;

    private Application(
            Settings configured,
            Plugins plugins,
            Launch launch,
            @Nullable Backbone backbone,
            Ticker ticker) {
        this.settings = ServerAddress.applyTo(configured);
        this.managementExtensions = plugins.managementExtensions();
        this.options = plugins.options();
        this.protocols = plugins.protocols(settings);
        this.launch = launch;
        this.ticker = ticker;
        this.observers = new Observers(plugins, settings, ticker);
        this.credentials = new CallCredentials(settings, Thread.currentThread());
        this.connections =
                backbone == null
                        ? Connections.open(
                                settings, plugins, protocols, this::advertised, random, ticker)
                        : Connections.onBackbone(
                                backbone, settings, plugins, protocols, random, ticker);
        observers.tracing().ifPresent(connections.clients().filters()::trace);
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
            if (application.live.isEmpty()) {
                FailedMain.watch(application::isOpening, application::closeWithLog);
            }
            return application;
        } catch (IllegalArgumentException wrongSetting) {
            throw launch.failed(wrongSetting);
        }
    }

    /**
     * Creates an application with exactly these settings, typically for a test.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Application with(Settings settings) {
        return open(settings, Plugins.find(), Launch.silent(settings), null, Ticker.system());
    }

    /**
     * Creates an application for a test, by default on a free port of the loopback address.
     *
     * @param settings additional settings, often {@link Settings#none}
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Application onFreePort(Settings settings) {
        return with(settings.with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0));
    }

    /**
     * Creates an application that opens no port and reaches other applications in this process
     * through {@code backbone}, for tests of several services.
     *
     * @param backbone shared by the applications; the test that creates it also closes it
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Application with(Settings settings, Backbone backbone) {
        return open(settings, Plugins.find(), Launch.silent(settings), backbone, Ticker.system());
    }

    static Application open(
            Settings settings,
            Plugins plugins,
            Launch launch,
            @Nullable Backbone backbone,
            Ticker ticker) {
        var application = new Application(settings, plugins, launch, backbone, ticker);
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

    /** Adds the routes of a service. Call before {@link #start} or {@link #run}. */
    public Application serve(Routes routes) {
        checkNotStarted();
        services.add(routes);
        observers.noteService(routes);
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
        credentials.enableForwarding();
        authenticators.add(authenticator);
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
        if (!credentials.isEnabled()) {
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
        observers.exportTo(recorder, connections.clients().filters(), resources);
        return this;
    }

    /**
     * Subscribes these listeners while the application runs. Subscriptions start after the services
     * are registered, and end before shutdown waits for the last requests.
     */
    public Application subscribe(Listeners listeners) {
        checkNotStarted();
        subscriptions.add(listeners);
        observers.noteListeners(listeners);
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
     * its result, and {@code /health/ready} returns 503 while it fails, unless it is optional.
     *
     * @throws IllegalArgumentException if a check of that name exists
     */
    public Application check(Check check) {
        checkNotStarted();
        if (checks.stream().map(Check::name).anyMatch(check.name()::equals)) {
            throw new IllegalArgumentException("two checks are named \"" + check.name() + "\"");
        }
        checks.add(check);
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
        if (resource instanceof LeaseStore leases) {
            jobs.use(leases);
        }
        if (resource instanceof GatewayHook hook) {
            gateway = Optional.of(hook);
            settings = hook.withDefaults(settings);
        }
        resources.add(resource);
        observers.tracing().flatMap(Tracing::resources).ifPresent(resource::recordSpans);
        return resource;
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
     * Adds an action that runs first when the application stops, while requests are still served,
     * for example to remove the application from a load balancer. A failure is logged. Call before
     * {@link #start} or {@link #run}.
     */
    public Application beforeStop(Runnable action) {
        checkNotStarted();
        stopTasks.add(() -> Caller.PROGRAM.run(action));
        return this;
    }

    /** Returns the broker selected by {@code GDD_BROKER}, for generated publishers. */
    public Broker broker() {
        isBrokerRequested = true;
        return observers
                .tracing()
                .<Broker>map(
                        recorder -> new TracedBroker(recorder, brokerName(), connections.broker()))
                .orElse(connections.broker());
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
        return new TypedClient(
                server -> server.isEmpty() ? client.get() : clientOf(name + "-" + server),
                settings.get(ClientOptions.TIMEOUT),
                settings.get(ClientOptions.GZIP),
                Clients.limits(settings).responseBytesMax(),
                ticker);
    }

    private Client clientOf(String name) {
        var parts = running;
        var local = parts == null ? null : parts.clients().get(name);
        return local == null ? connections.clients().client(name) : observers.recorded(name, local);
    }

    /**
     * Binds the port and registers the services. Returns when the server accepts requests.
     *
     * @throws UncheckedIOException if the port cannot be bound
     */
    public Application start() {
        checkNotStarted();
        jobs.check(!services.isEmpty());
        if (authenticators.isEmpty()) {
            LoginCheck.withoutLogin(settings, options, services);
        }
        if (credentials.isEnabled() && gateway.isEmpty()) {
            credentials.checkLists(services);
        }
        admission = Admission.of(authenticators, settings, ticker);
        var declared = List.copyOf(services);
        if (admission.isEnabled()) {
            var defaultAccess =
                    authenticators.isEmpty()
                            ? Access.ANYONE
                            : settings.get(AccessOptions.DEFAULT).access();
            services.replaceAll(routes -> routes.allowing(defaultAccess));
        }
        services.replaceAll(Routes::inChosenEncoding);
        observers.start(services, settings);
        var mount =
                managementExtensions.mount(new View(), live.isEmpty() && !connections.isShared());
        var served = Versions.merged(services);
        shedding = LoadShedding.of(settings, ticker, served);
        var setup =
                new ServerSetup(
                        settings,
                        connections,
                        live,
                        services,
                        declared,
                        mount,
                        filters,
                        admission,
                        served,
                        shedding,
                        credentials,
                        gateway.isEmpty() ? null : new GatewaySetup(gateway.get(), new View()),
                        ticker);
        var routes = setup.routes();
        var parts = setup.open(routes, protocols, observers, subscriptions, random, () -> ready);
        running = parts;
        // A new queue would miss the events of the first requests.
        ready = subscriptions.isEmpty();
        register(parts);
        subscriptions.begin(broker());
        ready = true;
        jobs.begin(connections.registry(), parts.announcement().services());
        if (live.isEmpty() || live.get().isFirst()) {
            launch.started(routes, settings.get(HttpOptions.ROUTE_ROOT_PATH), address());
            if (authenticators.isEmpty()) {
                launch.warnOfMissingLogin(routes);
            }
            if (!connections.isShared() && !Plugins.hasSharedRegistry(settings)) {
                jobs.warnOfLocalRegistry();
            }
        }
        live.ifPresent(port -> port.started(this));
        return this;
    }

    /** Registers the services, and starts to check that their address can be reached. */
    private void register(RunningParts parts) {
        parts.announcement().register();
        var isOverHttp = parts.arrivals().isEmpty() && !connections.isShared();
        if (isOverHttp && Plugins.hasSharedRegistry(settings) && !services.isEmpty()) {
            AddressCheck.begin(settings, ticker, parts.announcement().address(), () -> ready);
        }
    }

    /**
     * Starts the application and blocks until SIGTERM or SIGINT has shut it down gracefully. When
     * the calling thread then ends, the process exits with status 0. A second signal ends the
     * process at once, and so does a shutdown that exceeds {@code GDD_STOP_DELAY} plus {@code
     * GDD_GRACE_TIMEOUT} by five seconds. A failed start prints the reason and exits with status 1.
     */
    public void run() {
        if (live.isPresent()) {
            runReplaceable();
            return;
        }
        var signals =
                launch.handleSignals(stopDelay().plus(settings.get(HttpOptions.GRACE_TIMEOUT)));
        try {
            start();
        } catch (UncheckedIOException | ServiceException | IllegalArgumentException failure) {
            signals.stop(1);
            throw launch.failed(failure);
        } catch (RuntimeException | Error unexpected) {
            signals.stop(1);
            signals.endProcessAfter(Thread.currentThread());
            throw unexpected;
        }
        try {
            signals.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        try {
            close();
        } finally {
            launch.ended(signals);
        }
    }

    /** Runs until live reload replaces the code or the process ends. */
    private void runReplaceable() {
        start();
        try {
            stopped.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        close();
        launch.ended();
    }

    /**
     * Returns the listen address, with the bound port: {@code http://127.0.0.1:6060}.
     *
     * @throws IllegalStateException when the application was not started
     */
    public String address() {
        var parts = running;
        if (parts == null) {
            throw new IllegalStateException("the application was not started");
        }
        return parts.server().address();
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
        if (closed) {
            return;
        }
        closed = true;
        ready = false;
        stopTasks.run();
        jobs.retire();
        var grace = settings.get(HttpOptions.GRACE_TIMEOUT);
        var endNanos = ticker.nanos() + stopDelay().plus(grace).toNanos();
        var parts = running;
        if (parts != null) {
            parts.stop(stopDelay(), grace);
        }
        StopStep.run("jobs did not stop", () -> jobs.close(endNanos));
        resources.flush();
        connections.close();
        resources.close();
        stopped.countDown();
    }

    /** No delay for a program that serves nothing, or whose newer code takes over at once. */
    private Duration stopDelay() {
        return services.isEmpty() || live.isPresent()
                ? Duration.ZERO
                : settings.get(HttpOptions.STOP_DELAY);
    }

    private void closeWithLog() {
        close();
        launch.ended();
    }

    private boolean isOpening() {
        return running == null && !closed;
    }

    private void checkNotStarted() {
        if (!isOpening()) {
            throw new IllegalStateException("the application has already been started");
        }
    }

    /** The view of the application that management extensions get. */
    private final class View implements Surface.Mounted, NodeRecorder.Holder {

        @Override
        public Optional<NodeRecorder> recorder() {
            return observers.recorder();
        }

        @Override
        public Settings settings() {
            return settings;
        }

        @Override
        public List<Option<?>> options() {
            return options;
        }

        @Override
        public List<Routes> services() {
            return List.copyOf(services);
        }

        @Override
        public Roster roster() {
            return connections.registry().roster();
        }

        @Override
        public boolean ready() {
            return ready;
        }

        @Override
        public List<Check> checks() {
            return List.copyOf(checks);
        }

        @Override
        public List<Service> announced() {
            var parts = running;
            return parts == null ? List.of() : parts.announcement().services();
        }

        @Override
        public void look(Check check) throws Exception {
            var context = new Surroundings(check.limit(), connections.registry(), announced());
            Caller.PROGRAM.call(
                    () -> {
                        check.inspection().look(context);
                        return check;
                    });
        }

        @Override
        public List<Figure> figures() {
            var all = new ArrayList<>(resources.metrics());
            all.addAll(jobs.metrics());
            all.addAll(admission.metrics());
            all.addAll(shedding.metrics());
            all.addAll(subscriptions.metrics());
            return Figure.listOf(all);
        }

        @Override
        public List<Surface.Subscribed> subscriptions() {
            return subscriptions.open();
        }

        @Override
        public List<StoredQueue> storedQueues() {
            var all = new ArrayList<>(resources.storedQueues());
            all.addAll(connections.broker().abandonedQueues());
            return all;
        }

        @Override
        public List<WorkerStatus> workers() {
            var all = new ArrayList<>(connections.workers());
            all.addAll(resources.workers());
            all.addAll(jobs.workers());
            all.addAll(subscriptions.failing());
            return all;
        }

        @Override
        public List<LoginScheme> logins() {
            return DescribedLogin.schemes(authenticators);
        }

        @Override
        public Optional<LogLevels> logLevels() {
            return Optional.of(launch.logLevels());
        }

        @Override
        public boolean live() {
            return live.isPresent();
        }

        @Override
        public Optional<String> problem() {
            return live.flatMap(LivePort::problem);
        }
    }
}
