package io.doudou.gateway.routing;

import io.doudou.http.text.Percent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Decides which service owns each route. Used by one thread.
 *
 * <p>Claims are granted by age, unless they would take requests from a granted claim of another
 * service. The age is the start time of the oldest node with the route, so gateways agree without
 * talking to each other. A gateway remembers it beyond that node's end; one that starts later sees
 * only the nodes that still run.
 *
 * <p>The services of the gateway's own system come before all others. Among them, age decides only
 * between equal routes, which one is handing to another. Where routes merely overlap, the one with
 * the first fixed segment gets the request, as within one service.
 *
 * <p>A service without nodes keeps its routes for {@link #HOLD}. After that they yield to any other
 * service, and otherwise answer with 503 until {@link #MEMORY} has passed.
 */
final class Claims {

    static final Duration HOLD = Duration.ofMinutes(1);
    static final Duration MEMORY = Duration.ofHours(1);

    private static final Comparator<Claim> OLDEST_FIRST =
            Comparator.comparingLong(Claim::sinceMillis)
                    .thenComparing(claim -> claim.key().service())
                    .thenComparing(Claim::pattern)
                    .thenComparing(claim -> claim.key().method());

    private final List<Prefix> prefixes;
    private final Set<String> system;
    private final BiPredicate<String, String> isOwn;
    private Map<Claim.Key, Claim> known = Map.of();
    private final Map<Claim.Key, Long> vacantSinceNanos = new HashMap<>();

    /**
     * The outcome of all claims.
     *
     * @param granted the oldest first
     * @param abandoned those of {@code granted} whose service has been gone for a long time
     * @param conflicts one sentence for each refused claim
     */
    record Grants(List<Claim> granted, Set<Claim.Key> abandoned, List<String> conflicts) {}

    /** Claims can overlap only within one of these. */
    private record Lane(String method, int segments) {}

    /**
     * @param isOwn whether the gateway itself serves a verb at a path
     */
    Claims(List<Prefix> prefixes, Set<String> system, BiPredicate<String, String> isOwn) {
        this.system = system;
        this.prefixes = prefixes;
        this.isOwn = isOwn;
    }

    Grants update(Map<String, Members.Group> groups, long nowNanos) {
        var all = new HashMap<Claim.Key, Claim>();
        groups.forEach((service, group) -> group.members().forEach(it -> add(all, service, it)));
        vacantSinceNanos.keySet().removeAll(all.keySet());
        for (var before : known.values()) {
            var group = groups.get(before.key().service());
            if (!all.containsKey(before.key()) && (group == null || !group.isSettled())) {
                keepVacant(all, before, nowNanos);
            }
        }
        var grants = grant(all, nowNanos);
        known = all;
        vacantSinceNanos.keySet().retainAll(all.keySet());
        return grants;
    }

    /** Whether the result will change with time alone. */
    boolean isExpiring() {
        return !vacantSinceNanos.isEmpty();
    }

    private void add(Map<Claim.Key, Claim> all, String service, Member member) {
        var part = member.description().part(service).orElse(null);
        if (part == null) {
            return;
        }
        for (var route : part.routes()) {
            if (!route.path().isEmpty()) {
                var key = new Claim.Key(service, route.method(), PathShape.of(route.path()));
                add(all, key, route, part.root(), member);
            }
            if (!route.grpc().isEmpty()) {
                var key = new Claim.Key(service, Claim.GRPC, PathShape.of(route.grpc()));
                add(all, key, route, part.root(), member);
            }
        }
    }

    private void add(
            Map<Claim.Key, Claim> all,
            Claim.Key key,
            PublicRoute route,
            String root,
            Member member) {
        var started = member.description().startedMillis();
        var other = all.get(key);
        if (other == null) {
            var before = known.get(key);
            var since = before == null ? started : Math.min(started, before.sinceMillis());
            all.put(key, new Claim(key, route, root, new ArrayList<>(List.of(member)), since));
            return;
        }
        // Versions of an interface have a route twice. The mark of a request names the path
        // without the root path, so a node that splits it elsewhere would refuse the request.
        var members = other.members();
        if (!members.getLast().node().equals(member.node()) && root.equals(other.root())) {
            members.add(member);
        }
        var since = Math.min(started, other.sinceMillis());
        all.put(key, new Claim(key, other.route().and(route), other.root(), members, since));
    }

    private void keepVacant(Map<Claim.Key, Claim> all, Claim before, long nowNanos) {
        var key = before.key();
        vacantSinceNanos.putIfAbsent(key, nowNanos);
        if (!isVacantFor(key, MEMORY, nowNanos)) {
            all.put(
                    key,
                    new Claim(key, before.route(), before.root(), List.of(), before.sinceMillis()));
        }
    }

    private boolean isVacantFor(Claim.Key key, Duration time, long nowNanos) {
        return nowNanos - vacantSinceNanos.getOrDefault(key, nowNanos) >= time.toNanos();
    }

    /** Removes the abandoned claims that yield from {@code all}. */
    private Grants grant(Map<Claim.Key, Claim> all, long nowNanos) {
        var abandoned = new HashSet<>(all.keySet());
        abandoned.removeIf(key -> !isVacantFor(key, HOLD, nowNanos));
        var order =
                Comparator.<Claim, Boolean>comparing(claim -> abandoned.contains(claim.key()))
                        .thenComparing(claim -> !isOfSystem(claim))
                        .thenComparing(claim -> isOfSystem(claim) && claim.members().isEmpty())
                        .thenComparing(OLDEST_FIRST);
        var lanes = new HashMap<Lane, List<Claim>>();
        var granted = new ArrayList<Claim>();
        var conflicts = new ArrayList<String>();
        for (var claim : all.values().stream().sorted(order).toList()) {
            var lane = new Lane(claim.lane(), claim.key().shape().segments().size());
            var earlier = lanes.computeIfAbsent(lane, _ -> new ArrayList<>());
            var isAbandoned = abandoned.contains(claim.key());
            var obstacle = reservation(claim).or(() -> rival(claim, earlier, isAbandoned));
            if (obstacle.isEmpty()) {
                earlier.add(claim);
                granted.add(claim);
            } else if (claim.members().isEmpty()) {
                all.remove(claim.key());
            } else {
                conflicts.add(claim.text() + " is not routed: " + obstacle.get());
            }
        }
        return new Grants(granted, abandoned, conflicts);
    }

    private Optional<String> reservation(Claim claim) {
        if (RouteTable.isManagement(claim.pattern())) {
            return Optional.of("management pages use that path; change it");
        }
        // Escaped, because a pattern is no request, and one that cannot be decoded would throw.
        if (isOwn.test(claim.key().method(), Percent.encodePath(claim.pattern()))) {
            return Optional.of("the gateway serves that path itself; change one of them");
        }
        return prefixes.stream()
                .filter(prefix -> !prefix.isCatchAll() && prefix.covers(claim.pattern()))
                .findFirst()
                .map(prefix ->
                        "%s gives %s to %s; change one of them"
                                .formatted(
                                        RoutingOptions.PREFIXES.key(),
                                        prefix.path(),
                                        prefix.service()));
    }

    private boolean isOfSystem(Claim claim) {
        return system.contains(claim.key().service());
    }

    private boolean competes(Claim claim, Claim other, boolean yields) {
        var shape = claim.key().shape();
        var others = other.key().shape();
        if (yields) {
            return shape.overlaps(others);
        }
        return isOfSystem(claim) ? shape.equals(others) : shape.shadows(others);
    }

    private Optional<String> rival(Claim claim, List<Claim> earlier, boolean yields) {
        for (var other : earlier) {
            if (competes(claim, other, yields)
                    && !other.key().service().equals(claim.key().service())) {
                if (isOfSystem(other) && !isOfSystem(claim)) {
                    return Optional.of(
                            other.text() + " belongs to the gateway's system; change the path");
                }
                return Optional.of(
                        other.text()
                                + " was there first; change a path, or give one service a root"
                                + " path"
                                + disagreement(claim, other));
            }
        }
        return Optional.empty();
    }

    /** Only this gateway's memory says that the owner was first, once its old nodes are gone. */
    private static String disagreement(Claim refused, Claim owner) {
        return runningSince(refused) < runningSince(owner)
                ? ". Gateways can disagree: one that starts now sends these requests to "
                        + refused.key().service()
                        + ", unless "
                        + RoutingOptions.SERVICES.key()
                        + " leaves that service out"
                : "";
    }

    private static long runningSince(Claim claim) {
        return claim.members().stream()
                .mapToLong(it -> it.description().startedMillis())
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
