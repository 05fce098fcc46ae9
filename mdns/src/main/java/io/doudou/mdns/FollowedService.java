package io.doudou.mdns;

import io.doudou.registry.Service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A service that this program uses, and its nodes on the network. Guarded by its owner. */
final class FollowedService {

    final String name;
    final Map<String, Seen> nodes = new HashMap<>();

    /** When this program last looked it up. */
    long usedNanos;

    /** The number of open watches, which keep the service in use. */
    int watches;

    /** When a look-up last sent a query. */
    long searchedNanos;

    boolean isSearched;

    /** When any query was last sent. */
    long askedNanos;

    /** When a node last responded or announced itself; before {@link #searchedNanos} if never. */
    long heardNanos;

    /** Whether a goodbye for a node arrived, which may be forged. */
    boolean isDoubted;

    /** Whether a warning was logged that not all of its nodes are kept. */
    boolean isWarned;

    /** When missed responses are counted next, and another query may be sent. */
    long nextNanos;

    FollowedService(String name, long now) {
        this.name = name;
        this.usedNanos = now;
        this.nextNanos = now;
        this.searchedNanos = now;
        this.heardNanos = now - 1;
    }

    /** Ids of the nodes that have not responded since the last query. */
    List<String> silent() {
        return nodes.entrySet().stream()
                .filter(node -> node.getValue().heardNanos - askedNanos < 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A node of another program. */
    static final class Seen {
        final AnnouncedInstance told;
        final Service service;
        long heardNanos;
        int misses;

        Seen(AnnouncedInstance told, Service service, long now) {
            this.told = told;
            this.service = service;
            this.heardNanos = now;
        }
    }
}
