package io.doudou.gossip;

import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.ErrorReply;
import io.doudou.gossip.wire.PushPull;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Joins the cluster through its seeds: keeps trying until one has responded, and again whenever no
 * other member is known. Used by the event loop only.
 *
 * <p>The list of a seed is read before joining, because it shows the dialect: a cluster of another
 * dialect would list this member at an address that does not work.
 */
final class SeedJoiner {

    /** Requests the list of the other side, and sends none. */
    private static final PushPull LIST_REQUEST = new PushPull(false, List.of(), Bytes.NIL);

    private static final Duration REJOIN_PAUSE = Duration.ofMillis(500);

    private final JoiningMember joiningMember;
    private final Connections connections;
    private final Executor loop;
    private final Ticker ticker;
    private final ClusterLog log;
    private final CompletableFuture<Boolean> joined = new CompletableFuture<>();
    private final CompletableFuture<Boolean> tried = new CompletableFuture<>();

    /** Seeds whose cluster uses another dialect. */
    private final Set<InetSocketAddress> foreign = new HashSet<>();

    /** Seeds of the first round that have not responded; null after that round. */
    private @Nullable Set<InetSocketAddress> unanswered = new HashSet<>();

    /** The last known addresses of the seeds. */
    private Set<InetSocketAddress> latest = Set.of();

    /**
     * Seeds that are up but have rejected the latest attempt, with the reason. Any thread reads it.
     */
    private final Map<InetSocketAddress, String> rejections = new ConcurrentHashMap<>();

    private boolean isSeed;
    private long notBeforeNanos;

    /** The member that joins. */
    interface JoiningMember {
        boolean isAlone();

        /**
         * Adopts the dialect of another member if that is allowed; returns whether both now use the
         * same one.
         */
        boolean negotiateDialect(PushPull exchange, InetSocketAddress with);

        void join(InetSocketAddress seed);

        /** Remembers these addresses, to try them again later. */
        void remember(List<InetSocketAddress> seeds);
    }

    SeedJoiner(
            JoiningMember joiningMember,
            Connections connections,
            Executor loop,
            Ticker ticker,
            ClusterLog log) {
        this.joiningMember = joiningMember;
        this.connections = connections;
        this.loop = loop;
        this.ticker = ticker;
        this.log = log;
        this.notBeforeNanos = ticker.nanos();
    }

    /** Completed with true when a member was joined, or with false when this is closed. */
    CompletableFuture<Boolean> joined() {
        return joined;
    }

    /** Like {@link #joined}, but also completed when all seeds have failed once. */
    CompletableFuture<Boolean> tried() {
        return tried;
    }

    /** The reason why a seed rejects a member that has never joined. Thread-safe. */
    Optional<String> rejection() {
        return joined.isDone() ? Optional.empty() : rejections.values().stream().findAny();
    }

    /** Called when a member was joined and is visible to other threads. */
    void succeeded() {
        if (joined.complete(true)) {
            remember();
        }
        tried.complete(true);
    }

    void close() {
        joined.complete(false);
        tried.complete(false);
    }

    /** Called with the current addresses of all seeds. */
    void resolved(SeedRounds.Found seeds) {
        var addresses = seeds.others();
        latest = addresses;
        isSeed = seeds.includesSelf();
        rejections.keySet().retainAll(addresses);
        // The first member of a cluster may be its only seed.
        if (addresses.isEmpty() && !seeds.includesSelf() && joiningMember.isAlone()) {
            log.warnOnce("seeds", "no seed (GDD_MEM_SEED) resolves to an address; retrying");
        }
        beginFirstRound(addresses);
        // A node that others found first knows members, but still has to reach a seed once.
        if (joiningMember.isAlone() || !joined.isDone()) {
            addresses.forEach(seed -> fetchList(seed, why -> noResponse(seed, why)));
        } else {
            remember();
        }
    }

    private void remember() {
        joiningMember.remember(latest.stream().filter(seed -> !foreign.contains(seed)).toList());
    }

    /** Lets the start wait only until all seeds have failed once. */
    private void beginFirstRound(Set<InetSocketAddress> addresses) {
        if (unanswered != null && unanswered.isEmpty()) {
            unanswered.addAll(addresses);
            if (addresses.isEmpty()) {
                tried.complete(false);
            }
        }
    }

    boolean hasSeed(InetSocketAddress address) {
        return latest.contains(address);
    }

    /** Called when a seed could not be joined. */
    void failed(InetSocketAddress seed) {
        if (unanswered != null && unanswered.remove(seed) && unanswered.isEmpty()) {
            unanswered = null;
            tried.complete(false);
        }
    }

    private void noResponse(InetSocketAddress seed, StreamFailure why) {
        log.warnOnce("seed " + seed + why, LogMessages.noResponse(seed, why));
        if (why == StreamFailure.CLOSED || why == StreamFailure.MALFORMED) {
            rejected(seed, LogMessages.noResponse(seed, why));
        } else {
            rejections.remove(seed);
        }
        failed(seed);
    }

    /**
     * A seed that has started alone has founded the cluster: a later one with another key is wrong.
     */
    private void rejected(InetSocketAddress seed, String reason) {
        if (latest.contains(seed) && !(isSeed && tried.isDone())) {
            rejections.put(seed, reason);
        }
    }

    /**
     * Joins through a member that knows this node, while this node knows no other. Any host can
     * claim that, so it is rate-limited, and a failed connection is not logged.
     */
    void rejoinThrough(InetSocketAddress member) {
        if (joiningMember.isAlone() && ticker.nanos() - notBeforeNanos >= 0) {
            notBeforeNanos = ticker.nanos() + REJOIN_PAUSE.toNanos();
            fetchList(member, why -> {});
        }
    }

    private void fetchList(InetSocketAddress seed, Consumer<StreamFailure> onFailure) {
        var deadline = ticker.nanos() + connections.timeoutNanos();
        connections.open(
                seed,
                LIST_REQUEST,
                deadline,
                new OpenedConnection.ConnectionCallback() {
                    @Override
                    public void onResponse(@Nullable StreamMessage response) {
                        loop.execute(() -> onListResponse(seed, response));
                    }

                    @Override
                    public void failed(StreamFailure why) {
                        onFailure.accept(why);
                    }
                });
    }

    private void onListResponse(InetSocketAddress seed, @Nullable StreamMessage response) {
        switch (response) {
            case PushPull exchange when joiningMember.negotiateDialect(exchange, seed) -> {
                foreign.remove(seed);
                joiningMember.join(seed);
            }
            case PushPull exchange -> {
                foreign.add(seed);
                rejected(
                        seed,
                        "seed "
                                + LogMessages.text(seed)
                                + " has another dialect (GDD_MEM_DIALECT)");
                failed(seed);
            }
            case ErrorReply error -> warnAndFail(seed, "refuses: " + error.text());
            case null, default -> warnAndFail(seed, "responds with something else");
        }
    }

    private void warnAndFail(InetSocketAddress seed, String reason) {
        var message = "seed " + LogMessages.text(seed) + " " + reason;
        log.warnOnce("seed " + seed, message);
        rejected(seed, message);
        failed(seed);
    }
}
