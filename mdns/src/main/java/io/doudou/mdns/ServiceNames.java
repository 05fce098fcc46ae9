package io.doudou.mdns;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Collects the service names that arrive in response to a list query. Guarded by its owner. */
final class ServiceNames {

    static final int NAMES_MAX = 10_000;

    private final Domains domains;

    /** The time at which each name was last received. */
    private final Map<String, Long> names = new LinkedHashMap<>();

    private boolean isAsked;
    private long heardNanos;

    ServiceNames(Domains domains) {
        this.domains = domains;
    }

    /** Clears the list before a new request. */
    void ask(long now) {
        names.values().removeIf(told -> told - now < 0);
        isAsked = true;
        heardNanos = now - 1;
    }

    /** When an entry last arrived; earlier than the request if none did. */
    long heardNanos() {
        return heardNanos;
    }

    /** Adds the instance if it is an entry of the service list. */
    void hear(AnnouncedInstance told, long now) {
        var name = domains.within(told.name()).orElse("");
        var suffix = "." + NodeRecords.LIST;
        if (!isAsked || told.isGone() || !name.endsWith(suffix)) {
            return;
        }
        var service = name.substring(0, name.length() - suffix.length());
        if (names.size() < NAMES_MAX || names.containsKey(service)) {
            names.put(service, now);
            heardNanos = now;
        }
    }

    /** The names since the request, sorted. */
    List<String> names() {
        return List.copyOf(new TreeSet<>(names.keySet()));
    }
}
