package io.doudou.gossip;

import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Alive;
import io.doudou.gossip.wire.NodeState;
import io.doudou.gossip.wire.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * All known members, including those that are dead or have left until their entry is deleted; also
 * the order in which they are probed.
 */
final class MemberTable {

    // Below this many entries for each wanted member, shuffling is better than picking at random.
    private static final int PICKS_PER_WANTED = 3;

    // A round of probes takes hours in a large cluster, too long for dead entries to stay.
    private static final int PROBES_PER_DROP = 128;

    private final Map<String, Entry> byName = new HashMap<>();
    // If several names were seen at one address, the latest.
    private final Map<Address, Entry> byAddress = new HashMap<>();
    private final List<Entry> order = new ArrayList<>();
    private final Map<Status, Integer> counts = new EnumMap<>(Status.class);
    private final List<Entry> chosen = new ArrayList<>();
    private final RandomGenerator random;
    private final String ownName;
    private final long dropAfterNanos;
    private int probeIndex;
    private int gossipIndex;
    private int probesSinceDrop;

    /**
     * @param ownName the entry that is never deleted
     * @param dropAfterNanos how long entries of dead members and of those that left stay
     */
    MemberTable(String ownName, RandomGenerator random, long dropAfterNanos) {
        this.ownName = ownName;
        this.random = random;
        this.dropAfterNanos = dropAfterNanos;
    }

    /** The number of entries of any status: the n of all formulas. */
    int size() {
        return order.size();
    }

    int count(Status status) {
        return counts.getOrDefault(status, 0);
    }

    /** The number of members that are alive or suspect. */
    int present() {
        return count(Status.ALIVE) + count(Status.SUSPECT);
    }

    @Nullable Entry find(String name) {
        return byName.get(name);
    }

    /** Whether some entry is at this address. */
    boolean knows(Address address) {
        return byAddress.containsKey(address);
    }

    /** The member that was last seen at this address. */
    @Nullable Entry at(Address address) {
        return byAddress.get(address);
    }

    /** Adds a dead entry at a random position, so that new members are not all probed last. */
    Entry add(Alive alive, long nowNanos) {
        var entry = new Entry(alive, nowNanos);
        byName.put(entry.name(), entry);
        byAddress.put(entry.address(), entry);
        counts.merge(Status.DEAD, 1, Integer::sum);
        order.add(entry);
        Collections.swap(order, order.size() - 1, random.nextInt(order.size()));
        return entry;
    }

    void update(Entry entry, Alive alive) {
        if (!entry.address().equals(alive.address())) {
            byAddress.remove(entry.address(), entry);
        }
        byAddress.put(alive.address(), entry);
        entry.update(alive);
    }

    void status(Entry entry, Status status, long nowNanos) {
        counts.merge(entry.status(), -1, Integer::sum);
        counts.merge(status, 1, Integer::sum);
        entry.status(status, nowNanos);
    }

    /**
     * The next member to probe that matches the filter. At the end of the order, it is shuffled.
     * Old entries are deleted then, and in a large table also on the way.
     *
     * @param forgotten receives each deleted entry
     */
    @Nullable Entry nextToProbe(long nowNanos, Predicate<Entry> filter, Consumer<Entry> forgotten) {
        if (++probesSinceDrop >= PROBES_PER_DROP && present() < size()) {
            drop(nowNanos, forgotten);
        }
        for (int skipped = 0; skipped <= order.size(); skipped++) {
            if (probeIndex >= order.size()) {
                drop(nowNanos, forgotten);
                shuffle(order, order.size());
                probeIndex = 0;
            }
            var entry = order.get(probeIndex++);
            if (filter.test(entry)) {
                return entry;
            }
        }
        return null;
    }

    /**
     * Up to this many random entries that match the filter.
     *
     * @return valid until the next call
     */
    List<Entry> choose(int wanted, Predicate<Entry> filter) {
        chosen.clear();
        if (order.size() < PICKS_PER_WANTED * wanted) {
            chooseOfAll(wanted, filter);
        } else {
            choosePicking(wanted, filter);
        }
        return chosen;
    }

    /**
     * The next entries that match the filter, round-robin in a random order, so that no member of a
     * small cluster is missed.
     *
     * @return valid until the next call
     */
    List<Entry> chooseInTurn(int wanted, Predicate<Entry> filter) {
        chosen.clear();
        for (int i = 0; i < order.size() && chosen.size() < wanted; i++) {
            gossipIndex = gossipIndex + 1 < order.size() ? gossipIndex + 1 : 0;
            var entry = order.get(gossipIndex);
            if (filter.test(entry)) {
                chosen.add(entry);
            }
        }
        return chosen;
    }

    /** A snapshot for the application. */
    List<Member> members() {
        return order.stream().map(Entry::member).toList();
    }

    /** A snapshot for another member. */
    List<NodeState> nodeStates() {
        var nodeStates = new ArrayList<NodeState>(order.size());
        for (var entry : order) {
            nodeStates.add(entry.nodeState());
        }
        return nodeStates;
    }

    void forEach(Consumer<Entry> action) {
        order.forEach(action);
    }

    private void chooseOfAll(int wanted, Predicate<Entry> filter) {
        for (var entry : order) {
            if (filter.test(entry)) {
                chosen.add(entry);
            }
        }
        int taken = Math.min(wanted, chosen.size());
        shuffle(chosen, taken);
        chosen.subList(taken, chosen.size()).clear();
    }

    private void choosePicking(int wanted, Predicate<Entry> filter) {
        int picks = PICKS_PER_WANTED * order.size();
        for (int i = 0; i < picks && chosen.size() < wanted; i++) {
            var entry = order.get(random.nextInt(order.size()));
            if (filter.test(entry) && !chosen.contains(entry)) {
                chosen.add(entry);
            }
        }
    }

    /** Moves random elements to the front; the others stay in some order. */
    private void shuffle(List<Entry> list, int shuffled) {
        for (int i = 0; i < shuffled; i++) {
            Collections.swap(list, i, i + random.nextInt(list.size() - i));
        }
    }

    private void drop(long nowNanos, Consumer<Entry> forgotten) {
        probesSinceDrop = 0;
        int probed = probeIndex;
        int kept = 0;
        for (int i = 0; i < order.size(); i++) {
            var entry = order.get(i);
            if (staysUntil(entry) >= nowNanos) {
                order.set(kept++, entry);
            } else {
                probeIndex -= i < probed ? 1 : 0;
                remove(entry);
                forgotten.accept(entry);
            }
        }
        order.subList(kept, order.size()).clear();
    }

    private long staysUntil(Entry entry) {
        boolean stays = entry.isPresent() || entry.name().equals(ownName);
        return stays ? Long.MAX_VALUE : entry.sinceNanos() + dropAfterNanos;
    }

    private void remove(Entry entry) {
        byName.remove(entry.name());
        byAddress.remove(entry.address(), entry);
        counts.merge(entry.status(), -1, Integer::sum);
    }
}
