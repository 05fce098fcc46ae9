package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Map;

class ProcessMetricsTest {

    @Test
    void eachFamilyIsThereOnceAndEachSampleNamesItsProgram() throws Exception {
        var desk = "# TYPE sent counter\nsent 1\n# TYPE up gauge\nup{} 1\n";
        var stock = "# TYPE sent counter\nsent{to=\"a\",program=\"radio\"} 2\n";

        var page =
                ProcessMetrics.of(
                        Map.of("desk", () -> desk, "stock", () -> stock), "up 0\nheap 5\n");

        assertThat(page)
                .isEqualTo(
                        """
                        # TYPE sent counter
                        sent{program="desk"} 1
                        sent{program="stock",to="a",exported_program="radio"} 2
                        # TYPE up gauge
                        up{program="desk"} 1
                        heap 5
                        """);
    }
}
