package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.figure.Metric;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class MetricsTextTest {

    @Test
    void metricsOfOneNameShareOneHeader() {
        var members = Metric.gauge("doudou_gossip_members", "Members by state.", 0);
        var packets = Metric.counter("doudou_gossip_packets_sent_total", "Datagrams.", 1e12);
        var alive = members.labelled("state", "alive", 2);
        var dead = members.labelled("state", "dead", 2);
        assertThat(MetricsText.of(List.of(alive, packets, dead)))
                .isEqualTo(
                        """
                        # HELP doudou_gossip_members Members by state.
                        # TYPE doudou_gossip_members gauge
                        doudou_gossip_members{state="alive"} 2
                        doudou_gossip_members{state="dead"} 2
                        # HELP doudou_gossip_packets_sent_total Datagrams.
                        # TYPE doudou_gossip_packets_sent_total counter
                        doudou_gossip_packets_sent_total 1000000000000
                        """);
    }

    @Test
    void labelValuesAreEscaped() {
        var metric =
                Metric.gauge("x", "a\nb\\c", 0).labelled(Map.of("b", "\"}\\\n", "a", "1"), 0.25);
        assertThat(MetricsText.of(List.of(metric)))
                .isEqualTo(
                        "# HELP x a\\nb\\\\c\n# TYPE x gauge\n"
                                + "x{a=\"1\",b=\"\\\"}\\\\\\n\"} 0.25\n");
    }

    @Test
    void withoutMetricsThereIsNoText() {
        assertThat(MetricsText.of(List.of())).isEmpty();
    }
}
