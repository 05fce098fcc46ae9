package io.doudou.http.client;

import io.doudou.http.socket.TimeLimit;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds the nodes that serve a method under another name than its client asks for. The search only
 * improves a message, so it is rare, and a slow registry delays one call briefly. Thread-safe.
 */
final class OtherNames {

    private static final Logger LOG = System.getLogger(OtherNames.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(30);
    private static final Duration WAIT_MAX = Duration.ofMillis(200);
    private static final int SEARCHED_MAX = 100;
    private static final int SHOWN_MAX = 3;

    private final String service;
    private final Registry registry;
    private final Ticker ticker;

    private volatile List<Service> others = List.of();

    // Guarded by this.
    private @Nullable Thread search;
    private long searchedNanos;

    OtherNames(String service, Registry registry, Ticker ticker) {
        this.service = service;
        this.registry = registry;
        this.ticker = ticker;
    }

    /** Such as {@code catalog at [http://10.0.0.7:6060]}; empty if none is known. */
    String serving(String procedure, TimeLimit limit) {
        var begun = beginIfDue();
        if (begun != null && !limit.failsFast()) {
            await(begun, Math.min(WAIT_MAX.toNanos(), limit.leftNanos(ticker.nanos()) / 2));
        }
        return others.stream()
                .filter(each ->
                        each.endpoints().stream().anyMatch(it -> it.name().equals(procedure)))
                .limit(SHOWN_MAX)
                .map(OtherNames::describe)
                .collect(Collectors.joining(" and "));
    }

    private synchronized @Nullable Thread beginIfDue() {
        if (search != null
                && (search.isAlive() || ticker.nanos() - searchedNanos < PAUSE.toNanos())) {
            return null;
        }
        searchedNanos = ticker.nanos();
        search = Thread.ofVirtual().name("doudou-other-names").start(this::lookUp);
        return search;
    }

    private void lookUp() {
        try {
            others =
                    registry.list().stream()
                            .filter(name -> !name.equals(service))
                            .limit(SEARCHED_MAX)
                            .flatMap(name -> registry.lookup(name).stream())
                            .toList();
        } catch (RuntimeException unavailable) {
            others = List.of();
            LOG.log(Level.DEBUG, "the registry does not list its services", unavailable);
        }
    }

    private static void await(Thread search, long nanos) {
        try {
            search.join(Duration.ofNanos(nanos));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
    }

    private static String describe(Service other) {
        return other.name()
                + " at "
                + other.nodes().stream().limit(SHOWN_MAX).map(Node::address).toList();
    }
}
