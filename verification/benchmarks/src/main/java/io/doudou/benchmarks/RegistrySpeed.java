package io.doudou.benchmarks;

import io.doudou.app.Application;
import io.doudou.app.Backbone;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures how long a node takes to register, how long until a watcher in another registry client
 * has it, and how long a client takes to choose it for a call.
 */
@SuppressWarnings("deprecation") // Backbone
final class RegistrySpeed {

    private static final String USERS = "users";

    /** Ends a call before anything is sent. */
    private static final Fault ABORT = new Fault(400, "enough", "a node was chosen");

    private final SystemsPlan plan;
    private final Report report;
    private final Service service;

    /**
     * @param node a node that accepts connections, because some registries omit those that do not
     */
    private RegistrySpeed(SystemsPlan plan, Report report, Application node) {
        this.plan = plan;
        this.report = report;
        this.service = Service.of(USERS, List.of(new Node("users-1", node.address(), Map.of())));
    }

    static void measure(SystemsPlan plan, Report report) throws IOException, InterruptedException {
        try (var node = node();
                var registry = Registry.inMemory()) {
            new RegistrySpeed(plan, report, node).of("memory", registry, registry);
        }
        try (var systems = Systems.registries(report)) {
            measure(systems, plan, report);
        }
        IsolatedNetwork.run(plan.isolatedArguments("registries"), report);
    }

    static void measure(Systems systems, SystemsPlan plan, Report report)
            throws InterruptedException {
        try (var node = node()) {
            for (var backend : systems.backends()) {
                new RegistrySpeed(plan, report, node).of(backend);
            }
        }
    }

    private static Application node() {
        return Application.onFreePort(Settings.none()).start();
    }

    private void of(Systems.SystemBackend backend) throws InterruptedException {
        report.progress("registers and looks up: " + backend.name());
        try (var publisher = backend.open(0);
                var consumer = backend.open(1)) {
            of(backend.name(), publisher, consumer);
        }
    }

    private void of(String name, Registry publisher, Registry consumer)
            throws InterruptedException {
        var nanos = registrations(publisher);
        var median = nanos[nanos.length / 2] / 1e3;
        var p99 = nanos[nanos.length * 99 / 100] / 1e3;
        var arrival = medianArrivalMillis(publisher, consumer);
        var selection = perChoice(consumer);
        report.line(
                "%-9s registers in %8.1f us, p99 %9.1f us; a watcher has it in %9.3f ms; a client"
                        + " chooses it in %6.3f us",
                name, median, p99, arrival, selection);
        report.result("registry." + name + ".register.us", median);
        report.result("registry." + name + ".register.p99.us", p99);
        report.result("registry." + name + ".watch.ms", arrival);
        report.result("registry." + name + ".lookup.us", selection);
    }

    /** The sorted durations of the registrations; the node stays registered afterwards. */
    private long[] registrations(Registry registry) {
        var nanos = new long[plan.registrations()];
        for (int i = 0; i < nanos.length; i++) {
            registry.deregister(service);
            long begin = System.nanoTime();
            registry.register(service);
            nanos[i] = System.nanoTime() - begin;
        }
        Arrays.sort(nanos);
        return nanos;
    }

    /** A registry that polls gets fewer samples, because each may take half a minute. */
    private double medianArrivalMillis(Registry publisher, Registry consumer)
            throws InterruptedException {
        try (var warmUp = watch(consumer, USERS)) {
            awaitNode(warmUp);
        }
        var millis = new ArrayList<Double>();
        long end = System.nanoTime() + SystemsPlan.TIMEOUT.toNanos();
        for (int i = 0; i < plan.arrivals() && System.nanoTime() - end < 0; i++) {
            var node = new Node("new-" + i, service.nodes().getFirst().address(), Map.of());
            millis.add(arrivalMillis(Service.of("new" + i, List.of(node)), publisher, consumer));
        }
        return ServerResults.median(millis);
    }

    /**
     * The time from the call of {@code register} until a watch that was open before has the node.
     */
    private static double arrivalMillis(Service added, Registry publisher, Registry consumer)
            throws InterruptedException {
        try (var watch = watch(consumer, added.name())) {
            watch.next().orElseThrow();
            // Lets the watch become idle, and keeps the samples out of step with short timers.
            Pause.of(Duration.ofMillis(ThreadLocalRandom.current().nextInt(100, 600)));
            long begin = System.nanoTime();
            publisher.register(added);
            awaitNode(watch);
            return (System.nanoTime() - begin) / 1e6;
        } finally {
            publisher.deregister(added);
        }
    }

    /** A watch that closes at the timeout, because {@link Watch#next} has none. */
    private static Watch watch(Registry registry, String name) {
        var watch = registry.watch(name);
        CompletableFuture.delayedExecutor(SystemsPlan.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(watch::close);
        return watch;
    }

    private static void awaitNode(Watch watch) throws InterruptedException {
        for (var known = watch.next(); known.isPresent(); known = watch.next()) {
            if (!known.get().isEmpty()) {
                return;
            }
        }
        throw new IllegalStateException("a registered node does not reach its watcher");
    }

    /** The time from the start of a call until the client has chosen a node from its local view. */
    private double perChoice(Registry registry) {
        var chosen = new AtomicLong();
        try (var memory = Backbone.inMemory();
                var caller =
                        Application.with(
                                Settings.none(),
                                new Backbone(registry, memory.broker(), memory.transport()))) {
            caller.callFilter((attempt, next) -> {
                chosen.setPlain(System.nanoTime());
                throw ABORT;
            });
            var users = UserServiceClient.of(caller.client(USERS));
            choices(users, chosen, plan.lookUps());
            var nanos = choices(users, chosen, plan.lookUps());
            return nanos.get(nanos.size() / 2) / 1e3;
        }
    }

    /** The sorted durations of all node selections within the given time. */
    private static List<Long> choices(UserService users, AtomicLong chosen, Duration time) {
        var nanos = new ArrayList<Long>();
        long end = System.nanoTime() + time.toNanos();
        for (long begin = System.nanoTime(); begin - end < 0; begin = System.nanoTime()) {
            try {
                users.getUser(1);
            } catch (Fault aborted) {
                nanos.add(chosen.getPlain() - begin);
            }
        }
        nanos.sort(Comparator.naturalOrder());
        return nanos;
    }
}
