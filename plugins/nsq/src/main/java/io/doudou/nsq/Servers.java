package io.doudou.nsq;

import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.nsq.address.Address;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The nsqd of a system: the configured ones, and those that nsqlookupd names. Thread-safe. */
final class Servers implements AutoCloseable {

    private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(2);

    /** A server that could not be reached is tried last for this long. */
    private static final long AVOIDED_NANOS = Duration.ofSeconds(5).toNanos();

    private final List<Address> configured;
    private final List<Http> lookupds;
    private final Function<Address, Nsqd> opening;
    private final Ticker ticker;
    private final Worker lookup;
    private final Map<Nsqd, Long> failedNanos = new ConcurrentHashMap<>();

    /** Spreads the publishers of several processes over the servers. */
    private final int seed;

    // Guarded by this.
    private final Map<Address, Nsqd> byAddress = new HashMap<>();

    private volatile List<Nsqd> all = List.of();
    private volatile boolean hasLookedUp;

    Servers(
            Settings settings,
            Function<Address, Nsqd> opening,
            Ticker ticker,
            RandomGenerator random,
            Workers workers) {
        var lookupdUrls = PluginOptions.list(settings.get(NsqOptions.LOOKUPD));
        var addresses =
                PluginOptions.list(settings.get(NsqOptions.ADDRESS, PluginOptions.BROKER_ADDRESS));
        var isDefault = addresses.isEmpty() && lookupdUrls.isEmpty();
        this.configured =
                (isDefault ? List.of("127.0.0.1") : addresses)
                        .stream().map(Address::of).distinct().toList();
        this.lookupds =
                lookupdUrls.stream()
                        .map(url -> new Http("nsqlookupd", url(url), settings))
                        .toList();
        this.opening = opening;
        this.ticker = ticker;
        this.seed = random.nextInt();
        this.lookup = workers.create("nsq-lookup", this::lookUpLater);
        this.hasLookedUp = lookupds.isEmpty();
        update(List.of());
    }

    private static String url(String address) {
        var url = (address.contains("://") ? address : "http://" + address).replaceFirst("/$", "");
        return address.contains(":") ? url : url + ":4161";
    }

    /** The configured servers come first. Never empty: it throws {@link Unreachable} instead. */
    List<Nsqd> all() {
        if (!hasLookedUp || all.isEmpty()) {
            hasLookedUp = true;
            lookup.start();
            lookUp();
        }
        var known = all;
        if (known.isEmpty()) {
            throw new Unreachable(
                    "nsqlookupd knows no nsqd: start one with --lookupd-tcp-address, or check"
                            + " GDD_NSQ_LOOKUPD");
        }
        return known;
    }

    /**
     * Offers work to one server after another, until one has done it.
     *
     * @return false when all have declined
     * @throws Unreachable when none has done it, and one could not be reached
     */
    boolean offer(Predicate<Nsqd> work) {
        Unreachable failure = null;
        for (var server : inOrderOfUse()) {
            try {
                if (work.test(server)) {
                    return true;
                }
            } catch (Unreachable away) {
                avoid(server);
                failure = failure == null ? away : failure;
            } catch (Unknown silent) {
                avoid(server);
                throw silent;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return false;
    }

    /** Notes a server that could not be reached. */
    void avoid(Nsqd server) {
        failedNanos.put(server, ticker.nanos());
    }

    /** Those that have not failed lately. */
    List<Nsqd> responding() {
        return inOrderOfUse().stream().filter(it -> !failedNanos.containsKey(it)).toList();
    }

    /** Whether a publisher may ever change its server. */
    boolean maySwitch() {
        return configured.size() > 1 || !lookupds.isEmpty();
    }

    private List<Nsqd> inOrderOfUse() {
        if (failedNanos.isEmpty()) {
            return all();
        }
        failedNanos.values().removeIf(nanos -> ticker.nanos() - nanos > AVOIDED_NANOS);
        var avoided = Set.copyOf(failedNanos.keySet());
        return all().stream().sorted(Comparator.comparing(avoided::contains)).toList();
    }

    private void lookUpLater() throws InterruptedException {
        ticker.sleep(LOOKUP_INTERVAL);
        try {
            lookUp();
        } catch (Unreachable reported) {
            // Health has it, and so has each caller that needs a server.
        }
    }

    /** Each nsqlookupd may know only some. While none responds, the last list holds. */
    private void lookUp() {
        var found = new ArrayList<Address>();
        var failures = new ArrayList<Unreachable>();
        for (var lookupd : lookupds) {
            try {
                lookupd.get("/nodes")
                        .objects("producers")
                        .forEach(each -> found.add(Nsqd.addressIn(each)));
            } catch (Unreachable away) {
                failures.add(away);
            }
        }
        if (!found.isEmpty()) {
            update(withoutConfigured(found));
        }
        if (failures.isEmpty()) {
            lookup.recovered();
            return;
        }
        lookup.hindered(String.valueOf(failures.getFirst().getMessage()));
        if (all.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /** A configured server may be announced under another name, and must not count twice. */
    private List<Address> withoutConfigured(List<Address> found) {
        var aliases =
                all.stream()
                        .limit(configured.size())
                        .flatMap(server -> server.announced().stream())
                        .toList();
        return found.stream().filter(each -> !aliases.contains(each)).toList();
    }

    private synchronized void update(List<Address> found) {
        var spread =
                found.stream()
                        .sorted(Comparator.comparingInt(each -> each.hashCode() * (seed | 1)));
        var addresses = Stream.concat(configured.stream(), spread).distinct().toList();
        for (var gone : List.copyOf(byAddress.keySet())) {
            if (!addresses.contains(gone)) {
                Objects.requireNonNull(byAddress.remove(gone)).close();
            }
        }
        all = addresses.stream().map(each -> byAddress.computeIfAbsent(each, opening)).toList();
    }

    @Override
    public synchronized void close() {
        lookupds.forEach(Http::close);
        all.forEach(Nsqd::close);
    }
}
