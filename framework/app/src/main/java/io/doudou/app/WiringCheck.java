package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.broker.DeadLetter;
import io.doudou.contract.Contract;
import io.doudou.contract.WiringLine;
import io.doudou.contract.WiringLine.Kind;
import io.doudou.contract.WiringLine.Source;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;
import io.doudou.wiring.WiredLinks;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Compares what a program really serves, calls, publishes and receives with what its system has
 * wired it for. It names each missing line of the contract in the log and in health, and stops
 * nothing. Thread-safe once it is configured.
 */
final class WiringCheck implements Feature {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /** A program may compute any number of names. */
    private static final int LINES_MAX = 100;

    private static final int TOPICS_MAX = 10_000;

    private final Supplier<Optional<WiredLinks>> wired;
    private final Subscriptions subscriptions;
    private final Ticker ticker;

    /** A test may add receivers of its own to a program, and then there are several. */
    private final Set<Optional<WiredLinks>> subscribers = new HashSet<>();

    // Guarded by this.
    private final Set<String> missing = new TreeSet<>();
    private Optional<Instant> since = Optional.empty();

    /**
     * @param wired returns the links of the program whose code is running; empty outside of a
     *     system
     */
    WiringCheck(Supplier<Optional<WiredLinks>> wired, Subscriptions subscriptions, Ticker ticker) {
        this.wired = wired;
        this.subscriptions = subscriptions;
        this.ticker = ticker;
    }

    /**
     * @param isRenamed whether a setting gives the service another name
     */
    void noteRoutes(Routes routes, boolean isRenamed) {
        var links = wired.get();
        // The lines for the parts of Doudou itself are of the kind "runs".
        if (links.isEmpty() || routes.contract().getName().startsWith("io.doudou.")) {
            return;
        }
        if (!isRenamed && !links.get().serves(routes.service())) {
            report(Kind.SERVES.of(routes.service(), routes.contract().getName()));
        }
        if (!links.get().hasPublicRoutes()) {
            routes.list().stream()
                    .filter(Route::isPublic)
                    .map(route -> WiringLine.pattern(route.method() + " " + route.path()))
                    .forEach(pattern -> report(Kind.PUBLIC.of(routes.service(), pattern)));
        }
    }

    void noteClient(String service) {
        var links = wired.get();
        if (links.isPresent() && !links.get().calls(service)) {
            report(Kind.CALLS.of(service));
        }
    }

    void notePublisher(String topic) {
        var links = wired.get();
        if (links.isPresent() && !links.get().publishes(topic)) {
            report(Kind.PUBLISHES.of(topic));
        }
    }

    /**
     * Returns a check for the topic of each event that the running program's broker sends. Code
     * that calls the broker itself has made no publisher.
     */
    Consumer<String> ofEvents() {
        var links = wired.get();
        var checked = ConcurrentHashMap.<String>newKeySet();
        return topic -> {
            if (links.isPresent()
                    && !checked.contains(topic)
                    && checked.size() < TOPICS_MAX
                    && checked.add(topic)
                    && !DeadLetter.isTopic(topic)
                    && !links.get().publishes(topic)) {
                report(Kind.PUBLISHES.of(topic));
            }
        };
    }

    void noteSubscriber() {
        subscribers.add(wired.get());
    }

    @Override
    public void configure(ServerPlan plan) {
        var links =
                subscribers.size() == 1
                        ? subscribers.iterator().next()
                        : Optional.<WiredLinks>empty();
        if (links.isEmpty()) {
            return;
        }
        for (var listener : subscriptions.planned()) {
            var queue = listener.terms().queue();
            if (!links.get().receives(listener.topic(), queue)) {
                report(
                        queue.map(it -> Kind.RECEIVES.of(listener.topic(), it))
                                .orElse(Kind.RECEIVES.of(listener.topic())));
            }
        }
    }

    private synchronized void report(WiringLine line) {
        var text = line.from(Source.ALSO).text();
        if (missing.size() < LINES_MAX && missing.add(text)) {
            since = since.or(() -> Optional.of(ticker.now()));
            LOG.log(Level.WARNING, "{0}", advice(text));
        }
    }

    @Override
    public synchronized List<WorkerStatus> workerStatuses() {
        return missing.isEmpty()
                ? List.of()
                : List.of(
                        new WorkerStatus(
                                "wiring",
                                true,
                                0,
                                since,
                                Optional.of(advice(String.join("; ", missing)))));
    }

    private static String advice(String lines) {
        return "the system is not wired for all that this program does, so a deployment may block its calls or lose its first events; add to its %s: %s"
                .formatted(Contract.FILE, lines);
    }
}
