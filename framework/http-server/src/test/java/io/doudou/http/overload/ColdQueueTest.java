package io.doudou.http.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The queue of a cold route, with two handlers that may compute at a time. */
class ColdQueueTest {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final ManualTicker clock = new ManualTicker();
    private final ColdQueue queue = new ColdQueue(clock, 2, new AtomicInteger());
    private final Deque<Arrival> running = new ArrayDeque<>();
    private final List<Arrival> refused = new ArrayList<>();
    private boolean handlersCompute = true;

    @Test
    void twentyRoutesShareTheProcessors() {
        var active = new AtomicInteger();
        var routes = Stream.generate(() -> new ColdQueue(clock, 20, active)).limit(20).toList();
        for (int i = 0; i < 20; i++) {
            routes.forEach(it -> it.enter(new Arrival()));
        }

        assertThat(routes).as("one of twenty requests runs").allMatch(it -> it.length() == 19);
    }

    @Test
    void computingHandlersTakeTurnsInTheOrderOfArrival() {
        var all = arrive(5);
        queue.review();
        assertThat(running).containsExactlyElementsOf(all.subList(0, 2));

        finish(2);

        assertThat(running).containsExactlyElementsOf(all.subList(2, 4));
    }

    @Test
    void aThousandHandlersThatWaitAllRunAfterAFewReviews() {
        handlersCompute = false;
        arrive(1000);

        for (int i = 0; i < 8; i++) {
            queue.review();
        }

        assertThat(queue.review()).isFalse();
        assertThat(running).hasSize(1000);
    }

    @Test
    void handlersThatNeverEndKeepNoOtherOut() {
        arrive(4);
        clock.advance(ColdQueue.TURN_MAX);

        assertThat(queue.review()).isFalse();
        assertThat(running).hasSize(4);
    }

    @Test
    void patientCallersAreNotRefusedForAFewThatLeave() {
        arrive(200);
        for (int i = 0; i < 40; i++) {
            clock.advance(PATIENCE);
            queue.callerLeft(PATIENCE.toNanos());
            finish(5);
        }

        assertThat(refused).isEmpty();
        assertThat(running).isEmpty();
    }

    @Test
    void onceCallersLeaveOnlyRequestsWithTimeLeftRun() {
        var old = arrive(3);
        clock.advance(PATIENCE);
        var fresh = arrive(1);
        manyLeave();

        finish(2);

        assertThat(refused).containsExactly(old.getLast());
        assertThat(running).containsExactlyElementsOf(fresh);
    }

    @Test
    void aQueueThatLastsIsCutShort() {
        arrive(2);
        manyLeave();
        clock.advance(PATIENCE.multipliedBy(3));
        var waiting = arrive(1);
        clock.advance(PATIENCE.dividedBy(5));

        finish(1);

        assertThat(refused).isEqualTo(waiting);
    }

    @Test
    void thePatienceIsForgottenOnceNoneIsRefused() {
        manyLeave();
        clock.advance(PATIENCE);
        arrive(3);
        clock.advance(PATIENCE);

        finish(3);

        assertThat(refused).isEmpty();
    }

    @Test
    void itEndsAfterItsTimeAndReleasesAll() {
        arrive(5);
        clock.advance(ColdQueue.COLD_TIME.plusSeconds(1));
        arrive(1);

        assertThat(queue.isOver()).isTrue();
        assertThat(queue.review()).isFalse();
        assertThat(running).hasSize(6);
    }

    @Test
    void itEndsAfterEnoughRequests() {
        arrive(ColdQueue.COLD_REQUESTS);
        assertThat(queue.isOver()).isFalse();
        finish(ColdQueue.COLD_REQUESTS);
        arrive(1);

        assertThat(queue.isOver()).isTrue();
    }

    private void manyLeave() {
        for (int i = 0; i < ColdPatience.DEPARTURES; i++) {
            queue.callerLeft(PATIENCE.toNanos());
        }
    }

    private List<Arrival> arrive(int count) {
        var all = Stream.generate(Arrival::new).limit(count).toList();
        all.stream().filter(queue::enter).forEach(running::add);
        return all;
    }

    private void finish(int count) {
        for (int i = 0; i < count; i++) {
            queue.leave(running.remove());
        }
    }

    private final class Arrival implements ColdQueue.Entry {
        @Override
        public void release(boolean isRefused) {
            (isRefused ? refused : running).add(this);
        }

        @Override
        public boolean wantsProcessor() {
            return handlersCompute;
        }

        @Override
        public void beginReviews() {}
    }
}
