package io.doudou.client;

import io.doudou.api.Api;
import io.doudou.call.DetachedTasks;
import io.doudou.call.once.OnceScope;
import io.doudou.http.CallFilter;
import io.doudou.http.ServiceClient;
import io.doudou.http.ServiceClients;
import io.doudou.http.client.Clients;
import io.doudou.http.client.RandomKeys;
import io.doudou.http.client.TypedClient;
import io.doudou.http.loop.Engine;
import io.doudou.option.MisspeltSettings;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.release.ProjectDefaults;
import io.doudou.release.StricterRule;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The clients of a program that only calls services, and so needs no {@code Application}.
 * Thread-safe; it has threads and connections, so create one and share it.
 *
 * <pre>{@code
 * try (var services = RemoteServices.at("http://localhost:6060")) {
 *     var user = UserServiceClient.of(services).getUser(7);
 * }
 * }</pre>
 */
@Api
public final class RemoteServices implements ServiceClients, AutoCloseable {

    private static final Logger LOG = System.getLogger(RemoteServices.class.getName());

    private final Settings settings;
    private final Ticker ticker = Ticker.system();
    private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
    private final RandomKeys randomKeys;
    private final Clients clients;

    private RemoteServices(Settings configured, Function<String, Optional<String>> addresses) {
        this.settings = ProjectDefaults.addTo(configured);
        this.randomKeys = new RandomKeys(settings, OnceScope::hasRun, LOG);
        try {
            var plugins = ClientPlugins.find(settings);
            MisspeltSettings.warnings(settings, plugins.options())
                    .forEach(warning -> LOG.log(Level.WARNING, warning));
            var registry = plugins.registry();
            closers.push(registry::close);
            var protocols = plugins.protocols();
            protocols.customTransport().ifPresent(transport -> closers.push(transport::close));
            var engine = Engine.start(settings, false);
            closers.push(engine::close);
            this.clients =
                    new Clients(
                            settings,
                            engine,
                            registry,
                            addresses,
                            protocols,
                            plugins.codecs(),
                            new Random(),
                            ticker);
            closers.push(clients::close);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /**
     * Calls every service at a base URL, with default settings.
     *
     * @param addresses several, separated by commas, are several nodes
     * @throws IllegalArgumentException when one is not a base URL
     */
    public static RemoteServices at(String addresses) {
        // Refuses a wrong address here, and not at the first call.
        Registry.fixed(Map.of("services", addresses)).close();
        return new RemoteServices(Settings.none(), _ -> Optional.of(addresses));
    }

    /** Like {@link #with}, with the settings of these flags, the environment and {@code .env}. */
    public static RemoteServices from(String... arguments) {
        return with(Settings.load(arguments, System.getenv(), Path.of("")));
    }

    /**
     * Finds services as an application does: at the address in a setting such as {@code USERSVC},
     * or else in the registry of {@code GDD_REGISTRY}.
     *
     * @throws IllegalArgumentException when a setting is invalid, or its plugin is missing
     */
    public static RemoteServices with(Settings settings) {
        return new RemoteServices(settings, service -> Clients.fixedAddresses(service, settings));
    }

    /** Adds a filter around each attempt of a call, such as one that adds credentials. */
    public RemoteServices filter(CallFilter filter) {
        clients.filters().add(filter);
        return this;
    }

    @Override
    public ServiceClient client(String name) {
        warnOfUnused(Registry.addressKey(name) + "_LOGIN");
        warnOfUnused("GDD_LOGIN_CLIENT_ID");
        var usual = clients.client(name);
        Consumer<String> beforeRandomKey =
                DetachedTasks.isInTest()
                        ? _ -> {}
                        : call -> randomKeys.check(call, StricterRule.CONTEXT_OF_TASKS);
        return TypedClient.of(
                name,
                server -> server.isEmpty() ? usual : clients.client(name + "-" + server),
                settings,
                ticker,
                beforeRandomKey);
    }

    private void warnOfUnused(String login) {
        if (settings.text(login).or(() -> settings.text(login + "_FILE")).isPresent()) {
            LOG.log(
                    Level.WARNING,
                    "{0} is not used without an Application; add credentials with"
                            + " RemoteServices.filter",
                    login);
        }
    }

    /** Closes the connections and leaves the registry. A second call does nothing. */
    @Override
    public void close() {
        var last = closers.poll();
        if (last != null) {
            try {
                last.run();
            } finally {
                close();
            }
        }
    }
}
