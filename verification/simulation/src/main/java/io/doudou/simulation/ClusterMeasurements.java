package io.doudou.simulation;

import io.doudou.gossip.MemberEvent;
import io.doudou.gossip.MemberEvent.MemberDied;
import io.doudou.gossip.MemberEvent.MemberJoined;
import io.doudou.gossip.MemberEvent.MemberLeft;
import io.doudou.gossip.Profile;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.NodeState;
import io.doudou.gossip.wire.PushPull;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;

/**
 * Measures a cluster of one size: its idle traffic, and how long it takes until the first member
 * and all members learn of a crash, a vanished machine, a leave and a join.
 */
final class ClusterMeasurements {

    /** The seconds between two points of a curve. */
    static final double CURVE_STEP = 0.01;

    private static final int CURVE_POINTS = 2_000;
    private static final Duration FORMING = Duration.ofSeconds(30);
    private static final Duration FORMED_AT_LATEST = Duration.ofMinutes(4);
    private static final Duration SETTLING = Duration.ofMinutes(5);
    private static final Duration REST_MIN = Duration.ofMinutes(5);

    /** A larger cluster is formed at once, because simulating its joins would take hours. */
    private static final int JOINING_MAX = 2_000;

    private static final Duration RECOVERY = Duration.ofSeconds(15);
    private static final Duration WATCH = Duration.ofSeconds(90);
    private static final Duration STEP = Duration.ofMillis(250);
    private static final long SECOND = 1_000_000_000L;

    private final World world;
    private final int size;
    private final int repeats;
    private int nodes;
    // The number of members that should have learned of the watched events, summed over all tries.
    private int witnesses;

    /**
     * Durations in seconds, one for each try.
     *
     * @param first until the first member knew
     * @param all until all knew
     * @param curve for each multiple of {@link #CURVE_STEP}, the share of members that knew by then
     */
    record Spread(double[] first, double[] all, double[] curve) {

        static double quantile(double[] sorted, double share) {
            return sorted.length == 0
                    ? Double.NaN
                    : sorted[(int) Math.min(sorted.length - 1, share * sorted.length)];
        }
    }

    /**
     * The cluster forms, and then stays idle.
     *
     * @param formedSeconds from the end of the start phase until every member knew all others
     * @param packetBytes UDP bytes per node and second, once it has settled
     * @param streamBytes TCP bytes, measured likewise
     * @param heapBytes per node, without names and metadata, which the simulated nodes share
     * @param wallSeconds the elapsed real time
     * @param cpuSeconds the CPU time of all threads, including garbage collection
     */
    record IdlePhase(
            double formedSeconds,
            double packetBytes,
            double streamBytes,
            double heapBytes,
            long falseSuspicions,
            long falseDeaths,
            double wallSeconds,
            double cpuSeconds) {}

    /** All measurements of one size. */
    record Result(
            int size, IdlePhase idle, Spread crash, Spread vanish, Spread leave, Spread join) {}

    ClusterMeasurements(long seed, Profile profile, double loss, int size, int repeats) {
        this.world = new World(seed, profile, Timeline.SILENT);
        this.size = size;
        this.repeats = repeats;
        world.network().loss = loss;
    }

    World world() {
        return world;
    }

    Result measure() {
        var idle = idle();
        var crash = repeat(() -> gone(NodeProcess.State.ENDED));
        var vanish = repeat(() -> gone(NodeProcess.State.VANISHED));
        var leave = repeat(this::leave);
        var join = repeat(this::start);
        return new Result(size, idle, crash, vanish, leave, join);
    }

    private IdlePhase idle() {
        long began = System.nanoTime();
        double cpu = cpuSeconds();
        long heap = heapBytes();
        double formed = size > JOINING_MAX ? formAtOnce() : form();
        world.runUntil(SETTLING.toNanos());
        world.members().forEach(NodeProcess::resumeExchanges);
        long packets = world.packetBytes();
        long streams = world.streamBytes();
        var rest = rest();
        world.run(rest);
        double perNodeSecond = size * (double) rest.toSeconds();
        return new IdlePhase(
                formed,
                (world.packetBytes() - packets) / perNodeSecond,
                (world.streamBytes() - streams) / perNodeSecond,
                (heapBytes() - heap) / (double) size,
                world.checker().falseSuspicions(),
                world.checker().falseDeaths(),
                (System.nanoTime() - began) / (double) SECOND,
                cpuSeconds() - cpu);
    }

    /** Whole periods of the full sync, which memberlist stretches with each doubling above 32. */
    private Duration rest() {
        int doublings = Integer.SIZE - Integer.numberOfLeadingZeros(size - 1);
        var period = world.profile().pushPullInterval().multipliedBy(Math.max(1, doublings - 4));
        return period.multipliedBy(Math.ceilDiv(REST_MIN.toNanos(), period.toNanos()));
    }

