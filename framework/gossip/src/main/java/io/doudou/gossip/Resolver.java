package io.doudou.gossip;

import io.doudou.time.Ticker;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Resolves host names asynchronously: each look-up has a virtual thread, and its result comes back
 * as a task for the event loop. Confined to the event loop.
 *
 * <p>Results are cached for a while. A stale one is used during a refresh, and when a name no
 * longer resolves.
 */
final class Resolver {

    private static final Duration CACHE_TTL = Duration.ofSeconds(15);

    /** How soon a name that did not resolve is tried again. */
    private static final Duration RETRY = Duration.ofSeconds(2);

    private static final int NAMES_MAX = 4096;

    private final Ticker ticker;
    private final NameLookup names;
    private final Executor loop;
    private final Map<String, CacheEntry> cache = new HashMap<>();
    private final Map<String, List<Consumer<List<InetAddress>>>> pending = new HashMap<>();

    /** Resolves host names. */
    interface NameLookup {
        /** Looks up all addresses of a name, best first; empty when it has none. Blocks. */
        List<InetAddress> addresses(String name);
    }

    private record CacheEntry(List<InetAddress> addresses, long untilNanos) {}

    /**
     * @param loop runs tasks on the event loop
     */
    Resolver(Ticker ticker, NameLookup names, Executor loop) {
        this.ticker = ticker;
        this.names = names;
        this.loop = loop;
    }

    /**
     * Passes on the addresses of a name, best first; empty when it does not resolve. At once when
     * they are cached, else in a later round of the loop.
     */
    void resolve(String name, Consumer<List<InetAddress>> callback) {
        resolve(name, false, callback);
    }

    /**
     * Like {@link #resolve(String, Consumer)}.
     *
     * @param refresh whether to look up the name again although it is cached
     */
    void resolve(String name, boolean refresh, Consumer<List<InetAddress>> callback) {
        var cached = cache.get(name);
        if (cached == null || refresh) {
            lookUp(name, callback);
            return;
        }
        if (cached.untilNanos - ticker.nanos() < 0) {
            lookUp(name, addresses -> {});
        }
        callback.accept(cached.addresses);
    }

    private void lookUp(String name, Consumer<List<InetAddress>> callback) {
        var waiting = pending.get(name);
        if (waiting != null) {
            waiting.add(callback);
            return;
        }
        if (pending.size() + cache.size() >= NAMES_MAX) {
            cache.clear();
        }
        pending.put(name, new ArrayList<>(List.of(callback)));
        Thread.startVirtualThread(() -> {
            var addresses = names.addresses(name);
            try {
                loop.execute(() -> onResolved(name, addresses));
            } catch (RejectedExecutionException closed) {
                // The loop has ended.
            }
        });
    }

    private void onResolved(String name, List<InetAddress> addresses) {
        var cached = cache.get(name);
        var kept = addresses.isEmpty() && cached != null ? cached.addresses : addresses;
        var wait = addresses.isEmpty() ? RETRY : CACHE_TTL;
        cache.put(name, new CacheEntry(kept, ticker.nanos() + wait.toNanos()));
        var waiting = pending.remove(name);
        if (waiting != null) {
            waiting.forEach(callback -> callback.accept(kept));
        }
    }

    /** Resolves names as the operating system does. */
    static NameLookup ofSystem(boolean prefersIp4) {
        return name -> addresses(name, prefersIp4);
    }

    /**
     * Looks up all addresses of a name; empty when it does not resolve. Blocks.
     *
     * @param prefersIp4 which kind of address comes first when a name has both
     */
    static List<InetAddress> addresses(String name, boolean prefersIp4) {
        try {
            var preferred =
                    Comparator.<InetAddress, Boolean>comparing(
                            address -> address instanceof Inet4Address != prefersIp4);
            return Arrays.stream(InetAddress.getAllByName(name)).sorted(preferred).toList();
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }
}
