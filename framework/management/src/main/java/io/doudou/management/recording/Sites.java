package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;

/**
 * The table of sites. Names come from the program at run time, so their number is limited; the rest
 * is counted together. Thread-safe; look-ups take no lock.
 */
final class Sites {

    static final String OTHER = "(other)";

    /** For each kind of work. */
    static final int SITES_MAX = 200;

    /** How many more there may be for the other methods of a target. */
    private static final int TARGETS_MAX = 50;

    /** The same for calls, because a gateway calls every service. */
    private static final int CALLED_TARGETS_MAX = 250;

    /** The most services of one process whose history has durations. */
    private static final int TIMED_HISTORIES_MAX = 32;

    private final Map<String, History> servedHistories = new ConcurrentHashMap<>();
    private final Map<String, History> calledHistories = new ConcurrentHashMap<>();
    private final Set<String> addressNames = ConcurrentHashMap.newKeySet();

    /** The latest sites of calls, by the hash of their names. A lost update does no harm. */
    private final @Nullable Site[] calls = new Site[64];

    private final Map<Site.Key, Site> sites = new ConcurrentHashMap<>();
    private final Instant recordingStart;
    private final Predicate<String> isOutside;
    private final AtomicIntegerArray counts = new AtomicIntegerArray(Span.Kind.values().length);

    Sites(Instant recordingStart, Predicate<String> isOutside) {
        this.recordingStart = recordingStart;
        this.isOutside = isOutside;
    }

    Site of(Span.Kind kind, String service, String name, String target) {
        return of(
                new Site.Key(kind, Texts.name(service), Texts.name(name), Texts.name(target), ""));
    }

    /** The site of a call to a node; usually found without making a key. */
    Site ofCall(String service, String method, String target, String address) {
        int index =
                (service.hashCode() + method.hashCode() + target.hashCode()) & (calls.length - 1);
        var site = calls[index];
        if (site == null
                || !site.key().name().equals(method)
                || !site.key().target().equals(target)
                || !site.key().service().equals(service)) {
            noteAddress(target, address);
            site = of(Span.Kind.CALL, service, method, target);
            calls[index] = site;
        }
        return site;
    }

    /** A gateway names the fixed address of a prefix by its host, port and path. */
    private void noteAddress(String target, String address) {
        int from = address.indexOf("://") + 3;
        int length = address.length() - from;
        var isAddress =
                length > 0
                        && target.regionMatches(0, address, from, length)
                        && (target.length() == length || target.charAt(length) == '/');
        if (isAddress && addressNames.size() < CALLED_TARGETS_MAX) {
            addressNames.add(Texts.name(target));
        }
    }

    Site of(Site.Key key) {
        var site = within(key, SITES_MAX);
        if (site != null) {
            return site;
        }
        var kind = key.kind();
        int targetsMax = kind == Span.Kind.CALL ? CALLED_TARGETS_MAX : TARGETS_MAX;
        site =
                within(
                        new Site.Key(kind, key.service(), OTHER, key.target(), ""),
                        SITES_MAX + targetsMax);
        if (site == null) {
            site = always(new Site.Key(kind, OTHER, OTHER, OTHER, ""));
        }
        return new Site(key, site.isOutside(), false, site.meter(), site.totals());
    }

    /** A site that the code declares, and that is therefore not limited. */
    Site always(Site.Key key) {
        return sites.computeIfAbsent(key, this::create);
    }

    private @Nullable Site within(Site.Key key, int limit) {
        var known = sites.get(key);
        int kind = index(key.kind());
        if (known != null || counts.get(kind) >= limit) {
            return known;
        }
        return sites.computeIfAbsent(
                key,
                _ -> {
                    counts.incrementAndGet(kind);
                    return create(key);
                });
    }

    @SuppressWarnings("EnumOrdinal") // Only an index in memory.
    private static int index(Span.Kind kind) {
        return kind.ordinal();
    }

    private Site create(Site.Key key) {
        return Site.of(
                key,
                key.kind() == Span.Kind.CALL && isOutside(key.target()),
                new Meter(recordingStart, history(key)));
    }

    private @Nullable History history(Site.Key key) {
        if (key.kind() == Span.Kind.CALL) {
            return calledHistories.computeIfAbsent(key.target(), _ -> new History(false));
        }
        var isTimed = servedHistories.size() < TIMED_HISTORIES_MAX;
        return key.kind() == Span.Kind.REQUEST && !key.name().equals(ServedRoutes.NO_ROUTE)
                ? servedHistories.computeIfAbsent(key.service(), _ -> new History(isTimed))
                : null;
    }

    /** The last hour of the requests that a service has served here, or of the calls to it. */
    SortedMap<Long, Traffic> history(Span.Kind kind, String service, long nowNanos) {
        var kept = (kind == Span.Kind.CALL ? calledHistories : servedHistories).get(service);
        if (kept == null) {
            return new TreeMap<>();
        }
        var whole = kept.copy();
        all().stream()
                .filter(site -> history(site.key()) == kept)
                .forEach(site -> site.meter().addLatestTo(whole));
        return whole.steps(recordingStart.plusNanos(nowNanos).getEpochSecond());
    }

    boolean isOutside(String service) {
        return addressNames.contains(service) || isOutside.test(service);
    }

    List<Site> all() {
        return List.copyOf(sites.values());
    }
}
