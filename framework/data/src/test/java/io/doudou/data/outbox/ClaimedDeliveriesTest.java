package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;

/** The test makes the steps of a worker, whose one member takes one event at a time. */
class ClaimedDeliveriesTest {

    @AutoClose private final Database database = Database.at(Databases.create(Dialect.H2));
    @AutoClose private final Workers workers = new Workers(Ticker.system());

    private final List<Long> begun = new CopyOnWriteArrayList<>();
    private final CountDownLatch release = new CountDownLatch(1);
    private final ClaimedDeliveries claims =
            new ClaimedDeliveries(
                    (delivery, _) -> attempt(delivery),
                    new Loop(workers, "unstarted", database, () -> Duration.ZERO));

    @Test
    void aStepDoesNotOvertakeAnEventThatWentBackMeanwhile() {
        endStep(claims.snapshot(), 1, 2);

        var overtaking = claims.snapshot();
        claims.giveBack();
        endStep(overtaking, 3);
        release.countDown();
        eventually(() -> claims.snapshot().others().isEmpty());
        assertThat(begun).containsExactly(1L);

        endStep(claims.snapshot(), 2);
        eventually(() -> begun.size() == 2);
        assertThat(begun).containsExactly(1L, 2L);
    }

    private Ending attempt(PendingDelivery delivery) {
        begun.add(delivery.id());
        assertThatCode(() -> Bounded.await(release)).doesNotThrowAnyException();
        return new Ending.Judged(new Handled());
    }

    private void endStep(ClaimedDeliveries.Snapshot held, long... claimed) {
        var deliveries = LongStream.of(claimed).mapToObj(ClaimedDeliveriesTest::delivery).toList();
        claims.update(held.over().keySet(), deliveries, 1, false);
    }

    private static PendingDelivery delivery(long id) {
        var progress = new Progress("" + id, 0, Duration.ZERO, false, false);
        return new PendingDelivery(id, "", new byte[0], 0, "", 0, 0, "" + id, progress);
    }
}
