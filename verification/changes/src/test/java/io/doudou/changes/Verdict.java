package io.doudou.changes;

import io.doudou.comparison.Changes;

import java.util.List;
import java.util.Locale;

/** What the contract makes of a change. */
enum Verdict {
    PASSES,
    /** It compiles, and is noted: the service goes first. */
    ORDERED,
    REFUSED;

    static Verdict of(Changes changes) {
        if (!changes.refused().isEmpty()) {
            return REFUSED;
        }
        return changes.ordered().isEmpty() ? PASSES : ORDERED;
    }

    /** The cells that are wrong, although this verdict promises that they are right. */
    List<Cell> brokenPromises(Change change, List<Cell> cells) {
        return cells.stream()
                .filter(cell ->
                        this == PASSES || (this == ORDERED && cell.occursInOrder(change.use())))
                .filter(cell -> !cell.isRight())
                .toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
