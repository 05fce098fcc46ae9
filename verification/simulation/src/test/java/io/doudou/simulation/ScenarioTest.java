package io.doudou.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

/** Small clusters survive the faults of 200 random seeds. */
class ScenarioTest {

    private static final int SEEDS = 200;

    @Test
    void membersConvergeAfterFaultsAndNoInvariantIsViolated() {
        var failed =
                LongStream.range(0, SEEDS)
                        .parallel()
                        .mapToObj(seed -> Scenario.run(seed, Timeline.SILENT))
                        .filter(outcome -> !outcome.passed())
                        .map(outcome ->
                                "dev/sim replay "
                                        + outcome.seed()
                                        + ": "
                                        + outcome.violations().getFirst())
                        .toList();

        assertThat(failed).isEmpty();
    }

    @Test
    void theSameSeedGivesTheSameRun() {
        assertThat(history(42)).isEqualTo(history(42)).isNotEmpty();
    }

    private static String history(long seed) {
        var lines = new StringBuilder();
        Scenario.run(
                seed, (nanos, line) -> lines.append(nanos).append(' ').append(line).append('\n'));
        return lines.toString();
    }
}
