package io.doudou.registry;

import io.doudou.fault.ServiceException;
import io.doudou.figure.Figure;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Several registries as one, so that a fleet can move from one to another without an outage. An
 * outage fails an operation only if it affects all of them.
 */
final class MergedRegistry implements Registry {

    private static final Logger LOG = System.getLogger(MergedRegistry.class.getName());

    /** How long a new watch waits for the watch of a registry before it looks the service up. */
    private static final Duration FIRST_REPORT_WAIT = Duration.ofMillis(250);

    /** The pause before another attempt to watch a registry that has refused it. */
    private static final Duration REOPEN_PAUSE = Duration.ofMillis(500);

    private final List<Registry> parts;
    private final Ticker ticker;
    private final Workers workers;
    private final Set<MergedWatch> watches = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    MergedRegistry(List<Registry> parts, Ticker ticker) {
        this.parts = List.copyOf(parts);
        this.ticker = ticker;
        this.workers = new Workers(ticker);
    }

    @Override
    public void register(Service service) {
        each(part -> part.register(service));
    }

    @Override
    public void deregister(Service service) {
        each(part -> part.deregister(service));
    }

    private void each(Consumer<Registry> action) {
        results(part -> {
            action.accept(part);
            return true;
        });
    }

    @Override
    public List<Service> lookup(String name) {
        return merged(results(part -> part.lookup(name)));
    }

    @Override
    public List<Service> lookup(String name, Predicate<List<Service>> isEnough) {
        return merged(results(part -> part.lookup(name, isEnough)));
    }

    @Override
    public List<String> list() {
        return List.copyOf(new TreeSet<>(flat(results(Registry::list))));
    }

    @Override
    public Optional<String> host() {
        return parts.stream().map(Registry::host).flatMap(Optional::stream).findFirst();
    }

    private <T> List<T> results(Function<Registry, T> operation) {
        return results(parts, operation);
    }

    /** The results of the registries that succeed; the failure when none does. */
    private static <P, T> List<T> results(List<P> parts, Function<P, T> operation) {
        var results = new ArrayList<T>();
        var failures = new ArrayList<ServiceException>();
        for (var part : parts) {
            try {
                results.add(operation.apply(part));
            } catch (ServiceException failure) {
                failures.add(failure);
            }
        }
        if (results.isEmpty()) {
            var first = failures.getFirst();
            failures.subList(1, failures.size()).forEach(first::addSuppressed);
            throw first;
        }
        for (var failure : failures) {
            LOG.log(Level.WARNING, "one of several registries failed: {0}", failure.getMessage());
        }
        return results;
    }

    /** Merges services by version; for a node in several registries, the first registry wins. */
    private static List<Service> merged(List<List<Service>> results) {
        var versions = new LinkedHashMap<String, Service>();
        var seen = new HashSet<String>();
        for (var version : flat(results)) {
            var unseen = version.nodes().stream().filter(node -> seen.add(node.id())).toList();
            if (!unseen.isEmpty()) {
                versions.merge(version.version(), version.withNodes(unseen), Service::withNodesOf);
            }
        }
        return List.copyOf(versions.values());
    }

    private static <T> List<T> flat(List<List<T>> results) {
        return results.stream().flatMap(List::stream).toList();
    }

    @Override
    public Watch watch(String name) {
        var watch = new MergedWatch(name, parts);
        watches.add(watch);
        if (closed) {
            // The registry was closed meanwhile, and may have missed this watch.
            watch.close();
        }
        return watch;
    }

    /** A node that any registry reports as alive is alive; else the first that knows it decides. */
    @Override
    public Optional<Sighting.Status> status(String service, String node) {
        var known = parts.stream().flatMap(part -> part.status(service, node).stream()).toList();
        return known.stream()
                .filter(status -> status == Sighting.Status.ALIVE)
                .findFirst()
                .or(() -> known.stream().findFirst());
    }

    @Override
    public Roster roster() {
        return new Roster() {
            @Override
            public List<Sighting> sightings() {
                return flat(results(part -> part.roster().sightings()));
            }

            @Override
            public List<Figure> figures() {
                return flat(results(part -> part.roster().figures()));
            }
        };
    }

