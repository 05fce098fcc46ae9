package io.doudou.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Fault;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** How readers share the memory for decoded objects. */
class DecodingBudgetTest {

    private static final int MIB = 1 << 20;

    private final DecodingBudget impatient = new DecodingBudget(100 * MIB, Duration.ZERO);

    @Test
    void memoryIsHeldUntilItsScopeEnds() {
        Decoding.within(
                impatient,
                () -> {
                    Decoding.charge(70 * MIB);
                    return assertThat(status(impatient, 40)).isEqualTo(503);
                });
        assertThat(status(impatient, 100)).isEqualTo(200);
        assertThat(status(impatient, 101)).isEqualTo(413);
    }

    @Test
    void aModestMessagePassesWhileTheBudgetIsFull() {
        Decoding.within(
                impatient,
                () -> {
                    Decoding.charge(100 * MIB);
                    return assertThat(status(impatient, 1)).isEqualTo(200);
                });
    }

    @Test
    void aNestedScopeReleasesOnlyItsOwnMemory() {
        Decoding.within(
                impatient,
                () -> {
                    Decoding.charge(30 * MIB);
                    Decoding.scope(() -> {
                        Decoding.charge(60 * MIB);
                        Decoding.release();
                        Decoding.charge(60 * MIB);
                        return 0;
                    });
                    assertThat(status(impatient, 70)).isEqualTo(200);
                    return assertThat(status(impatient, 71)).isEqualTo(503);
                });
    }

    @Test
    void readersThatDoNotFitTogetherTakeTurns() throws Exception {
        assertThat(together(8, 45)).containsOnly(200);
    }

    @Test
    void theOldestReaderGetsTheMemoryOfWaitingOnes() throws Exception {
        assertThat(together(8, 95)).containsOnly(200, 503);
    }

    /** Each of the readers holds 5 MiB before any takes the rest. */
    private static List<Integer> together(int readers, int mebibytes) throws Exception {
        var budget = new DecodingBudget(100 * MIB, Duration.ofHours(1));
        var begun = new CyclicBarrier(readers);
        Callable<Integer> reader =
                () ->
                        Decoding.within(
                                budget,
                                () -> {
                                    try (var meter = Meter.of(4 * MIB)) {
                                        meter.add(MIB);
                                        begun.await(1, TimeUnit.MINUTES);
                                        for (int i = 5; i < mebibytes; i++) {
                                            meter.add(MIB);
                                            Thread.yield();
                                        }
                                        return 200;
                                    } catch (Fault refused) {
                                        return refused.status();
                                    }
                                });
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results =
                    threads.invokeAll(Collections.nCopies(readers, reader), 1, TimeUnit.MINUTES);
            assertThat(status(budget, 100)).isEqualTo(200);
            return results.stream().map(Future::resultNow).toList();
        }
    }

    private static int status(DecodingBudget budget, int mebibytes) {
        try {
            return Decoding.within(
                    budget,
                    () -> {
                        Decoding.charge((long) mebibytes * MIB);
                        return 200;
                    });
        } catch (Fault refused) {
            return refused.status();
        }
    }
}
