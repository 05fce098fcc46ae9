package io.doudou.management.recording;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Objects;

/**
 * Parts that are kept longer than the recent ones, in groups of similar ones. The largest group
 * gives way first, so a frequent failure never pushes out a rare one. Thread-safe.
 */
final class KeptParts {

    private static final int GROUPS_MAX = 512;

    private final int bytesMax;
    private final int groupPartsMax;

    // Guarded by this. The group that was added to longest ago comes first.
    private final LinkedHashMap<Long, Group> groups = new LinkedHashMap<>();
    private int bytes;

    private static final class Group {
        final ArrayDeque<TracePart> parts = new ArrayDeque<>(2);
        int bytes;
    }

    KeptParts(int bytesMax, int groupPartsMax) {
        this.bytesMax = bytesMax;
        this.groupPartsMax = groupPartsMax;
    }

    /** Adds a part; false if its group has it already. */
    synchronized boolean add(long key, TracePart part) {
        var group = Objects.requireNonNullElseGet(groups.get(key), Group::new);
        if (group.parts.contains(part)) {
            return false;
        }
        groups.putLast(key, group);
        group.parts.add(part);
        group.bytes += part.bytes();
        bytes += part.bytes();
        if (group.parts.size() > groupPartsMax) {
            removeOldest(key);
        }
        while (groups.size() > GROUPS_MAX) {
            bytes -= groups.pollFirstEntry().getValue().bytes;
        }
        while (bytes > bytesMax) {
            removeOldest(largest());
        }
        return true;
    }

    /** The group with the most parts; of several, the one that was added to longest ago. */
    private long largest() {
        long largest = 0;
        int most = 0;
        for (var group : groups.entrySet()) {
            if (group.getValue().parts.size() > most) {
                most = group.getValue().parts.size();
                largest = group.getKey();
            }
        }
        return largest;
    }

    private void removeOldest(long key) {
        var group = Objects.requireNonNull(groups.get(key));
        int freed = group.parts.remove().bytes();
        group.bytes -= freed;
        bytes -= freed;
        if (group.parts.isEmpty()) {
            groups.remove(key);
        }
    }

    synchronized void all(Collection<TracePart> found) {
        groups.values().forEach(group -> found.addAll(group.parts));
    }
}
