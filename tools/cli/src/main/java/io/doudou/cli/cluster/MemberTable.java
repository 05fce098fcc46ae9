package io.doudou.cli.cluster;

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
    public static List<String> lines(ClusterView view) {
        var rows = new ArrayList<List<String>>();
        for (var member : view.members()) {
            rows.add(row(rows.size() + 1, member, view.at()));
        }
        var columns =
                IntStream.range(0, TITLES.size())
                        .filter(at -> rows.stream().anyMatch(row -> !row.get(at).isEmpty()))
                        .toArray();
        rows.addFirst(TITLES);
        var widths = Arrays.stream(columns).map(at -> width(rows, at)).toArray();
        return rows.stream().map(row -> line(row, columns, widths)).toList();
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

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    }

    private static String line(List<String> row, int[] columns, int[] widths) {
        var line = new StringBuilder();
        for (int i = 0; i < columns.length; i++) {
            var cell = row.get(columns[i]);
            line.append(cell).repeat(' ', widths[i] - cell.length() + 2);
        }
        return line.toString().stripTrailing();
    }
}
