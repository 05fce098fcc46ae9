package io.doudou.cli.cluster;

import io.doudou.cli.shell.TextTable;
import io.doudou.registry.Sighting;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes a member list as the table of the registry page. Columns without any value are left out,
 * because terminals are narrow.
 */
public final class MemberTable {

    private static final List<String> TITLES =
            List.of(
                    "No.",
                    "Service",
                    "Hostname",
                    "BaseUrl",
                    "Status",
                    "Uptime",
                    "Runtime Ver.",
                    "Doudou Ver.",
                    "Build User",
                    "Build Time",
                    "Note",
                    "Gossip");

    /** The metadata in the columns between "Uptime" and "Gossip". */
    static final List<String> DETAILS =
            List.of(
                    Sighting.RUNTIME,
                    Sighting.FRAMEWORK,
                    Sighting.BUILD_USER,
                    Sighting.BUILD_TIME,
                    Sighting.NOTE);

    private MemberTable() {}

    /** Header and rows, without the summary. */
    public static TextTable of(ClusterView view) {
        var rows = new ArrayList<List<String>>();
        for (var member : view.members()) {
            rows.add(row(rows.size() + 1, member, view.at()));
        }
        var columns =
                IntStream.range(0, TITLES.size())
                        .filter(at -> rows.stream().anyMatch(row -> !row.get(at).isEmpty()))
                        .toArray();
        return new TextTable(
                cells(TITLES, columns), rows.stream().map(row -> cells(row, columns)).toList());
    }

    /** The number of members of each status: {@code 3 nodes: 2 up, 1 suspect}. */
    public static String summary(ClusterView view) {
        var counts =
                Arrays.stream(Sighting.Status.values())
                        .filter(status -> view.count(status) > 0)
                        .map(status -> view.count(status) + " " + statusName(status))
                        .collect(Collectors.joining(", "));
        var total = view.members().size();
        return total == 1 ? "1 node: " + counts : total + " nodes: " + counts;
    }

    /** The name of a status on the registry page. */
    public static String statusName(Sighting.Status status) {
        return status == Sighting.Status.ALIVE ? "up" : status.name().toLowerCase(Locale.ROOT);
    }

    private static List<String> row(int number, ClusterMember member, Instant now) {
        var state = member.state();
        var row =
                new ArrayList<>(
                        List.of(
                                Integer.toString(number),
                                String.join(",", state.services()),
                                state.node(),
                                state.address(),
                                statusName(state.status()),
                                Uptime.of(state, now).map(Uptime::text).orElse("")));
        for (var name : DETAILS) {
            row.add(state.details().getOrDefault(name, ""));
        }
        row.add(member.address().toString());
        return row.stream().map(Printable::of).toList();
    }

    private static List<String> cells(List<String> row, int[] columns) {
        return Arrays.stream(columns).mapToObj(row::get).toList();
    }
}
