package io.doudou.data.schema;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects the parts of a {@link Proposal}, and puts its steps in order. Not thread-safe. */
final class Draft {

    /** All steps of one phase run before those of the next, whatever their tables. */
    enum Phase {
        RENAME,
        /** Fails if rows violate a later step, before any table is changed. */
        CHECK,
        LOCK,
        CHANGE,
        REFERENCE,
        DROP,
        /** A primary key changes when no foreign key needs it any more. */
        KEY,
        TENANT_REFERENCE,
        ONLINE,
        ONLINE_TENANT_REFERENCE
    }

    private final Map<Phase, List<Step>> steps = new EnumMap<>(Phase.class);
    private final List<String> left = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();

    /** The existing tables whose policies or keys change for their tenants. */
    private final Set<String> locked = new TreeSet<>();

    void add(Phase phase, Step step) {
        steps.computeIfAbsent(phase, _ -> new ArrayList<>()).add(step);
    }

    void lock(String table) {
        locked.add(table);
    }

    /** For PostgreSQL, where the steps of a migration share one transaction. */
    void lockTogether() {
        if (locked.size() > 1) {
            add(
                    Phase.LOCK,
                    Step.of(
                            "lock " + String.join(", ", locked) + " together",
                            JointLock.around(locked, "null")));
        }
    }

    void leave(String change) {
        left.add(change);
    }

    void refuse(String obstacle) {
        obstacles.add(obstacle);
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    void keep(String part) {
        kept.add(part);
    }

    /** Adds the draft of one table, without its steps if it has an obstacle. */
    void include(Draft table) {
        if (table.obstacles.isEmpty()) {
            locked.addAll(table.locked);
            table.steps.forEach((phase, all) -> all.forEach(step -> add(phase, step)));
        }
        left.addAll(table.left);
        obstacles.addAll(table.obstacles);
        warnings.addAll(table.warnings);
        kept.addAll(table.kept);
    }

    Proposal proposal() {
        var all = steps.values().stream().flatMap(List::stream).toList();
        return new Proposal(all, left, obstacles, warnings, kept);
    }
}
