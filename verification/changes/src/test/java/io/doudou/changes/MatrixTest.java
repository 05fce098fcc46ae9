package io.doudou.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.changes.Cell.Outcome;
import io.doudou.data.Database;
import io.doudou.data.schema.Tables;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Ordinary changes of types and methods are understood by both versions, or refused. */
@Tag("thorough")
class MatrixTest {

    private static final List<Row> ROWS = new ArrayList<>();

    private static Build released;
    private static Build checked;

    private record Row(
            Change change, List<Cell> control, List<Cell> withoutFile, List<Cell> withFile) {

        Verdict verdict() {
            return checked.verdict(released, change);
        }

        @Override
        public String toString() {
            return "%-10s  %-7s  %-17s | %-17s  %s"
                    .formatted(
                            change.id(),
                            verdict(),
                            Matrix.signs(withoutFile),
                            Matrix.signs(withFile),
                            change.title());
        }
    }

    @BeforeAll
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    static void runOldBesideNew(@TempDir Path folder) throws Exception {
        var changes = Change.read("types.txt", Use.REQUEST, Use.RESPONSE, Use.EVENT, Use.COLUMN);
        changes.addAll(Change.read("methods.txt", Use.METHOD));
        released = Build.before(folder, changes);
        checked = released.afterWithRefusals();
        try (var database = Database.at("jdbc:h2:mem:matrix");
                var before = new Program(released);
                var unchecked = new Program(released.afterWithoutContract());
                var after = new Program(released.afterWithWarnings())) {
            var withoutFile = new Pair(before, unchecked, database);
            var withFile = new Pair(before, after, database);
            for (var change : changes) {
                if (change.use().isStored()) {
                    Tables.update(database, before.subject(change));
                }
                ROWS.add(
                        new Row(
                                change,
                                withFile.control(change),
                                withoutFile.exchange(change),
                                withFile.exchange(change)));
            }
        }
    }

    @Test
    void equalVersionsUnderstandEachOther() {
        assertThat(
                        ROWS.stream()
                                .flatMap(row -> row.control().stream())
                                .filter(cell -> !cell.isRight()))
                .isEmpty();
    }

    @Test
    void aChangeThatTheCompilerLetsPassIsRightOnEveryChannelInItsOrder() {
        assertThat(ROWS)
                .allSatisfy(row ->
                        assertThat(row.verdict().brokenPromises(row.change(), row.withFile()))
                                .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7, 9, 41, 47, 48, 49, 51, 52, 53})
    void anOlderNodeRefusesACallThatSetsAValueWhichItLacks(int number) {
        assertThat(
                        ROWS.stream()
                                .filter(row ->
                                        row.change().row() == number
                                                && Set.of(Use.REQUEST, Use.METHOD)
                                                        .contains(row.change().use()))
                                .flatMap(row -> row.withFile().stream())
                                .filter(cell -> !cell.isFromOld()))
                .isNotEmpty()
                .allSatisfy(
                        cell -> assertThat(cell.detail()).contains("so it has not run the call"));
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 50, 54})
    void anOlderNodeRunsACallThatLeavesTheNewValueUnset(int number) {
        assertThat(ROWS)
                .filteredOn(row -> row.change().row() == number)
                .singleElement()
                .satisfies(row -> assertThat(row.withFile()).allMatch(Cell::isRight));
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 37, 45})
    void aHarmlessChangePassesWithoutAWord(int number) {
        assertThat(ROWS)
                .filteredOn(row -> row.change().row() == number)
                .isNotEmpty()
                .allSatisfy(row -> {
                    assertThat(checked.about(row.change())).isEmpty();
                    assertThat(row.withoutFile()).allMatch(Cell::isRight);
                });
    }

    /** To a reader, a renamed optional value is one that was removed and one that is new. */
    @Test
    void withoutTheCompilersCheckOnlyRenamedOptionalValuesAndNewParametersGoUnnoticed() {
        var silent =
                ROWS.stream()
                        .filter(row ->
                                Stream.concat(row.withoutFile().stream(), row.withFile().stream())
                                        .anyMatch(
                                                cell -> cell.outcome() == Outcome.SILENTLY_WRONG));
        assertThat(silent.map(row -> row.change().row()).distinct())
                .isSubsetOf(2, 34, 35, 36, 39, 41, 47, 48, 49, 51, 52, 53);
    }

    @Test
    void everyCellIsAsRecorded() throws IOException {
        Matrix.assertRecorded("matrix.txt", ROWS.stream().map(Row::toString).toList());
    }
}
