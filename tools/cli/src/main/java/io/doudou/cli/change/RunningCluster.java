package io.doudou.cli.change;

import static java.util.stream.Collectors.joining;

import io.doudou.codec.tree.Json;
import io.doudou.contract.Contract;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the answers that one node has gathered from all. */
final class RunningCluster {
    private RunningCluster() {}

    /** The programs whose nodes have answered; all others are reported as unknown. */
    static List<RunningProgram> programs(Json answer, Report report) {
        reportMissing(answer, report);
        var contracts = contracts(answer, report);
        var groups = new LinkedHashMap<List<String>, List<Json>>();
        for (var node : answer.at("nodes").elements()) {
            var version =
                    Stream.of("services", "contracts", "serves", "subscribes", "hasMain")
                            .map(it -> node.at(it).compact());
            groups.computeIfAbsent(version.toList(), _ -> new ArrayList<>()).add(node);
        }
        return groups.values().stream().map(nodes -> program(nodes, contracts)).toList();
    }

    private static void reportMissing(Json answer, Report report) {
        for (var node : answer.at("missing").elements()) {
            var services =
                    node.at("services").elements().stream().map(Json::text).collect(joining(", "));
            var who =
                    (services.isEmpty() ? "the node" : services) + " at " + node.at("node").text();
            report.unknown(who, "does not tell its contracts: " + node.at("message").text());
        }
        if (answer.has("registryProblem")) {
            report.unknown("further nodes", "may run: " + answer.at("registryProblem").text());
        }
    }

    private static Map<String, Contract> contracts(Json answer, Report report) {
        var texts = answer.at("contracts").elements();
        var byIndex = new HashMap<String, Contract>();
        for (int i = 0; i < texts.size(); i++) {
            try {
                byIndex.put(String.valueOf(i), Contract.parse(texts.get(i).text()));
            } catch (IllegalArgumentException unreadable) {
                report.unknown(
                        "a node",
                        "has a contract that this doudou cannot read: " + unreadable.getMessage());
            }
        }
        return byIndex;
    }

    private static RunningProgram program(List<Json> nodes, Map<String, Contract> contracts) {
        var sections =
                nodes.getFirst().at("contracts").elements().stream()
                        .map(index -> contracts.getOrDefault(index.text(), Contract.EMPTY))
                        .flatMap(contract -> contract.sections().stream());
        return new RunningProgram(nodes, sections.toList());
    }
}