    @Override
    public Optional<String> rejection() {
        return parts.stream().allMatch(part -> part.rejection().isPresent())
                ? parts.getFirst().rejection()
                : Optional.empty();
    }

    @Override
    public boolean hasPendingRegistrations() {
        return parts.stream().anyMatch(Registry::hasPendingRegistrations);
    }

    @Override
    public List<WorkerStatus> workers() {
        var all = new ArrayList<>(workers.statuses());
        parts.forEach(part -> all.addAll(part.workers()));
        return all;
    }

    @Override
    public void close() {
        closed = true;
        // The end of the parts' watches would reach these only later, on the workers' threads.
        watches.forEach(Watch::close);
        parts.forEach(Registry::close);
    }

    /** Watches all registries; returns when any of them has a change. */
    private final class MergedWatch implements Watch {

        private final List<Part> parts;
        private final SnapshotWatch combined = new SnapshotWatch(watch -> {});

        // Guarded by this.
        private int following;

        MergedWatch(String name, List<Registry> registries) {
            this.parts = registries.stream().map(registry -> new Part(name, registry)).toList();
            this.following = parts.size();
            results(parts, Part::open);
            parts.forEach(Part::start);
        }

        private synchronized void ended() {
            following--;
            if (following == 0) {
                combined.end();
            }
        }

        /** The first result waits for all registries, because it has all present nodes. */
        private synchronized void update(Part part, List<Service> snapshot) {
            part.latest = Optional.of(snapshot);
            var all = parts.stream().flatMap(each -> each.latest.stream()).toList();
            if (all.size() == parts.size()) {
                combined.offer(merged(all));
            }
        }

        private synchronized boolean hasNoSnapshot(Part part) {
            return part.latest.isEmpty();
        }

        private synchronized void updateIfFirst(Part part, List<Service> snapshot) {
            if (hasNoSnapshot(part)) {
                update(part, snapshot);
            }
        }

        @Override
        public Optional<List<Service>> next() throws InterruptedException {
            return combined.next();
        }

        @Override
        public void close() {
            combined.close();
            watches.remove(this);
            parts.forEach(part -> part.worker.close());
        }

        /** The latest snapshot of one registry. */
        private final class Part {

            private final String name;
            private final Registry registry;
            private final Worker worker;
            private final Worker fallback;

            /** Guarded by the merged watch. */
            private Optional<List<Service>> latest = Optional.empty();

            /** Null while the registry refuses it. Only the worker uses it once it has started. */
            private @Nullable Watch watch;

            Part(String name, Registry registry) {
                this.name = name;
                this.registry = registry;
                this.worker = workers.create("merged-watch-" + name, this::follow).atEnd(this::end);
                this.fallback = workers.create("merged-lookup-" + name, this::lookUp);
            }

            private Watch open() {
                watch = registry.watch(name);
                return watch;
            }

            private void start() {
                worker.start();
                fallback.start();
            }

            private void end() {
                fallback.close();
                ended();
                if (watch != null) {
                    watch.close();
                }
            }

            /**
             * The watch of a registry that is down reports nothing, which must not hold back the
             * others. A lookup tells such a registry from a slow one, whose nodes still count.
             */
            private void lookUp() throws InterruptedException {
                ticker.sleep(FIRST_REPORT_WAIT);
                try {
                    if (hasNoSnapshot(this)) {
                        updateIfFirst(this, registry.lookup(name));
                    }
                } catch (ServiceException down) {
                    // The registry logs its outage, and its watch reports when it is back.
                    updateIfFirst(this, List.of());
                }
                fallback.close();
            }

            private void follow() throws InterruptedException {
                if (watch == null) {
                    reopen();
                } else {
                    watch.next().ifPresentOrElse(snapshot -> update(this, snapshot), worker::close);
                }
            }

            private void reopen() throws InterruptedException {
                updateIfFirst(this, List.of());
                ticker.sleep(REOPEN_PAUSE);
                try {
                    open();
                    worker.recovered();
                } catch (ServiceException down) {
                    worker.hindered(String.valueOf(down.getMessage()));
                } catch (IllegalStateException closed) {
                    worker.close();
                }
            }
        }
    }
}
