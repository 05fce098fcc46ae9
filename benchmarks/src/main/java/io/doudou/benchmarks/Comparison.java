package io.doudou.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the same load to several running servers in short alternating slices, so that changes in
 * the machine's load affect all of them alike.
 */
record Comparison(Loader loader, Ask ask) {

    /** Warms up each server, then takes the slices of the plan. */
    List<Figures> measure(List<Side> sides, Plan plan) {
        for (var side : sides) {
            loader.run(side.server().port(), ask, plan.warm());
        }
        return measure(sides, plan.slices(), plan.slice());
    }

    /** The results of servers that are warm, in the order of the list. */
    List<Figures> measure(List<Side> sides, int turns, Duration length) {
        var slices = sides.stream().map(side -> new ArrayList<Figures.Slice>()).toList();
        for (int turn = 0; turn < turns; turn++) {
            for (int i = 0; i < sides.size(); i++) {
                int at = turn % 2 == 0 ? i : sides.size() - 1 - i;
                slices.get(at).add(slice(sides.get(at).server(), length));
            }
        }
        var figures = new ArrayList<Figures>();
        for (int i = 0; i < sides.size(); i++) {
            var side = sides.get(i);
            figures.add(new Figures(side.name(), slices.get(i), side.server().residentMb()));
        }
        return figures;
    }

    private Figures.Slice slice(ServerProcess server, Duration length) {
        var before = server.cpu();
        var load = loader.run(server.port(), ask, length);
        return new Figures.Slice(load, server.cpu().minus(before));
    }

    /** One of the servers, with its name in the report. */
    record Side(String name, ServerProcess server) {}
}
