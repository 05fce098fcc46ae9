package io.doudou.http.socket;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

class PoolTest {

    private static final long LATER = Duration.ofMinutes(1).toNanos();

    private final ManualTicker ticker = new ManualTicker();
    private final Connections connections = new Connections();
    private final Pool<String> pool = pool(Lifetime.ENDLESS);

    private Pool<String> pool(Lifetime lifetime) {
        return new Pool<>("usersvc at test", 2, lifetime, connections, ticker);
    }

    /** Opens connections at once, or never, as the test says. */
    private static final class Connections implements Pool.Connector<String> {
        final List<String> opened = new ArrayList<>();
        final List<String> closed = new ArrayList<>();
        final Deque<ServiceException> failures = new ArrayDeque<>();
        int capacity = 1;

        @Override
        public void open(
                Consumer<Pool.Opened<String>> onSuccess, Consumer<ServiceException> onFailure) {
            if (!failures.isEmpty()) {
                onFailure.accept(failures.remove());
                return;
            }
            var connection = "connection " + opened.size();
            opened.add(connection);
            onSuccess.accept(new Pool.Opened<>(connection, capacity));
        }

        @Override
        public void onUnusable(String connection, Runnable result) {}

        @Override
        public void close(String connection) {
            closed.add(connection);
        }
    }

    @Test
    void theConnectionUsedLastIsTakenFirst() throws Exception {
        var first = pool.acquire(LATER);
        var second = pool.acquire(LATER);
        pool.release(first);
        pool.release(second);
        assertThat(pool.acquire(LATER)).isSameAs(second);
    }

    @Test
    void aConnectionThatWasSilentForTooLongIsReplaced() throws Exception {
        var silent = Duration.ofSeconds(4);
        pool.release(pool.acquire(LATER));
        ticker.advance(silent);
        assertThat(pool.acquire(LATER, silent.toNanos()).connection()).isEqualTo("connection 0");
        pool.release(pool.acquire(LATER));
        ticker.advance(silent.plusMillis(1));
        assertThat(pool.acquire(LATER, silent.toNanos()).connection()).isEqualTo("connection 2");
        assertThat(connections.closed).containsExactly("connection 1");
    }

    @Test
    void aSilentConnectionForSeveralCallersStays() throws Exception {
        connections.capacity = 100;
        pool.release(pool.acquire(LATER));
        ticker.advance(Duration.ofSeconds(5));
        assertThat(pool.acquire(LATER, 1).connection()).isEqualTo("connection 0");
        assertThat(connections.closed).isEmpty();
    }

    @Test
    void aWaitingCallerGetsTheNextFreeConnection() throws Exception {
        var one = pool.acquire(LATER);
        pool.acquire(LATER);
        var got = waiting();
        pool.release(one);
        assertThat(got.poll(10, TimeUnit.SECONDS)).isEqualTo(one.connection());
    }

    @Test
    void aWaitingCallerGetsANewConnectionWhenOneIsLost() throws Exception {
        var one = pool.acquire(LATER);
        pool.acquire(LATER);
        var got = waiting();
        pool.drop(one);
        assertThat(got.poll(10, TimeUnit.SECONDS)).isEqualTo("connection 2");
        assertThat(connections.closed).containsExactly(one.connection());
    }

    @Test
    void closingThePoolFailsWaitingCallersAtOnce() throws Exception {
        pool.acquire(LATER);
        pool.acquire(LATER);
        var result = waiting();
        pool.close();
        assertThat(result.poll(10, TimeUnit.SECONDS)).contains("the node no longer receives calls");
    }

    /** Starts a caller that waits for a connection; the queue gets its result or failure. */
    private LinkedBlockingQueue<String> waiting() {
        var got = new LinkedBlockingQueue<String>();
        var thread =
                Thread.ofPlatform()
                        .start(() -> {
                            try {
                                got.add(pool.acquire(LATER).connection());
                            } catch (Unreachable closed) {
                                got.add(closed.getMessage());
                            } catch (InterruptedException interrupted) {
                                got.add("interrupted");
                            }
                        });
        eventually(() -> thread.getState() == Thread.State.TIMED_WAITING);
        return got;
    }

    @Test
    void aFailedConnectIsReportedAndFreesItsSlot() throws Exception {
        connections.failures.add(new Unreachable("refused"));
        assertThatThrownBy(() -> pool.acquire(LATER)).hasMessage("refused");
        assertThat(pool.connections()).isZero();
        pool.acquire(LATER);
        pool.acquire(LATER);
        assertThat(pool.connections()).isEqualTo(2);
    }

