package io.doudou.app;

import io.doudou.api.Api;
import io.doudou.broker.Broker;
import io.doudou.broker.LentSettings;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.wiring.local.TemporaryDatabase;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Runs one service or several in a test. Each has its own application, and an empty database with
 * the migrations of the module that opens it. They have the logins, identities and queues of
 * production, and share a broker in memory and a clock that the test can {@linkplain #advance
 * advance}. The test's own caller needs no token.
 *
 * <pre>{@code
 * try (var shop = TestSystem.of(Catalog::open, Orders::open)) {
 *     var orders = OrderServiceClient.of(shop);
 * }
 * }</pre>
 *
 * <p>Set it up on one thread; its clients are thread-safe.
 */
@Api
public final class TestSystem implements AutoCloseable, ServiceClients {

    // Names, because the options belong to doudou-data, which a program need not have.
    private static final String DATABASE = "GDD_DB_URL";
    private static final String OWN_MIGRATIONS = "own migrations";

    private final Settings shared;
    private final LentSettings lent;
    private final TestWiring wiring;
    private final SharedMemory memory;
    private final List<Application> applications;
    private final List<Runnable> atClose = new ArrayList<>();
    private Supplier<String> databases = this::usualDatabase;

    private TestSystem(Settings shared) {
        this.shared = shared;
        this.wiring = new TestWiring(shared);
        this.lent = new LentSettings(wiring.complete(shared));
        this.applications = wiring.applications();
        this.memory = SharedMemory.create(wiring.clock());
    }

    /** Starts these services in order, with default settings; see {@link #start(Consumer)}. */
    @SafeVarargs
    public static TestSystem of(Consumer<Application>... services) {
        var system = with(Settings.none());
        for (var service : services) {
            system.start(service);
        }
        return system;
    }

    /**
     * Creates a system without services.
     *
     * @param settings apply to each service
     * @throws IllegalArgumentException if a setting is invalid, or names one database for all
     */
    public static TestSystem with(Settings settings) {
        if (settings.text(DATABASE).isPresent()) {
            throw new IllegalArgumentException(
                    "GDD_DB_URL would give all services one database: begin with Settings.none(),"
                            + " which does not read .env; for a server of your own, call"
                            + " databases(server::newDatabase)");
        }
        // The first application only has the test's own clients.
        return new TestSystem(settings).open(() -> settings, _ -> {});
    }

    /**
     * Replaces the temporary databases of the project's kind, for the services that start
     * afterwards.
     *
     * @param urls returns the JDBC URL of a new database for each service
     */
    public TestSystem databases(Supplier<String> urls) {
        databases = urls;
        return this;
    }

    /**
     * Starts a service. If that fails, the whole system is closed.
     *
     * @param wiring the method with which {@code main} sets up its application before it runs it
     */
    public TestSystem start(Consumer<Application> wiring) {
        return start(wiring, UnaryOperator.identity());
    }

    /** Like {@link #start(Consumer)}, with changed settings for this service. */
    public TestSystem start(Consumer<Application> wiring, UnaryOperator<Settings> change) {
        return open(() -> change.apply(withOwnDatabase()), wiring.andThen(Application::start));
    }

    private Settings withOwnDatabase() {
        return shared.with(Option.text(DATABASE, ""), databases.get())
                .with(Option.flag(OWN_MIGRATIONS, false), true);
    }

    private String usualDatabase() {
        var database = TemporaryDatabase.create(shared);
        atClose.add(database.drop());
        return database.url();
    }

    private TestSystem open(Supplier<Settings> settings, Consumer<Application> setup) {
        try {
            var application = Application.inMemory(wiring.complete(settings.get()), memory);
            applications.add(application);
            application.join(wiring);
            setup.accept(application);
            return this;
        } catch (RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    /** Returns the client of a service, which may start later. */
    @Override
    public ServiceClient client(String name) {
        var own = applications.getFirst();
        return wiring.isAsProduction() ? own.clientOfTest(name) : own.client(name);
    }

    /**
     * The address of a service for any HTTP client, such as {@code http://127.0.0.1:40123}.
     *
     * @param service the name in its {@code @Service}
     * @throws IllegalArgumentException if no such service has started
     */
    public String address(String service) {
        return applications.stream()
                .filter(it -> it.serviceNames().contains(service))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "no service named %s has started, only %s"
                                        .formatted(
                                                service,
                                                applications.stream()
                                                        .flatMap(it -> it.serviceNames().stream())
                                                        .distinct()
                                                        .toList())))
                .addressOfTest();
    }

    /**
     * The address of the service that has started last: the only one, or a gateway, which then
     * knows the routes of all others.
     *
     * @throws IllegalStateException if none has started
     */
    public String address() {
        return applications.getLast().addressOfTest();
    }

    /**
     * Sets the clock. After a service with jobs or an outbox has started, this is an {@link
     * #advance}.
     *
     * @throws IllegalArgumentException if it would then go back
     */
    public TestSystem setClock(Instant time) {
        if (!wiring.clock().trySet(time)) {
            var ahead = Duration.between(wiring.clock().now(), time);
            if (ahead.isNegative()) {
                throw new IllegalArgumentException(
                        "jobs and tasks cannot go back in time: call setClock before their service"
                                + " starts");
            }
            advance(ahead);
        }
        return this;
    }

    /** Stops the clock, so that only {@link #advance} and {@link #setClock} move it. */
    public TestSystem stopClock() {
        wiring.clock().stop();
        return this;
    }

    /**
     * Lets time pass for jobs, delayed tasks, retries and {@link Application#clock}, and waits for
     * the jobs and the outbox's receivers that become due. Calls do not time out by it, and tokens
     * do not expire.
     *
     * @throws IllegalStateException if such work runs for more than a minute
     */
    public void advance(Duration duration) {
        try {
            wiring.clock().advance(duration);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the clock advanced", stopped);
        }
    }

    /**
     * Gives a {@linkplain Option#live live} option another value in all services that have started.
     *
     * @throws IllegalArgumentException if the option is not live, or the value is invalid
     */
    public <T> void set(Option<T> option, T value) {
        applications.stream().skip(1).forEach(it -> it.set(option, value));
    }

    /** The broker of all services, for a test that publishes events. */
    public Broker broker() {
        return lent.lendTo(memory.broker());
    }

    /** Stops the services, the last one first. */
    @Override
    public void close() {
        wiring.clock().resume();
        applications.reversed().forEach(Application::close);
        lent.close();
        memory.close();
        atClose.forEach(Runnable::run);
        atClose.clear();
    }
}
