package io.doudou.http.loop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.loop.SchedulerLoad.Carrier;

import org.junit.jupiter.api.Test;

import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

class SchedulerLoadTest {

    private static final long MILLI = 1_000_000;

    private final SchedulerLoad load = new SchedulerLoad(2);
    private long looks;
    private volatile boolean isOver;

    /** Looks every 20 ms at carriers that each compute for so many of them. */
    private void look(int times, int carriers, long millis, LongUnaryOperator guest) {
        for (int i = 0; i < times; i++) {
            looks++;
            load.look(
                    LongStream.range(0, carriers)
                            .mapToObj(id ->
                                    new Carrier(id, guest.applyAsLong(id), looks * millis * MILLI))
                            .toList(),
                    looks * 20 * MILLI);
        }
    }

    private long changing(long carrier) {
        return 1000 * looks + carrier;
    }

    @Test
    void threadsThatComputeHoldTheirCarriersAtTheSecondLook() {
        look(2, 2, 10, carrier -> carrier);

        assertThat(load.areHeld(2)).isTrue();
    }

    @Test
    void manyShortTasksOnABusyMachineDoNot() {
        look(100, 2, 8, this::changing);

        assertThat(load.areHeld(2)).isFalse();
    }

    @Test
    void threadsThatOnlyWaitForAProcessorDoNotUnlessTheyStayAsIfBlocked() {
        look(SchedulerLoad.BLOCKED_LOOKS, 2, 0, carrier -> carrier);
        assertThat(load.areHeld(2)).isFalse();

        look(1, 2, 0, carrier -> carrier);
        assertThat(load.areHeld(2)).isTrue();
    }

    @Test
    void aFewThatComputeDoNotHoldTheCarriersThatWereAddedForThem() {
        look(100, 8, 2, carrier -> carrier < 2 ? carrier : changing(carrier));

        assertThat(load.areHeld(8)).isFalse();
    }

    @Test
    void shortComputationsHoldThemIfTheyFillTheProcessors() {
        look(1 + SchedulerLoad.FULL_LOOKS, 2, 19, this::changing);

        assertThat(load.areHeld(2)).isTrue();
    }

    @Test
    void theJdkShowsWhichVirtualThreadACarrierRuns() {
        var thread =
                Thread.startVirtualThread(() -> {
                    while (!isOver) {
                        Thread.onSpinWait();
                    }
                });
        try {
            var jdk = new SchedulerLooks();
            eventually(() ->
                    jdk.look().stream()
                            .anyMatch(it -> it.guest() == thread.threadId() && it.nanos() > 0));
        } finally {
            isOver = true;
        }
    }
}
