package io.doudou.broker;

import io.doudou.api.Spi;
import io.doudou.task.Worker;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Tracks outages of a subscription, for broker implementations. Logs one line when it stops
 * receiving and one when it recovers; metrics and health show the outage meanwhile. Not
 * thread-safe.
 */
@Spi
public final class Reception {

    private static final Logger LOG = System.getLogger(Reception.class.getName());

    private static final Backoff BACKOFF = Backoff.ofMillis(100, 1_000);

    private final String topic;
    private final Worker worker;
    private final Ticker ticker;
    private Duration pause = BACKOFF.first();
    private boolean isInOutage;

    /**
     * Creates a tracker for a topic.
     *
     * @param worker the background task that receives
     */
    public Reception(String topic, Worker worker, Ticker ticker) {
        this.topic = topic;
        this.worker = worker;
        this.ticker = ticker;
    }

    /** Records that no messages can be received for now. */
    public void failed(Exception cause) {
        LOG.log(
                isInOutage ? Level.DEBUG : Level.WARNING,
                "no messages of {0} can be received for now, retrying: {1}",
                topic,
                cause.getMessage());
        isInOutage = true;
        worker.hindered(String.valueOf(cause.getMessage()));
    }

    /** Records a failure, and waits before the next attempt, longer each time, up to a second. */
    public void failedAndPause(Exception cause) throws InterruptedException {
        failed(cause);
        var now = pause;
        pause = BACKOFF.next(pause);
        ticker.sleep(now);
    }

    /** Whether an outage is in progress. */
    public boolean isAway() {
        return isInOutage;
    }

    /** Records that messages are received again, or for the first time. */
    public void recovered() {
        if (isInOutage) {
            LOG.log(Level.INFO, "messages of {0} are received again", topic);
        }
        isInOutage = false;
        pause = BACKOFF.first();
        worker.recovered();
    }
}
