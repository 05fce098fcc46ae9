package io.doudou.time.pace;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.stream.IntStream;

class TokenBucketTest {

    @ParameterizedTest
    @ValueSource(longs = {0, -15, Long.MAX_VALUE - 5})
    void afterTheBurstOneTokenReturnsInEachIntervalWhereverTheClockBegins(long start) {
        var bucket = new TokenBucket(2, 10, start);

        assertThat(IntStream.of(0, 0, 0, 9, 10, 10).mapToObj(at -> bucket.tryTake(start + at)))
                .containsExactly(true, true, false, false, true, false);
    }

    @Test
    void drainingLeavesNoDebt() {
        var bucket = new TokenBucket(2, 10, 0);

        bucket.drain(100, 0);

        assertThat(bucket.untilToken(0)).isEqualTo(10);
        assertThat(bucket.untilFull(0)).isEqualTo(20);
    }

    @Test
    void threadsTogetherGetExactlyTheBurst() {
        var bucket = new TokenBucket(5_000, 10, 0);

        assertThat(IntStream.range(0, 20_000).parallel().filter(_ -> bucket.tryTake(0)).count())
                .isEqualTo(5_000);
    }
}
