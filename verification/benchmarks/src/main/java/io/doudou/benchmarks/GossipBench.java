package io.doudou.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Measures the cost of cluster membership and how fast changes spread, compared with HashiCorp's
 * memberlist.
 *
 * <p>Three processes of {@value #MEMBERS} members each run at the same time: memberlist, Doudou
 * with memberlist's settings, and Doudou with its defaults. Join bursts are timed in turns, because
 * they need the CPU; everything else is mostly waiting and is measured together. A change that has
 * not reached all members within 20 s counts as infinite; the median shows if that is usual.
 */
record GossipBench(GossipPlan plan, Report report) {

    private static final int MEMBERS = 50;

    /** The typical size of a service's metadata. */
    private static final String META = "m".repeat(172);

    private static final double KB = 1024;

    static void run(List<String> arguments) throws IOException, InterruptedException {
        var bench = new GossipBench(GossipPlan.of(arguments), new Report());
        if (arguments.contains("--packets")) {
            bench.packets();
        } else if (arguments.contains("--scale")) {
            IsolatedNetwork.run(List.of("gossip-scale"), bench.report);
        } else {
            bench.members();
        }
        bench.report.end(arguments);
    }

    private void members() throws IOException, InterruptedException {
        try (var memberlist = NodesProcess.memberlist(META, true);
                var oursLan = NodesProcess.ours("lan", META, true);
                var ours = NodesProcess.ours("standard", META, true)) {
            var sides = List.of(new Side(memberlist), new Side(oursLan), new Side(ours));
            bursts(sides);
            measureIdle(sides);
            changes(sides);
            sides.forEach(side -> report.line("%s", side.line()));
            addResults(sides.get(0), sides.get(1), sides.get(2));
        }
    }

    private void bursts(List<Side> sides) {
        sides.forEach(side -> side.firstBurst = burst("first burst", side));
        for (var side : sides) {
            side.process.execute("stop");
            side.emptyHeap = side.process.execute("heap");
        }
        for (int i = 1; i <= plan.bursts(); i++) {
            for (var side : sides) {
                side.bursts.add(burst("burst " + i + " of " + plan.bursts(), side));
                if (i < plan.bursts()) {
                    side.process.execute("stop");
                }
            }
        }
    }

    /** Seconds until every member sees every other. */
    private double burst(String what, Side side) {
        var seconds = side.process.execute("burst " + MEMBERS);
        progress(side, what, seconds);
        return seconds;
    }

    /** Measures idle members. The packet floods run first, while those members settle. */
    private void measureIdle(List<Side> sides) throws IOException, InterruptedException {
        var settled = System.nanoTime() + plan.warm().toNanos();
        packets();
        var left = Duration.ofNanos(Math.max(0, settled - System.nanoTime()));
        report.progress("rest for " + left.toSeconds() + " s, not counted");
        Thread.sleep(left);
        report.progress("rest for " + plan.idle().toSeconds() + " s");
        sides.forEach(side -> side.reading = Reading.of(side.process));
        Thread.sleep(plan.idle());
        sides.forEach(side -> side.idle = Reading.of(side.process).since(side.reading));
        sides.forEach(side -> side.fullHeap = side.process.execute("heap"));
    }

    private void changes(List<Side> sides) {
        for (int i = 0; i < plan.changes(); i++) {
            runConcurrently(sides, "join", side -> side.joins);
            runConcurrently(sides, "crash", side -> side.crashes);
        }
    }

    private void runConcurrently(
            List<Side> sides, String command, Function<Side, List<Double>> samples) {
        var results =
                sides.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        sides.size(), side -> side.process.execute(command)))
                        .toList();
        for (int i = 0; i < sides.size(); i++) {
            var side = sides.get(i);
            samples.apply(side).add(results.get(i));
            progress(side, command, results.get(i));
        }
    }

    private void progress(Side side, String what, double seconds) {
        report.progress(
                String.format(Locale.ROOT, "%s: %s %.2f s", side.process.name(), what, seconds));
    }

    private void addResults(Side memberlist, Side oursLan, Side ours) {
        report.result("gossip.cpu.ratio", oursLan.cpuMicros() / memberlist.cpuMicros());
        report.result("gossip.cpu.standard.ratio", ours.cpuMicros() / memberlist.cpuMicros());
        report.result("gossip.bytes.ratio", oursLan.bytes() / memberlist.bytes());
        report.result("gossip.bytes.standard.ratio", ours.bytes() / memberlist.bytes());
        report.result("gossip.garbage.kb", ours.garbageKb());
        report.result("gossip.heap.kb", ours.heapKb());
        report.result("gossip.join.s", ServerResults.median(ours.joins));
        report.result("gossip.burst.s", ServerResults.median(ours.bursts));
        report.result("gossip.burst.first.s", ours.firstBurst);
        report.result("gossip.crash.s", ServerResults.median(ours.crashes));
        report.result("gossip.crash.lan.s", ServerResults.median(oursLan.crashes));
        report.result("gossip.crash.go.s", ServerResults.median(memberlist.crashes));
    }

    private void packets() throws IOException {
        try (var memberlist = NodesProcess.memberlist(META, false);
                var ours = NodesProcess.ours("standard", META, false)) {
            var theirs = flood(memberlist);
            var own = flood(ours);
            report.result("gossip.packets", own.gossip().perSecond());
            report.result("gossip.packet.us", own.gossip().cpuMicros());
            report.result(
                    "gossip.packet.ratio", own.gossip().cpuMicros() / theirs.gossip().cpuMicros());
            report.result("gossip.pings", own.pings().perSecond());
            report.result("gossip.ping.us", own.pings().cpuMicros());
            report.result(
                    "gossip.ping.ratio", own.pings().cpuMicros() / theirs.pings().cpuMicros());
        }
    }

    /** The packets that one member handled per second, and its process's CPU time per packet. */
    private record Handled(double perSecond, double cpuMicros) {}

    private record Floods(Handled gossip, Handled pings) {}

    private Floods flood(NodesProcess process) throws IOException {
        process.execute("burst 1");
        report.progress(
                process.name() + ": packets for 4 times " + plan.flood().toSeconds() + " s");
        try (var flood = new PacketFlood("node-0", (int) process.execute("port"), META)) {
            flood.gossip(plan.flood());
            var gossip = gossip(process, flood);
            print(process, gossip, "takes in %.0f datagrams/s of two messages each");
            flood.pings(plan.flood());
            var pings = pings(process, flood);
            print(process, pings, "answers %.0f pings/s");
            return new Floods(gossip, pings);
        }
    }

    private Handled gossip(NodesProcess process, PacketFlood flood) throws IOException {
        var cpu = process.cpu();
        var begin = System.nanoTime();
        var before = process.execute("received");
        flood.gossip(plan.flood());
        var count = process.execute("received") - before;
        var seconds = (System.nanoTime() - begin) / 1e9;
        return new Handled(count / seconds, micros(process, cpu) / count);
    }

    private Handled pings(NodesProcess process, PacketFlood flood) throws IOException {
        var cpu = process.cpu();
        var count = flood.pings(plan.flood());
        return new Handled(count.perSecond(), micros(process, cpu) / count.answered());
    }

    private static double micros(NodesProcess process, Duration cpuBefore) {
        return process.cpu().minus(cpuBefore).toNanos() / 1e3;
    }

    private void print(NodesProcess process, Handled handled, String what) {
        report.line(
                "%-16s one member " + what + ", %.2f us CPU each",
                process.name(),
                handled.perSecond(),
                handled.cpuMicros());
    }

    /** The resources that a process has used up to one moment. */
    private record Reading(Duration time, Duration cpu, double bytes, double garbage) {

        static Reading of(NodesProcess process) {
            return new Reading(
                    Duration.ofNanos(System.nanoTime()),
                    process.cpu(),
                    process.networkBytes(),
                    process.execute("allocated"));
        }

        Reading since(Reading before) {
            return new Reading(
                    time.minus(before.time),
                    cpu.minus(before.cpu),
                    bytes - before.bytes,
                    garbage - before.garbage);
        }

        double perMemberSecond(double value) {
            return value / MEMBERS / (time.toNanos() / 1e9);
        }
    }

    /** One of the processes and its measurements. */
    private static final class Side {

        private final NodesProcess process;
        private final List<Double> bursts = new ArrayList<>();
        private final List<Double> joins = new ArrayList<>();
        private final List<Double> crashes = new ArrayList<>();
        private double firstBurst;
        private double emptyHeap;
        private double fullHeap;
        private Reading reading = new Reading(Duration.ZERO, Duration.ZERO, 0, 0);
        private Reading idle = reading;

        Side(NodesProcess process) {
            this.process = process;
        }

        double cpuMicros() {
            return idle.perMemberSecond(idle.cpu().toNanos() / 1e3);
        }

        double bytes() {
            return idle.perMemberSecond(idle.bytes());
        }

        double garbageKb() {
            return idle.perMemberSecond(idle.garbage() / KB);
        }

        double heapKb() {
            return (fullHeap - emptyHeap) / MEMBERS / KB;
        }

        String line() {
            return String.format(
                    Locale.ROOT,
                    "%-16s at rest %4.0f us CPU, %4.0f B, %5.1f KB garbage per second;"
                            + " heap %3.0f KB; join %.2f s; burst %.2f s; crash %.2f s",
                    process.name(),
                    cpuMicros(),
                    bytes(),
                    garbageKb(),
                    heapKb(),
                    ServerResults.median(joins),
                    ServerResults.median(bursts),
                    ServerResults.median(crashes));
        }
    }
}
