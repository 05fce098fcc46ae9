package io.doudou.time.pace;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Random;
import java.util.stream.LongStream;

class BackoffTest {

    @Test
    void thePauseDoublesUpToItsMaximum() {
        var backoff = Backoff.ofMillis(100, 500);

        assertThat(LongStream.rangeClosed(1, 5).map(failures -> backoff.after(failures).toMillis()))
                .containsExactly(100L, 200L, 400L, 500L, 500L);
        assertThat(Backoff.ofMillis(900, 500).after(1)).hasMillis(500);
    }

    @Test
    void noNumberOfFailuresOverflows() {
        var forever = ChronoUnit.FOREVER.getDuration();

        assertThat(new Backoff(Duration.ofNanos(1), forever).after(Long.MAX_VALUE))
                .isEqualTo(forever);
        assertThat(Backoff.ofMillis(0, 500).after(Long.MAX_VALUE)).isZero();
    }

    @Test
    void jitterTakesAwayAtMostHalf() {
        var random = new Random(1);

        assertThat(
                        LongStream.range(0, 100)
                                .map(_ -> Backoff.jittered(Duration.ofNanos(4), random).toNanos()))
                .containsOnly(2L, 3L, 4L);
    }
}
