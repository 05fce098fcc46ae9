package io.doudou.redis;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Durations;
import io.doudou.redis.stream.NewMessage;
import io.doudou.redis.stream.Stored;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Refusal;
import io.doudou.redis.wire.Reply;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Confirms the events of an outbox only when a replica has them, because a failover promotes the
 * replica that has the most. While a primary lacks the replica that it had, no event is written, so
 * that the outbox's retries double none. A primary that never had one is taken as it is.
 * Thread-safe.
 */
final class ReplicatedWrites {

    /** Longer than a failover or a restart takes. After that, the replica counts as gone. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final Logger LOG = System.getLogger(RedisBroker.class.getName());
    private static final Duration INFO_INTERVAL = Duration.ofSeconds(1);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(5);
    private static final Pattern REPLICA = Pattern.compile("state=online,offset=(\\d+)");
    private static final Pattern HISTORY = Pattern.compile("master_replid:(\\w+)");
    private static final Pattern OFFSET = Pattern.compile("master_repl_offset:(\\d+)");

    private final Redis redis;
    private final boolean isBinding;
    private final Ticker ticker;
    private final Worker worker;
    private final Map<String, Primary> primaries = new ConcurrentHashMap<>();
    private final WarnOnce warning = new WarnOnce();

    /**
     * @param isBinding false for a program with earlier defaults, which only warns
     */
    ReplicatedWrites(Redis redis, boolean isBinding, Ticker ticker, Workers workers) {
        this.redis = redis;
        this.isBinding = isBinding;
        this.ticker = ticker;
        this.worker = workers.create("redis-replica", this::watch);
    }

    /**
     * @throws Unreachable while the replica is missing; nothing is stored then
     * @throws Unknown if the messages are stored, but no replica has confirmed them
     */
    Stored publish(TopicStream stream, List<NewMessage> messages) {
        var server = redis.primaryOf(stream.stream());
        var primary = primary(server);
        worker.start();
        if (primary.isInfoDue()) {
            primary.learn(info(server));
        }
        if (!primary.hasReplica()) {
            return stream.publishToGroups(messages);
        }
        if (!isBinding) {
            warn("it waits for a replica from doudou.defaults 0.6.0 on");
            return stream.publishToGroups(messages);
        }
        var wait =
                Command.of("WAIT")
                        .add(1)
                        .add(Math.max(1, server.server().timeout().toMillis() / 2));
        return stream.publishToGroups(messages, wait, reply -> confirm(reply, primary, server));
    }

    private void confirm(Reply replicas, Primary primary, Redis server) {
        if (replicas instanceof Reply.Failure refused) {
            warn("allow WAIT, which it refuses with " + refused.text());
        } else if (replicas.number() == 0) {
            primary.fallBehind(info(server));
            throw new Unknown("no replica of redis at " + primary.name + " has confirmed an event");
        }
    }

    /** Empty if the server refuses, of which {@link EvictionCheck} warns. */
    private static String info(Redis server) {
        var reply = server.executeUnchecked(Command.of("INFO", "replication"));
        return reply instanceof Reply.Failure ? "" : reply.text();
    }

    private void warn(String remedy) {
        if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "the outbox forgets events that a failover of Redis can still lose; {0}",
                    remedy);
        }
    }

    /** Keeps health current while no events are published. */
    private void watch() throws InterruptedException {
        ticker.sleep(WATCH_INTERVAL);
        try {
            var problems = new ArrayList<String>();
            for (var server : redis.primaries()) {
                var primary = primary(server);
                primary.learn(info(server));
                primary.problem().ifPresent(problems::add);
            }
            problems.stream().findFirst().ifPresentOrElse(worker::hindered, worker::recovered);
        } catch (ServiceException | Refusal unreachable) {
            // Publishers and subscriptions report the outage.
        }
    }

    private Primary primary(Redis server) {
        return primaries.computeIfAbsent(server.server().name(), Primary::new);
    }

    private static String found(Pattern pattern, String info) {
        return pattern.matcher(info).results().findFirst().map(it -> it.group(1)).orElse("0");
    }

    /** What is known of the server at one address. Guarded by itself. */
    private final class Primary {
        private final String name;
        private Instant infoDue = Instant.MIN;

        /** Changes when another server becomes the primary. */
        private String history = "";

        private boolean hadReplica;
        private Optional<Instant> missingSince = Optional.empty();

        /** What a replica must have received to count again. */
        private long offsetNeeded;

        Primary(String name) {
            this.name = name;
        }

        synchronized boolean isInfoDue() {
            return !ticker.now().isBefore(infoDue);
        }

        synchronized void learn(String info) {
            infoDue = ticker.now().plus(INFO_INTERVAL);
            if (!history.equals(found(HISTORY, info))) {
                history = found(HISTORY, info);
                hadReplica = false;
                missingSince = Optional.empty();
                offsetNeeded = 0;
            }
            if (REPLICA.matcher(info)
                    .results()
                    .anyMatch(it -> Long.parseLong(it.group(1)) >= offsetNeeded)) {
                hadReplica = true;
                missingSince = Optional.empty();
            } else if (hadReplica) {
                missingSince = missingSince.or(() -> Optional.of(ticker.now()));
            }
        }

        /** A frozen replica stays online for a minute, so only its offset shows when it is back. */
        synchronized void fallBehind(String info) {
            offsetNeeded = Long.parseLong(found(OFFSET, info));
            learn(info);
        }

        /**
         * @throws Unreachable while it is worth waiting for a missing one
         */
        synchronized boolean hasReplica() {
            if (isBinding && isAwaited()) {
                throw new Unreachable(problem().orElseThrow());
            }
            return hadReplica && missingSince.isEmpty();
        }

        private boolean isAwaited() {
            return missingSince.filter(it -> ticker.now().isBefore(it.plus(PATIENCE))).isPresent();
        }

        synchronized Optional<String> problem() {
            var consequence =
                    isBinding && isAwaited()
                            ? "the outbox keeps its events for up to " + Durations.format(PATIENCE)
                            : "a failover would lose events";
            return missingSince.map(
                    _ -> "redis at " + name + " lacks its replica, so " + consequence);
        }
    }
}
