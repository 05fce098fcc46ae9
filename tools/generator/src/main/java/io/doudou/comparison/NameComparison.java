package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Break.Effect;
import io.doudou.contract.StoredName;
import io.doudou.contract.Use;

import java.util.List;
import java.util.Optional;

/** Finds the queues that a program has given up, and the jobs that it has renamed. */
public final class NameComparison {

    private NameComparison() {}

    public static List<Break> between(List<StoredName> before, List<StoredName> after) {
        var added = after.stream().filter(each -> !before.contains(each)).toList();
        return before.stream()
                .filter(old -> !after.contains(old))
                .flatMap(old -> gone(old, added).stream())
                .toList();
    }

    /** A job that is only removed leaves nothing behind. */
    private static Optional<Break> gone(StoredName old, List<StoredName> added) {
        var successor = added.stream().filter(each -> each.kind() == old.kind()).findFirst();
        var what = successor.map(it -> "was renamed to " + it.name()).orElse("was removed");
        return switch (old.kind()) {
            case QUEUE ->
                    Optional.of(
                            found(
                                    old,
                                    what + ", so its waiting events are not handled",
                                    Use.Role.EVENT));
            case JOB ->
                    successor.map(_ ->
                            found(
                                    old,
                                    what + ", so an old and a new node both run it",
                                    Use.Role.STORED));
        };
    }

    private static Break found(StoredName old, String change, Use.Role role) {
        var uses = List.of(new Use(role, "", "", old.name()));
        return new Break(
                        old.toString(),
                        change,
                        "Keep the name",
                        Direction.BOTH,
                        uses,
                        Location.NONE)
                .with(Effect.ABANDONED);
    }
}
