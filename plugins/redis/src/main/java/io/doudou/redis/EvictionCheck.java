package io.doudou.redis;

import io.doudou.fault.ServiceException;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Refusal;
import io.doudou.redis.wire.Reply;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * The background task that reports a server which deletes streams when its memory is full. It asks
 * at intervals, because an operator or a failover may change the policy.
 */
final class EvictionCheck {

    private static final Logger LOG = System.getLogger(RedisBroker.class.getName());

    /** The policies {@code volatile-...} spare streams, which do not expire. */
    private static final Pattern EVICTING = Pattern.compile("(?m)^maxmemory_policy:(allkeys\\S*)");

    private final Redis redis;
    private final Duration pause;
    private final Ticker ticker;
    private final Worker worker;
    private volatile boolean isStarted;

    /** Confined to the worker. */
    private String lastWarning = "";

    EvictionCheck(Redis redis, Duration pause, Ticker ticker, Workers workers) {
        this.redis = redis;
        this.pause = pause;
        this.ticker = ticker;
        this.worker = workers.create("redis-eviction", this::round);
    }

    /** Cheap enough to be called for each message. */
    void start() {
        if (!isStarted) {
            isStarted = true;
            worker.start();
        }
    }

    private void round() throws InterruptedException {
        try {
            if (redis.primaries().stream().allMatch(this::isSafe)) {
                lastWarning = "";
                worker.recovered();
            }
        } catch (ServiceException | Refusal unreachable) {
            // Publishers and subscriptions report the outage.
        }
        ticker.sleep(pause);
    }

    /** Reports a primary that is not. */
    private boolean isSafe(Redis primary) {
        var memory = primary.executeUnchecked(Command.of("INFO", "memory"));
        var server = "redis at " + primary.server().name();
        if (memory instanceof Reply.Failure refused) {
            warnOnce(
                    "%s does not tell whether it evicts topics (%s): allow INFO, or make sure that its maxmemory-policy is noeviction"
                            .formatted(server, refused.text()));
            return false;
        }
        var policy = EVICTING.matcher(memory.text());
        if (policy.find() && memory.text().lines().noneMatch("maxmemory:0"::equals)) {
            var problem =
                    "%s has maxmemory-policy %s, so it deletes topics with their messages when its memory is full: set noeviction, or give the broker a server of its own"
                            .formatted(server, policy.group(1));
            warnOnce(problem);
            worker.hindered(problem);
            return false;
        }
        return true;
    }

    private void warnOnce(String warning) {
        if (!warning.equals(lastWarning)) {
            LOG.log(Level.WARNING, "{0}", warning);
        }
        lastWarning = warning;
    }
}
