package io.doudou.benchmarks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;

/**
 * Measures the cost of an HTTP gateway that makes one call per request. Three gateways take turns:
 * Doudou over RPC, Doudou over REST, and go-micro. Each forwards a page of ten users from a user
 * service of its own kind.
 */
record RpcFronts(RpcPlan plan, Loader loader, Report report) {

    /**
     * A JVM compiles while it serves: on two busy cores a request took 1,500 us of CPU at first,
     * 200 after 20,000 requests, 90 after 80,000, and hardly less after 200,000, with either
     * protocol. A gateway that had served fewer than the other would seem to cost more.
     */
    private static final int WARM_REQUESTS = 200_000;

    private static final int WARM_TURNS_MAX = 8;

    /** The first two gateways run on a JVM and need a warm-up; the Go one does not. */
    private static final int COMPILING = 2;

    void measure(ServerProcess users, ServerProcess originalUsers) {
        try (var rpc = front("mucp", users);
                var rest = front("http", users);
                var original = MicroProgram.gateway(originalUsers)) {
            var warmed = warmed(List.of(rpc, rest, original));
            report.tell("fronts: " + plan.slices() + " slices each");
            var sides =
                    List.of(
                            new Comparison.Side("front, RPC", rpc),
                            new Comparison.Side("front, REST", rest),
                            new Comparison.Side("front, go-micro", original));
            var comparison = new Comparison(loader, Ask.postPage());
            report(comparison.measure(sides, plan.slices(), plan.slice()), warmed);
        }
    }

    private void report(List<Figures> figures, List<Long> warmed) {
        figures.forEach(each -> report.line("%s", each.line()));
        report.line(
                "%-28s by RPC %d requests, by REST %d, by go-micro %d",
                "fronts warmed with", warmed.get(0), warmed.get(1), warmed.get(2));
        var micros = figures.get(0).cpuMicrosPerRequest();
        report.key("rpc.front.us", micros);
        report.key("rpc.front.ratio.gomicro", micros / figures.get(2).cpuMicrosPerRequest());
        report.key("rpc.front.ratio.rest", micros / figures.get(1).cpuMicrosPerRequest());
    }

    /** Warms up in turns, until the JVMs have served enough; returns each gateway's requests. */
    private List<Long> warmed(List<ServerProcess> fronts) {
        var answered = new ArrayList<>(Collections.nCopies(fronts.size(), 0L));
        for (int turn = 0; turn < WARM_TURNS_MAX && isCold(answered); turn++) {
            report.tell("fronts: warm up, having answered " + answered);
            for (int i = 0; i < fronts.size(); i++) {
                if (answered.get(i) < WARM_REQUESTS && (turn == 0 || i < COMPILING)) {
                    var load = loader.run(fronts.get(i).port(), Ask.postPage(), plan.warm());
                    answered.set(i, answered.get(i) + load.requests());
                }
            }
        }
        return answered;
    }

    private static boolean isCold(List<Long> answered) {
        return answered.subList(0, COMPILING).stream().anyMatch(each -> each < WARM_REQUESTS);
    }

    private static ServerProcess front(String protocol, ServerProcess users) {
        var environment = new HashMap<>(Bench.SERVICE);
        environment.put("USERSVC", protocol + "://" + users.address());
        return ServerProcess.start("front", List.of(), environment, Ask.postPage());
    }
}
