package io.doudou.gossip;

import io.doudou.gossip.Seeds.Seed;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Resolves and joins the seeds repeatedly: often while this member is alone, and occasionally
 * afterwards, because names may resolve to other addresses. Confined to the event loop.
 */
final class SeedRounds {

    /** The pause between two tries while there is no response. */
    private static final Backoff BACKOFF = Backoff.ofMillis(250, 4_000);

    /** How often seeds are resolved while other members are known. */
    private static final Duration STEADY_PAUSE = Duration.ofSeconds(10);

    /** How often they are resolved after one went away, and for how long. */
    private static final Duration SEARCH_PAUSE = Duration.ofSeconds(1);

    private static final Duration SEARCH_TIME = Duration.ofMinutes(1);

    /** A Kubernetes headless service has one name and an address for each pod. */
    private static final int ADDRESSES_PER_SEED_MAX = 64;

    private final Resolver resolver;
    private final Ticker ticker;
    private final Predicate<InetSocketAddress> isSelf;
    private final Consumer<Found> onResolved;
    private final Set<Seed> seeds = new LinkedHashSet<>();
    private Duration pause = BACKOFF.first();
    private long nextNanos;
    private boolean isResolving;
    private Set<InetSocketAddress> latest = Set.of();
    private long searchUntilNanos;

    /**
     * The addresses of all seeds.
     *
     * @param others without this member's own
     * @param includesSelf whether this member is a seed itself
     */
    record Found(Set<InetSocketAddress> others, boolean includesSelf) {}

    /**
     * @param onResolved called at the end of each round
     */
    SeedRounds(
            Resolver resolver,
            Ticker ticker,
            Predicate<InetSocketAddress> isSelf,
            Consumer<Found> onResolved) {
        this.resolver = resolver;
        this.ticker = ticker;
        this.isSelf = isSelf;
        this.onResolved = onResolved;
        this.nextNanos = ticker.nanos();
        this.searchUntilNanos = ticker.nanos();
    }

    /** Adds seeds, and begins a round. */
    void add(Seeds more) {
        seeds.addAll(more.list());
        pause = BACKOFF.first();
        nextNanos = ticker.nanos();
    }

    long nextWakeNanos() {
        return seeds.isEmpty() || isResolving ? Long.MAX_VALUE : nextNanos;
    }

    /**
     * Begins a round when one is due.
     *
     * @param isAlone whether no other member is known
     */
    void wake(long nowNanos, boolean isAlone) {
        if (nowNanos < nextWakeNanos()) {
            return;
        }
        if (isAlone) {
            pause = longer(pause);
        } else {
            pause = isSearching() ? SEARCH_PAUSE : STEADY_PAUSE;
        }
        nextNanos = nowNanos + pause.toNanos();
        begin();
    }

    /** No other member is left: begins a round soon. */
    void retrySoon() {
        pause = BACKOFF.first();
        nextNanos = Math.min(nextNanos, ticker.nanos() + pause.toNanos());
    }

    /** A member went away; if it was a seed, its name may soon resolve to its new address. */
    void gone(InetSocketAddress address) {
        if (latest.contains(address)) {
            searchUntilNanos = ticker.nanos() + SEARCH_TIME.toNanos();
            nextNanos = Math.min(nextNanos, ticker.nanos() + SEARCH_PAUSE.toNanos());
        }
    }

    private boolean isSearching() {
        return searchUntilNanos - ticker.nanos() > 0;
    }

    private static Duration longer(Duration pause) {
        return pause.compareTo(BACKOFF.max()) > 0 ? BACKOFF.first() : BACKOFF.next(pause);
    }

    private void begin() {
        isResolving = true;
        var round = new ArrayList<>(seeds);
        var found = new LinkedHashSet<InetSocketAddress>();
        var left = new int[] {round.size()};
        for (var seed : round) {
            resolver.resolve(
                    seed.host(),
                    isSearching(),
                    addresses -> {
                        found.addAll(sockets(seed, addresses));
                        if (--left[0] == 0) {
                            isResolving = false;
                            var includesSelf = found.removeIf(isSelf);
                            latest = Set.copyOf(found);
                            onResolved.accept(new Found(found, includesSelf));
                        }
                    });
        }
    }

    private List<InetSocketAddress> sockets(Seed seed, List<InetAddress> addresses) {
        return addresses.stream()
                .limit(ADDRESSES_PER_SEED_MAX)
                .map(address -> new InetSocketAddress(address, seed.port()))
                .toList();
    }
}
