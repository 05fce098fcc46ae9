package io.doudou.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Database;
import io.doudou.data.schema.Tables;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Random changes of random types; {@code -Dseed=N} and {@code -Dchanges=N} try others. */
@Tag("thorough")
class RandomChangesTest {

    private static final long SEED = Long.getLong("seed", 1);
    private static final int CHANGES = Integer.getInteger("changes", 100);

    @Test
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    void whatPassesIsReadBackEqualInItsOrderAndEachRefusalHasAnExample(@TempDir Path folder)
            throws Exception {
        var random = new Random(SEED);
        var changes =
                IntStream.range(0, CHANGES)
                        .mapToObj(row -> RandomChanges.of(row, random.nextLong()))
                        .filter(change -> !change.before().equals(change.after()))
                        .toList();
        var released = Build.before(folder, changes);
        var next = released.afterWithWarnings();
        var passed =
                changes.stream()
                        .filter(change -> next.verdict(released, change) != Verdict.REFUSED)
                        .toList();
        assertThat(passed.size())
                .as("changes that pass, seed %d", SEED)
                .isBetween(CHANGES / 6, CHANGES * 5 / 6);
        try (var database = Database.at("jdbc:h2:mem:random");
                var before = new Program(released);
                var after = new Program(next)) {
            assertThat(failures(new Pair(before, after, database), changes, released, next))
                    .as("seed %d", SEED)
                    .isEmpty();
        }
    }

    private static List<String> failures(
            Pair pair, List<Change> changes, Build released, Build next) throws Exception {
        var failures = new ArrayList<String>();
        for (var change : changes) {
            if (change.use().isStored()) {
                Tables.update(pair.database(), pair.before().subject(change));
            }
            var cells = pair.exchange(change);
            var verdict = next.verdict(released, change);
            verdict.brokenPromises(change, cells).stream()
                    .limit(1)
                    .forEach(cell -> failures.add(described(change, cell)));
            if (verdict == Verdict.REFUSED && isOfForm(next, change) && !harmsOld(change, cells)) {
                failures.add(described(change, "no example for " + next.about(change)));
            }
        }
        return failures;
    }

    /** Another default only shows when a program of another kind leaves the value out. */
    private static boolean isOfForm(Build build, Change change) {
        return build.about(change).stream()
                .map(each -> each.getMessage(Locale.ROOT))
                .anyMatch(message ->
                        message.contains("--accept") && !message.contains("changed its default"));
    }

    /** For a call, a failure that the service could avoid by going first is no reason. */
    private static boolean harmsOld(Change change, List<Cell> cells) {
        return cells.stream()
                .anyMatch(cell ->
                        !cell.isRight()
                                && (!change.use().isCall() || cell.occursInOrder(change.use())));
    }

    private static String described(Change change, Object failure) {
        return "%s\n%sbecame\n%s%s\n"
                .formatted(
                        change,
                        change.before().declarations(),
                        change.after().declarations(),
                        failure);
    }
}