    @Test
    void waitingEndsWithItsLimitAndTheMessageSaysWhatWasInUse() throws Exception {
        pool.acquire(LATER);
        pool.acquire(LATER);
        assertThatThrownBy(() -> pool.acquire(ticker.nanos()))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("all of 2 are in use");
    }

    @Test
    void aMultiplexedConnectionServesSeveralCallers() throws Exception {
        connections.capacity = 3;
        var acquired = List.of(pool.acquire(LATER), pool.acquire(LATER), pool.acquire(LATER));
        assertThat(acquired).containsOnly(acquired.getFirst());
        assertThat(pool.acquire(LATER)).isNotSameAs(acquired.getFirst());
        pool.drop(acquired.getFirst());
        assertThat(connections.closed).isEmpty();
    }

    @Test
    void idleConnectionsAreClosed() throws Exception {
        var used = pool.acquire(LATER);
        pool.release(pool.acquire(LATER));
        ticker.advance(Duration.ofSeconds(50));
        pool.closeIdle(ticker.nanos() - Duration.ofSeconds(49).toNanos());
        assertThat(connections.closed).containsExactly("connection 1");
        pool.release(used);
        assertThat(pool.connections()).isEqualTo(1);
    }

    @Test
    void aConnectionIsReplacedAfterItsTimeAndNeverWhileItIsUsed() throws Exception {
        var minute = pool(new Lifetime(Duration.ofMinutes(1), 100));
        var used = minute.acquire(LATER);
        minute.release(minute.acquire(LATER));
        ticker.advance(Duration.ofMinutes(1));
        assertThat(connections.closed).isEmpty();
        minute.release(used);
        assertThat(connections.closed).containsExactly("connection 0");
        assertThat(minute.acquire(LATER).connection()).isEqualTo("connection 2");
        assertThat(connections.closed).containsExactly("connection 0", "connection 1");
    }

    @Test
    void connectionsThatWereOpenedTogetherAreNotReplacedTogether() throws Exception {
        var minute = pool(Lifetime.of(Duration.ofMinutes(1)));
        var first = minute.acquire(LATER);
        minute.release(minute.acquire(LATER));
        minute.release(first);
        ticker.advance(Duration.ofMinutes(1).minusMillis(1));
        minute.closeIdle(ticker.nanos() - Duration.ofHours(1).toNanos());
        assertThat(connections.closed).containsExactly("connection 1");
    }

    @Test
    void aConnectionIsReplacedAfterItsCalls() throws Exception {
        var three = pool(new Lifetime(Duration.ofMinutes(1), 3));
        for (int i = 0; i < 7; i++) {
            three.release(three.acquire(LATER));
        }
        assertThat(connections.opened)
                .containsExactly("connection 0", "connection 1", "connection 2");
        assertThat(connections.closed).containsExactly("connection 0", "connection 1");
    }

    @Test
    void aMultiplexedConnectionIsClosedAfterItsLastCaller() throws Exception {
        connections.capacity = 3;
        var two = pool(new Lifetime(Duration.ofMinutes(1), 1));
        var first = two.acquire(LATER);
        var second = two.acquire(LATER);
        two.release(first);
        assertThat(two.acquire(LATER)).isNotSameAs(first);
        assertThat(connections.closed).isEmpty();
        two.release(second);
        assertThat(connections.closed).containsExactly("connection 0");
    }

    @Test
    void anIdleConnectionIsClosedAtTheEndOfItsLifetime() throws Exception {
        var minute = pool(new Lifetime(Duration.ofMinutes(1), 100));
        minute.release(minute.acquire(LATER));
        ticker.advance(Duration.ofMinutes(1));
        minute.closeIdle(ticker.nanos() - Duration.ofHours(1).toNanos());
        assertThat(connections.closed).containsExactly("connection 0");
    }

    @Test
    void afterTheCloseNothingIsLeftOpen() throws Exception {
        var used = pool.acquire(LATER);
        pool.release(pool.acquire(LATER));
        pool.close();
        pool.close();
        assertThat(connections.closed).containsExactly("connection 1");
        pool.release(used);
        assertThat(connections.closed).containsExactly("connection 1", "connection 0");
        assertThatThrownBy(() -> pool.acquire(LATER)).isInstanceOf(Unreachable.class);
    }
}
