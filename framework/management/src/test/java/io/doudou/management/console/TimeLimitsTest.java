package io.doudou.management.console;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.LogLevels;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** What ends by itself: tickets, changed log levels, and the wait for a source that hangs. */
@Timeout(300)
class TimeLimitsTest {

    private final ManualTicker ticker = new ManualTicker();

    /** As in an application, an empty level restores that of the start. */
    private record Levels(Map<String, String> chosen) implements LogLevels {

        @Override
        public List<String> words() {
            return List.of("warn", "info", "debug");
        }

        @Override
        public void choose(String logger, String level) {
            chosen.put(logger, level.isEmpty() ? "info" : level);
        }
    }

    @Test
    void aTicketIsGoodOnceAndForAMinute() {
        var tickets = new Tickets(ticker);
        var first = tickets.issue();
        var second = tickets.issue();
        assertThat(new Tickets(ticker).redeem(first)).isFalse();
        assertThat(tickets.redeem(first)).isTrue();
        ticker.advance(Tickets.LIFETIME);
        assertThat(tickets.redeem(first)).isFalse();
        ticker.advance(Duration.ofNanos(1));
        assertThat(tickets.redeem(first)).isFalse();
        assertThat(tickets.redeem(second)).isFalse();
    }

    @Test
    void aLevelRevertsToTheOneBeforeWhenTheLastChangeEnds() throws Exception {
        var levels = new Levels(new ConcurrentHashMap<>(Map.of("", "warn")));
        var temporary = new TemporaryLevels(levels, ticker);
        temporary.set("", "debug", Duration.ofMinutes(1));
        temporary.set("", "debug", Duration.ofMinutes(10));
        ticker.advance(Duration.ofMinutes(9));
        assertThat(temporary.state().at("level").text()).isEqualTo("debug");
        eventually(() -> hasEnded(temporary));
        assertThat(levels.chosen()).containsEntry("", "warn");
    }

    @Test
    void aLevelThatWasChosenMeanwhileStays() throws Exception {
        var levels = new Levels(new ConcurrentHashMap<>(Map.of("", "info")));
        var temporary = new TemporaryLevels(levels, ticker);
        temporary.set("", "debug", Duration.ofMinutes(1));
        levels.choose("", "warn");
        eventually(() -> hasEnded(temporary));
        assertThat(levels.chosen()).containsEntry("", "warn");
    }

    private boolean hasEnded(TemporaryLevels temporary) {
        ticker.advance(Duration.ofMinutes(10));
        return !temporary.state().has("until");
    }

    @Test
    void aSourceThatHangsIsReadOnceAndItsLastValueStandsInForAWhile() throws Exception {
        var reads = new AtomicInteger();
        var release = new CountDownLatch(1);
        Callable<String> source =
                () -> {
                    if (reads.incrementAndGet() > 1) {
                        release.await();
                    }
                    return "nodes";
                };
        var value = new Refreshed<>(source, ticker);
        assertThat(value.get(Duration.ofMinutes(1))).contains("nodes");
        ticker.advance(Duration.ofSeconds(1));
        assertThat(value.get(Duration.ZERO)).contains("nodes");
        ticker.advance(Duration.ofMinutes(1));
        assertThat(value.get(Duration.ZERO)).isEmpty();
        eventually(() -> reads.get() == 2);
        release.countDown();
    }
}
