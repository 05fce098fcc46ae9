package io.doudou.gateway.routing;

import io.doudou.fault.ServiceException;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Knows the nodes of services: a watch for each service, and a poll for new names, which registries
 * cannot watch. While the registry fails, the last nodes stay. Thread-safe.
 */
final class RegistryFollower {

    static final Duration POLL = Duration.ofMillis(500);

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());

    private static final int SERVICES_MAX = 5_000;

    /** How often the first lookup of a service fails before the gateway stops waiting for it. */
    private static final int FAILURES_MAX = 3;

    private final Registry registry;
    private final Workers workers;
    private final Ticker ticker;
    private final Runnable changed;
    private final Map<String, Followed> followed = new ConcurrentHashMap<>();
    private final Worker listing;
    private volatile boolean isListed;
    private boolean isFailing;

    /**
     * @param changed called after the nodes of a service have changed
     */
    RegistryFollower(Registry registry, Workers workers, Ticker ticker, Runnable changed) {
        this.registry = registry;
        this.workers = workers;
        this.ticker = ticker;
        this.changed = changed;
        this.listing = workers.create("gateway-services", this::poll);
    }

    /**
     * Begins to follow services.
     *
     * @param named those to follow for good, each with the registry that has its nodes
     * @param andListed whether to follow all that the registry lists, too
     */
    void start(Map<String, Registry> named, boolean andListed) {
        named.forEach((name, source) -> follow(new Followed(name, source, true)));
        if (andListed) {
            listing.start();
        } else {
            isListed = true;
        }
    }

    /**
     * Whether the registry was read once. One service that cannot be looked up, such as a DNS name
     * that does not exist yet, does not hold back the others.
     */
    boolean isComplete() {
        if (!isListed) {
            return false;
        }
        var all = List.copyOf(followed.values());
        return all.stream().allMatch(each -> each.versions != null || each.isGivenUp())
                && (all.isEmpty() || all.stream().anyMatch(each -> each.versions != null));
    }

    /** The versions of each service, by its name. */
    Map<String, List<Service>> services() {
        var services = new TreeMap<String, List<Service>>();
        for (var each : followed.values()) {
            var versions = each.versions;
            services.put(each.name, versions == null ? List.of() : versions);
        }
        return services;
    }

    private void poll() throws InterruptedException {
        try {
            update(new HashSet<>(registry.list()));
            isFailing = false;
            listing.recovered();
        } catch (ServiceException failure) {
            listing.hindered(String.valueOf(failure.getMessage()));
            if (!isFailing) {
                isFailing = true;
                LOG.log(
                        Level.WARNING,
                        "cannot list the services of the registry; the known routes stay: {0}",
                        failure.getMessage());
            }
        }
        ticker.sleep(POLL);
    }

    private void update(Set<String> names) {
        for (var each : List.copyOf(followed.values())) {
            if (!each.isNamed && !names.contains(each.name) && List.of().equals(each.versions)) {
                followed.remove(each.name);
                each.worker.close();
            }
        }
        for (var name : names) {
            if (!followed.containsKey(name)) {
                if (followed.size() >= SERVICES_MAX) {
                    listed();
                    throw new IllegalStateException(
                            "the registry has more than %s services; name the public ones in %s"
                                    .formatted(SERVICES_MAX, RoutingOptions.SERVICES.key()));
                }
                follow(new Followed(name, registry, false));
            }
        }
        listed();
    }

    private void listed() {
        if (!isListed) {
            isListed = true;
            changed.run();
        }
    }

    private void follow(Followed service) {
        followed.put(service.name, service);
        service.worker.start();
    }

    /** The watch of one service. */
    private final class Followed {

        private final String name;
        private final Registry source;
        private final boolean isNamed;
        private final Worker worker;
        private volatile @Nullable List<Service> versions;
        private final AtomicInteger failures = new AtomicInteger();

        Followed(String name, Registry source, boolean isNamed) {
            this.name = name;
            this.source = source;
            this.isNamed = isNamed;
            this.worker = workers.create("gateway-watch", this::watch);
        }

        private void watch() throws InterruptedException {
            try (var watch = source.watch(name)) {
                // The watch of a service without nodes may stay silent.
                set(source.lookup(name));
                for (var next = watch.next(); next.isPresent(); next = watch.next()) {
                    set(next.get());
                }
                worker.close();
            } catch (ServiceException failure) {
                failed(failure);
                ticker.sleep(POLL);
            } catch (IllegalArgumentException badName) {
                LOG.log(Level.WARNING, "cannot follow {0}: {1}", name, badName.getMessage());
                set(List.of());
                worker.close();
            }
        }

        private void failed(ServiceException failure) {
            worker.hindered(String.valueOf(failure.getMessage()));
            if (versions == null && !isGivenUp() && failures.incrementAndGet() == FAILURES_MAX) {
                LOG.log(
                        Level.WARNING,
                        "cannot look up {0}, and will try again: {1}",
                        name,
                        failure.getMessage());
                changed.run();
            }
        }

        boolean isGivenUp() {
            return failures.get() >= FAILURES_MAX;
        }

        private void set(List<Service> now) {
            versions = now;
            worker.recovered();
            changed.run();
        }
    }
}
