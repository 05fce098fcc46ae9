package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;

import java.util.List;

class LibraryMetricsTest {

    private static final String OWN = "# TYPE wait summary\nwait_sum 1\nwait_count 1\n";

    @Test
    void aTakenNameGetsAFreePrefixAndOneWarning() {
        var metrics =
                new LibraryMetrics(
                        List.of(
                                () -> "# TYPE wait_count gauge\nwait_count{a=\"} b\"} 2",
                                () -> "app_wait_count 3\r\n"));
        try (var log = new LogLines(LibraryMetrics.class)) {
            assertThat(List.of(metrics.between(OWN, "", ""), metrics.between(OWN, "", "")))
                    .containsOnly(
                            OWN
                                    + """
                                    # TYPE app_app_wait_count gauge
                                    app_app_wait_count{a="} b"} 2
                                    app_wait_count 3
                                    """);
            assertThat(log.with("its name is taken")).hasSize(1);
        }
    }

    @Test
    void aMetricOfTheJvmGivesWay() {
        var metrics = new LibraryMetrics(List.of(() -> "jvm_a 1.0E7\n"));

        assertThat(metrics.between("", "", "# TYPE jvm_a gauge\njvm_a 2\njvm_b 3\n"))
                .isEqualTo("jvm_a 1.0E7\njvm_b 3\n");
    }

    @Test
    void aSourceThatFailsOrHasAnotherFormatIsReportedAndLeftOut() {
        var metrics =
                new LibraryMetrics(
                        List.of(
                                () -> {
                                    throw new IllegalStateException("closed");
                                },
                                () -> "{\"a\": 1}",
                                () -> "a_total 1\n# EOF\n",
                                () -> "b NaN\n"));
        try (var log = new LogLines(LibraryMetrics.class)) {
            assertThat(metrics.between(OWN, "", "")).isEqualTo(OWN + "b NaN\n");
            assertThat(log.with("are missing")).hasSize(3);
        }
    }
}
