package io.doudou.cli.table;

import io.doudou.data.Dialect;
import io.doudou.data.schema.Change;
import io.doudou.data.schema.Proposal;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Step;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Notices a change between {@code LocalDateTime} and {@code Instant} on the databases that have one
 * column type for both. Comments in the migrations say which of them a column holds.
 */
final class TimeNotes {

    private static final String LOCAL = "local times";
    private static final String UTC = "times in UTC";
    private static final Pattern NOTE =
            Pattern.compile("(?m)^-- note that (.+) holds (" + LOCAL + "|" + UTC + ")\\s*$");

    private final Dialect dialect;
    private final Map<String, String> noted = new HashMap<>();

    /**
     * @param scripts the earlier migrations, in order
     */
    TimeNotes(Dialect dialect, List<String> scripts) {
        this.dialect = dialect;
        scripts.stream()
                .flatMap(script -> NOTE.matcher(script).results())
                .forEach(note -> noted.put(note.group(1), note.group(2)));
    }

    /** Adds the changed notes, and the missing ones if there is a migration to write anyway. */
    Proposal addTo(Proposal proposal, List<RecordDescription> records, boolean allowDrop) {
        if (dialect == Dialect.H2 || dialect == Dialect.POSTGRES) {
            return proposal;
        }
        var steps = new ArrayList<>(proposal.steps());
        var left = new ArrayList<>(proposal.left());
        declared(records)
                .forEach((column, times) -> {
                    var before = noted.get(column);
                    if (before == null && !proposal.steps().isEmpty()) {
                        steps.add(note(column, times, ""));
                    } else if (before != null && !before.equals(times)) {
                        if (allowDrop) {
                            steps.add(
                                    note(
                                            column,
                                            times,
                                            "its rows have "
                                                    + before
                                                    + ": add an update that converts"
                                                    + " them"));
                        } else {
                            left.add("take the %s of %s for %s".formatted(before, column, times));
                        }
                    }
                });
        return new Proposal(
                steps, left, proposal.obstacles(), proposal.warnings(), proposal.kept());
    }

    private static Map<String, String> declared(List<RecordDescription> records) {
        var declared = new TreeMap<String, String>();
        for (var record : records) {
            for (var column : record.columns()) {
                var name = record.name() + "." + column.name();
                switch (column.kind()) {
                    case "LOCAL_DATE_TIME" -> declared.put(name, LOCAL);
                    case "INSTANT", "OFFSET_DATE_TIME", "ZONED_DATE_TIME" ->
                            declared.put(name, UTC);
                    default -> {}
                }
            }
        }
        return declared;
    }

    private static Step note(String column, String times, String warning) {
        var change = new Change("note that " + column + " holds " + times, List.of());
        return new Step(change, warning, false, List.of());
    }
}
