package io.doudou.gossip;

import io.doudou.gossip.MemberEvent.MemberDied;
import io.doudou.gossip.MemberEvent.MemberForgotten;
import io.doudou.gossip.MemberEvent.MemberJoined;
import io.doudou.gossip.MemberEvent.MemberLeft;
import io.doudou.gossip.MemberEvent.MemberRecovered;
import io.doudou.gossip.MemberEvent.MemberSuspected;
import io.doudou.gossip.MemberEvent.MemberUpdated;
import io.doudou.gossip.Timers.Timer;
import io.doudou.gossip.wire.Address;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Reconnects parts of a cluster that were separated: remembers the addresses of former members, and
 * tries them and the seeds at a low rate.
 *
 * <p>A seed that goes away is tried often for a minute, because it is probably restarting and knows
 * no other member: until it is found, new nodes would join it and form a second cluster. While none
 * of the configured seeds is a member, the same is done for every member that goes away.
 *
 * <p>memberlist forgets a member some time after its death, so the halves of a cluster that were
 * separated for longer never find each other again. Here one response is enough: an exchange with
 * one member of the other half brings all of it. In a cluster of more than ten, each member skips
 * attempts at random, so that the total rate stays that of ten.
 */
final class Reconnector {

    /** Up to this many members search at the full rate. */
    private static final int FULL_RATE_MEMBERS = 10;

    /** A dead member is tried at the full rate for this long; one that left, only rarely. */
    private static final long FRESH_NANOS = Duration.ofMinutes(10).toNanos();

    /** For this long after it went away a seed is assumed to be restarting. */
    private static final long RESTART_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long RESTART_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /** How many addresses are tried at a time while members may be restarting. */
    private static final int RESTARTS_PER_ATTEMPT = 3;

    private static final long STALE_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long FORGOTTEN_NANOS = Duration.ofDays(3).toNanos();

    private final SharedParts parts;
    private final Exchanges exchanges;
    private final RandomGenerator random;
    private final Address ownAddress;
    private final long intervalNanos;
    private final int rememberedMax;
    private final Timer timer = new Timer(this::reconnect);

    private final Map<Address, FormerMember> absent = new LinkedHashMap<>();
    private List<Address> seeds = List.of();

    /** The address of a former member. */
    private static final class FormerMember {
        final String name;
        final long sinceNanos;
        final boolean left;
        long nextNanos;

        FormerMember(String name, long sinceNanos, boolean left) {
            this.name = name;
            this.sinceNanos = sinceNanos;
            this.left = left;
            this.nextNanos = sinceNanos;
        }
    }

    Reconnector(Setup setup, SharedParts parts, Exchanges exchanges, RandomGenerator random) {
        this.parts = parts;
        this.exchanges = exchanges;
        this.random = random;
        this.ownAddress = setup.self().address();
        this.intervalNanos = setup.profile().reunionInterval().toNanos();
        this.rememberedMax = setup.limits().rememberedMax();
    }

    void start(long nowNanos) {
        parts.timers().set(timer, nowNanos + random.nextLong(intervalNanos) + 1);
    }

    /** Replaces the seed addresses, at which members are expected. */
    void seeds(List<Address> addresses) {
        seeds = List.copyOf(addresses);
    }

    /** Updates the list of former members. */
    void changed(long nowNanos, MemberEvent event) {
        switch (event) {
            case MemberJoined(var member) -> found(member);
            case MemberDied(var member) -> remember(nowNanos, member, false);
            case MemberLeft(var member) -> remember(nowNanos, member, true);
            case MemberForgotten _, MemberUpdated _, MemberSuspected _, MemberRecovered _ -> {}
        }
    }

    int remembered() {
        return absent.size();
    }

    private void found(Member member) {
        absent.remove(member.address());
        absent.values().removeIf(former -> former.name.equals(member.name()));
    }

    private void remember(long nowNanos, Member member, boolean left) {
        var address = member.address();
        absent.remove(address);
        if (absent.size() >= rememberedMax) {
            absent.remove(absent.keySet().iterator().next());
        }
        if (!address.equals(ownAddress)) {
            absent.put(address, new FormerMember(member.name(), nowNanos, left));
            parts.timers().set(timer, Math.min(timer.atNanos(), nextNanos(nowNanos)));
        }
    }

    private long nextNanos(long nowNanos) {
        var interval = intervalNanos;
        if (!restarting(nowNanos).isEmpty()) {
            interval = Math.min(interval, RESTART_INTERVAL_NANOS);
        }
        return nowNanos + interval / 2 + random.nextLong(interval);
    }

    /**
     * Addresses of members that went away a short time ago and would not find the cluster by
     * themselves.
     */
    private List<Address> restarting(long nowNanos) {
        var hasSeed = seeds.isEmpty() || seeds.stream().anyMatch(this::isPresent);
        var candidates = new ArrayList<Address>();
        absent.forEach((address, former) -> {
            var isRecent = nowNanos - former.sinceNanos < RESTART_NANOS;
            if (isRecent && (!hasSeed || seeds.contains(address))) {
                candidates.add(address);
            }
        });
        return candidates;
    }

    private boolean isPresent(Address seed) {
        var entry = parts.table().at(seed);
        return seed.equals(ownAddress) || (entry != null && entry.isPresent());
    }

    private void reconnect(long nowNanos) {
        parts.timers().set(timer, nextNanos(nowNanos));
        if (parts.rules().isLeaving()) {
            return;
        }
        if (nowNanos - 2 * intervalNanos < parts.rules().conflictOnSelfNanos()) {
            // Another node has recently claimed this node's name; the claim may be gone by now.
            exchanges.exchangeWithRandomMember(nowNanos);
        }
        absent.values().removeIf(former -> nowNanos - former.sinceNanos > FORGOTTEN_NANOS);
        var restarting = restarting(nowNanos);
        if (!restarting.isEmpty()) {
            tryRandom(nowNanos, restarting, RESTARTS_PER_ATTEMPT);
        } else {
            tryRandom(nowNanos, candidates(nowNanos), 1);
        }
    }

    private void tryRandom(long nowNanos, List<Address> candidates, int count) {
        if (candidates.isEmpty() || !itIsMyTurn()) {
            return;
        }
        for (int i = 0; i < count && !candidates.isEmpty(); i++) {
            var address = candidates.remove(random.nextInt(candidates.size()));
            tried(nowNanos, address);
            exchanges.join(nowNanos, address);
        }
    }

    private List<Address> candidates(long nowNanos) {
        var candidates = new ArrayList<Address>();
        for (var seed : seeds) {
            if (!isPresent(seed)) {
                candidates.add(seed);
            }
        }
        absent.forEach((address, former) -> {
            if (former.nextNanos <= nowNanos && !candidates.contains(address)) {
                candidates.add(address);
            }
        });
        return candidates;
    }

    private boolean itIsMyTurn() {
        return random.nextInt(Math.max(1, parts.table().present())) < FULL_RATE_MEMBERS;
    }

    private void tried(long nowNanos, Address address) {
        var former = absent.get(address);
        if (former != null) {
            boolean fresh = !former.left && nowNanos - former.sinceNanos < FRESH_NANOS;
            former.nextNanos = nowNanos + (fresh ? 0 : STALE_PAUSE_NANOS);
        }
    }
}
