package io.doudou.stream;

import io.doudou.api.Api;
import io.doudou.call.Tenant;
import io.doudou.warning.WarnOnce;
import io.doudou.work.Work;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Passes values to the streams that watch them on this node, such as the events of a topic to
 * browsers. Thread-safe.
 *
 * <pre>{@code
 * var feed = new Feed<Status>();
 * StatusEventsTopics.subscribe(broker, feed::put);
 *
 * public Source<Status> watchOrder(long id) {
 *     return feed.watch(status -> status.orderId() == id, () -> List.of(statusOf(id)));
 * }
 * }</pre>
 *
 * <p>A value reaches only the watchers with the {@link Tenant} of the work that put it, and those
 * with {@link Tenant#ALL}. A watcher that falls too far behind gets the values in its buffer, and
 * then the fault 503 {@code feed.missed}.
 *
 * @param <T> the type of the values, never null
 */
@Api
public final class Feed<T> {
    private static final int BUFFER = 256;

    private static final String IN_TRANSACTION =
            "during a transaction, so its watchers get it even after a rollback: put it in"
                    + " database.afterCommit";
    private static final String WITHOUT_TENANT =
            "without a tenant, so it reaches no tenant that watches: put it, or publish its event,"
                    + " in Tenant.of(id).run(...)";

    private final int buffer;
    private final Map<Optional<Tenant>, Set<FeedWatcher<T>>> watchers = new ConcurrentHashMap<>();
    private final WarnOnce warnings = new WarnOnce();

    /** A feed that buffers 256 values for each watcher. */
    public Feed() {
        this(BUFFER);
    }

    /** A feed that buffers this many values for each watcher. */
    public Feed(int buffer) {
        if (buffer < 1) {
            throw new IllegalArgumentException("a feed must buffer at least one value");
        }
        this.buffer = buffer;
    }

    /** Passes a value to its watchers, and never waits for one. */
    public void put(T value) {
        Objects.requireNonNull(value, "value");
        if (Work.isInTransaction() && warnings.isDue(IN_TRANSACTION)) {
            warn(IN_TRANSACTION, value);
        }
        var tenant = Tenant.find().filter(it -> !it.equals(Tenant.ALL));
        for (var key : List.of(tenant, Optional.of(Tenant.ALL))) {
            watchers.getOrDefault(key, Set.of()).forEach(watcher -> watcher.offer(value));
        }
        if (tenant.isPresent()) {
            watchers.getOrDefault(Optional.<Tenant>empty(), Set.of())
                    .forEach(watcher -> watcher.refuse(value));
        } else if (watchers.keySet().stream().anyMatch(Feed::isOneTenant)
                && warnings.isDue(WITHOUT_TENANT)) {
            warn(WITHOUT_TENANT, value);
        }
    }

    private static void warn(String mistake, Object value) {
        System.getLogger(Feed.class.getName())
                .log(
                        Level.WARNING,
                        "a value of "
                                + value.getClass().getName()
                                + " was put into a feed "
                                + mistake);
    }

    private static boolean isOneTenant(Optional<Tenant> key) {
        return key.isPresent() && !key.get().equals(Tenant.ALL);
    }

    /** As {@link #watch(Predicate, Supplier)}, without first values. */
    public Source<T> watch(Predicate<? super T> wanted) {
        return watch(wanted, List::of);
    }

    /**
     * The values that are put from now on, until the source is closed.
     *
     * @param wanted runs on the thread that puts a value, in this call's scope; it must not wait
     * @param first gives the values that the stream begins with, such as the current state. It runs
     *     now, when watching has begun, so that no change falls between the two.
     */
    public Source<T> watch(
            Predicate<? super T> wanted, Supplier<? extends List<? extends T>> first) {
        var tenant = Tenant.find();
        var watcher = new FeedWatcher<T>(wanted, buffer, closed -> remove(tenant, closed));
        watchers.compute(
                tenant,
                (_, others) -> {
                    var all =
                            others == null ? ConcurrentHashMap.<FeedWatcher<T>>newKeySet() : others;
                    all.add(watcher);
                    return all;
                });
        try {
            watcher.beginWith(first.get());
        } catch (RuntimeException | Error failure) {
            watcher.close();
            throw failure;
        }
        return watcher;
    }

    private void remove(Optional<Tenant> tenant, FeedWatcher<T> watcher) {
        watchers.computeIfPresent(
                tenant, (_, all) -> all.remove(watcher) && all.isEmpty() ? null : all);
    }
}
