package io.doudou.redis;

import io.doudou.redis.HeldEntries.Held;
import io.doudou.redis.stream.EntryId;
import io.doudou.redis.stream.PendingEntries;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the order of each key among the members of a queue. Not thread-safe.
 *
 * <p>A group hands out entries in order. So when a member holds an entry, every earlier one is
 * acknowledged or pending, and the entry may be delivered once no other member has an earlier
 * pending one with its key. No locks are needed: the pending entries of a crashed member hold their
 * keys until they are taken over. The oldest pending entry never waits, so members cannot deadlock.
 */
final class KeyOrder {

    private final PendingEntries pending;
    private final HeldEntries held;

    /** The keys of the pending entries of other members. */
    private final Map<EntryId, Optional<String>> keys = new HashMap<>();

    KeyOrder(PendingEntries pending, HeldEntries held) {
        this.pending = pending;
        this.held = held;
    }

    /** Returns the entries that may be delivered now. Asks the server only if one has a key. */
    List<Held> ready(List<Held> waiting) {
        if (waiting.stream().allMatch(each -> each.key().isEmpty())) {
            return waiting;
        }
        refresh(waiting.getLast().id());
        var first = new HashMap<String, EntryId>();
        keys.forEach((id, key) ->
                key.ifPresent(name -> first.merge(name, id, (a, b) -> a.compareTo(b) < 0 ? a : b)));
        return waiting.stream()
                .filter(each ->
                        each.key()
                                .map(first::get)
                                .filter(id -> id.compareTo(each.id()) < 0)
                                .isEmpty())
                .toList();
    }

    private void refresh(EntryId last) {
        var others = pending.upTo(last).stream().filter(id -> !held.contains(id)).toList();
        keys.keySet().retainAll(new HashSet<>(others));
        var unknown = others.stream().filter(id -> !keys.containsKey(id)).toList();
        if (!unknown.isEmpty()) {
            var headers = pending.headers(unknown);
            for (int i = 0; i < unknown.size(); i++) {
                keys.put(unknown.get(i), headers.get(i).flatMap(MessageEncoding::key));
            }
        }
    }
}
