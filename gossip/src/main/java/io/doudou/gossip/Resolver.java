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

    private static final Duration FRESH = Duration.ofSeconds(15);

    /** How soon a name that did not resolve is tried again. */
    private static final Duration RETRY = Duration.ofSeconds(2);

    private static final int NAMES_MAX = 4096;

    private final Ticker ticker;
    private final Names names;
    private final Executor loop;
    private final Map<String, Answer> answers = new HashMap<>();
    private final Map<String, List<Consumer<List<InetAddress>>>> asked = new HashMap<>();

    /** Resolves host names. */
    interface Names {
        /** Looks up all addresses of a name, best first; empty when it has none. Blocks. */
        List<InetAddress> addresses(String name);
    }

    private record Answer(List<InetAddress> addresses, long untilNanos) {}

    /**
     * @param loop runs tasks on the event loop
     */
    Resolver(Ticker ticker, Names names, Executor loop) {
        this.ticker = ticker;
        this.names = names;
        this.loop = loop;
    }

    /**
     * Passes on the addresses of a name, best first; empty when it does not resolve. At once when
     * they are cached, else in a later round of the loop.
     */
    void resolve(String name, Consumer<List<InetAddress>> then) {
        resolve(name, false, then);
    }

    /**
     * Like {@link #resolve(String, Consumer)}.
     *
     * @param isAnew whether to look up the name again although it is cached
     */
    void resolve(String name, boolean isAnew, Consumer<List<InetAddress>> then) {
        var known = answers.get(name);
        if (known == null || isAnew) {
            ask(name, then);
            return;
        }
        if (known.untilNanos - ticker.nanos() < 0) {
            ask(name, addresses -> {});
        }
        then.accept(known.addresses);
    }

    private void ask(String name, Consumer<List<InetAddress>> then) {
        var waiting = asked.get(name);
        if (waiting != null) {
            waiting.add(then);
            return;
        }
        if (asked.size() + answers.size() >= NAMES_MAX) {
            answers.clear();
        }
        asked.put(name, new ArrayList<>(List.of(then)));
        Thread.startVirtualThread(
                () -> {
                    var addresses = names.addresses(name);
                    try {
                        loop.execute(() -> answered(name, addresses));
                    } catch (RejectedExecutionException closed) {
                        // The loop has ended.
                    }
                });
    }

    private void answered(String name, List<InetAddress> addresses) {
        var known = answers.get(name);
        var kept = addresses.isEmpty() && known != null ? known.addresses : addresses;
        var wait = addresses.isEmpty() ? RETRY : FRESH;
        answers.put(name, new Answer(kept, ticker.nanos() + wait.toNanos()));
        var waiting = asked.remove(name);
        if (waiting != null) {
            waiting.forEach(then -> then.accept(kept));
        }
    }

    /** Resolves names as the operating system does. */
    static Names ofSystem(boolean prefersIp4) {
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
