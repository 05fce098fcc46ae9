package io.doudou.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.comparison.Changes;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The kinds of change that services make over the years get the verdicts of history.txt. */
@Tag("thorough")
class HistoryTest {

    private static final LocalDate TODAY = LocalDate.of(2026, 1, 1);

    @TempDir private static Path folder;
    private static List<Change> changes;
    private static Build released;
    private static Build checked;

    @BeforeAll
    @Timeout(value = 6, unit = TimeUnit.MINUTES)
    static void compile() throws IOException {
        changes = Change.read("history.txt", Use.METHOD);
        released = Build.described(folder, changes);
        checked = released.afterWithRefusals();
    }

    @Test
    void eachChangeGetsItsVerdictWithAllProtocolsAndWithHttpAlone() {
        assertThat(changes)
                .allSatisfy(change ->
                        assertThat(change.title())
                                .as("%s", checked.about(change))
                                .startsWith(
                                        checked.verdict(released, change)
                                                + " "
                                                + overHttp(change)
                                                + ":"));
    }

    @Test
    void aFileOfTheFirstFormatRefusesNothingForWhatItLacks() {
        assertThat(changes)
                .filteredOn(change -> change.title().endsWith("(format 2)"))
                .isNotEmpty()
                .allSatisfy(change -> {
                    var first = released.contract(change).inFormat(1);
                    assertThat(Changes.of(first, checked.contract(change), TODAY).refused())
                            .isEmpty();
                });
    }

    private static Verdict overHttp(Change change) {
        return Verdict.of(
                Changes.of(
                        released.contract(change).withHttpOnly(true),
                        checked.contract(change),
                        TODAY));
    }
}
