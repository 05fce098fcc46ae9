package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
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
                key.kind() == Span.Kind.CALL && isOutside.test(key.target()),
                new Meter(recordingStart));
    }

    boolean isOutside(String service) {
        return isOutside.test(service);
    }

    List<Site> all() {
        return List.copyOf(sites.values());
    }
}