    private static long heapBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static double cpuSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(cpu -> cpu.toNanos() / (double) SECOND)
                .orElse(Double.NaN);
    }

    /** Starts all nodes within {@link #FORMING}; returns the seconds from then to convergence. */
    double form() {
        start();
        for (int i = 1; i < size; i++) {
            world.at(world.random().nextLong(FORMING.toNanos()), _ -> start());
        }
        world.run(FORMING);
        long end = world.nowNanos() + FORMED_AT_LATEST.toNanos();
        while (!isFormed() && world.nowNanos() < end) {
            world.run(STEP);
        }
        return (world.nowNanos() - FORMING.toNanos()) / (double) SECOND;
    }

    double formAtOnce() {
        var states = new ArrayList<NodeState>();
        while (nodes < size) {
            var own = world.start("node-" + nodes++).membership().self();
            states.add(
                    new NodeState(
                            own.name(),
                            own.address(),
                            own.meta(),
                            own.incarnation(),
                            own.status(),
                            own.versions()));
        }
        var everyone = new PushPull(false, states, Bytes.NIL);
        world.members().forEach(each -> each.adopt(0, everyone));
        return 0;
    }

    private boolean isFormed() {
        return world.members().stream().allMatch(each -> each.membership().stats().alive() == size);
    }

    NodeProcess start() {
        var others = world.members();
        var process = world.start("node-" + nodes++);
        if (!others.isEmpty()) {
            var seed = others.get(world.random().nextInt(others.size())).address();
            process.membership().seeds(List.of(seed));
            process.join(world.nowNanos(), seed);
        }
        return process;
    }

    private NodeProcess gone(NodeProcess.State how) {
        var process = world.randomMember();
        process.end(how);
        return process;
    }

    private NodeProcess leave() {
        var process = world.randomMember();
        process.leave(world.nowNanos());
        world.at(world.nowNanos() + 3 * SECOND, _ -> process.end(NodeProcess.State.ENDED));
        return process;
    }

    /** Measures how fast members learn of an event; the supplier causes it and returns its node. */
    private Spread repeat(Supplier<NodeProcess> trigger) {
        var first = new double[repeats];
        var all = new double[repeats];
        var times = new ArrayList<Double>();
        witnesses = 0;
        for (int i = 0; i < repeats; i++) {
            var informed = watch(trigger);
            first[i] = informed.isEmpty() ? Double.NaN : informed.getFirst();
            all[i] = missing(informed) ? Double.NaN : informed.getLast();
            times.addAll(informed);
            restore();
        }
        Arrays.sort(first);
        Arrays.sort(all);
        return new Spread(first, all, curve(times));
    }

    /** Restores the size of the cluster, and lets it settle. */
    private void restore() {
        while (world.members().size() < size) {
            start();
        }
        while (world.members().size() > size) {
            leave();
        }
        world.run(RECOVERY.plusMillis(world.random().nextLong(3_000)));
    }

    /** The times after which each member knew. */
    private List<Double> watch(Supplier<NodeProcess> trigger) {
        var times = new ArrayList<Double>();
        var informed = new HashSet<NodeProcess>();
        long began = world.nowNanos();
        var subject = new NodeProcess[1];
        world.checker()
                .listen((now, observer, event) -> {
                    if (isAbout(event, subject[0], observer) && informed.add(observer)) {
                        times.add((now - began) / (double) SECOND);
                    }
                });
        subject[0] = trigger.get();
        int wanted = world.members().size() - (subject[0].isMember() ? 1 : 0);
        witnesses += wanted;
        long end = began + WATCH.toNanos();
        while (informed.size() < wanted && world.nowNanos() < end) {
            world.run(Duration.ofMillis(50));
        }
        return times;
    }

    private boolean missing(List<Double> informed) {
        return informed.size() < world.members().size() - 1 || informed.isEmpty();
    }

    private static boolean isAbout(
            MemberEvent event, @Nullable NodeProcess subject, NodeProcess observer) {
        boolean about =
                subject != null
                        && observer != subject
                        && event.member().name().equals(subject.name());
        return about
                && (event instanceof MemberDied
                        || event instanceof MemberLeft
                        || event instanceof MemberJoined);
    }

    private double[] curve(List<Double> times) {
        var curve = new double[CURVE_POINTS];
        for (double time : times) {
            for (int i = (int) Math.ceil(time / CURVE_STEP); i < curve.length; i++) {
                curve[i] += 1.0 / witnesses;
            }
        }
        return curve;
    }
}
