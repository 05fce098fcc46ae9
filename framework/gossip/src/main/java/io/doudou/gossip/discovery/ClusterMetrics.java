package io.doudou.gossip.discovery;

import static io.doudou.figure.Metric.counter;
import static io.doudou.figure.Metric.gauge;

import io.doudou.figure.Metric;
import io.doudou.gossip.ClusterStats;
import io.doudou.gossip.MembershipStats;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The metrics of a member, with the names that dashboards use. */
final class ClusterMetrics {

    private static final double NANOS_PER_SECOND = 1e9;

    private ClusterMetrics() {}

    static List<Metric> of(ClusterStats stats) {
        var metrics = new ArrayList<Metric>();
        addMembers(metrics, stats.membership());
        addHealth(metrics, stats.membership());
        addTraffic(metrics, stats.membership());
        var dropped =
                counter(
                        "doudou_gossip_dropped_total",
                        "Dropped messages and connections, by reason.",
                        0);
        stats.drops().forEach((why, count) -> metrics.add(labelled(dropped, why, count)));
        var refused = counter("doudou_gossip_refused_total", "Unreadable messages, by reason.", 0);
        stats.refusals().forEach((why, count) -> metrics.add(labelled(refused, why, count)));
        return metrics;
    }

    private static void addMembers(List<Metric> metrics, MembershipStats stats) {
        var members = gauge("doudou_gossip_members", "Members in the table, by status.", 0);
        metrics.add(members.labelled("status", "alive", stats.alive()));
        metrics.add(members.labelled("status", "suspect", stats.suspect()));
        metrics.add(members.labelled("status", "dead", stats.dead()));
        metrics.add(members.labelled("status", "left", stats.left()));
    }

    private static void addHealth(List<Metric> metrics, MembershipStats stats) {
        metrics.add(gauge("doudou_gossip_health_score", "0 is healthy.", stats.healthScore()));
        metrics.add(
                counter("doudou_gossip_probes_total", "Finished probes.", (double) stats.probes()));
        metrics.add(
                counter(
                        "doudou_gossip_probes_failed_total",
                        "Probes without any response.",
                        (double) stats.probesFailed()));
        metrics.add(
                counter(
                        "doudou_gossip_round_trip_seconds_sum",
                        "Round trips of direct responses.",
                        stats.roundTripNanos() / NANOS_PER_SECOND));
        metrics.add(
                counter(
                        "doudou_gossip_round_trip_seconds_count",
                        "Direct responses.",
                        (double) stats.roundTrips()));
        metrics.add(
                counter(
                        "doudou_gossip_suspicions_total",
                        "How often a member became suspect.",
                        (double) stats.suspicions()));
        metrics.add(
                counter(
                        "doudou_gossip_refutations_total",
                        "How often this node refuted its own suspicion or death.",
                        (double) stats.refutations()));
    }

    private static void addTraffic(List<Metric> metrics, MembershipStats stats) {
        var packets = counter("doudou_gossip_packets_total", "Datagrams.", 0);
        metrics.add(packets.labelled("direction", "sent", (double) stats.packetsSent()));
        metrics.add(packets.labelled("direction", "received", (double) stats.packetsReceived()));
        var bytes = counter("doudou_gossip_packets_bytes_total", "Bytes of datagrams.", 0);
        metrics.add(bytes.labelled("direction", "sent", (double) stats.packetsSentBytes()));
        metrics.add(bytes.labelled("direction", "received", (double) stats.packetsReceivedBytes()));
        metrics.add(
                gauge(
                        "doudou_gossip_queued",
                        "Changes that are still to be sent.",
                        stats.queued()));
        var exchanges = counter("doudou_gossip_exchanges_total", "Exchanges of whole lists.", 0);
        metrics.add(exchanges.labelled("result", "done", (double) stats.exchanges()));
        metrics.add(exchanges.labelled("result", "failed", (double) stats.exchangesFailed()));
    }

    private static Metric labelled(Metric metric, Enum<?> reason, long count) {
        return metric.labelled("reason", reason.name().toLowerCase(Locale.ROOT), (double) count);
    }
}
