package io.doudou.data.outbox;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.Message;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionStatus;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Events of one topic that no queue of this broker has, which operators see like a queue.
 *
 * @param owner another broker, or that of this process
 * @param since from when they have waited for a queue or their broker
 */
record UnqueuedEvents(
        Census census,
        Kind kind,
        Owner owner,
        String topic,
        long backlog,
        Instant since,
        List<TopicRows> rows)
        implements StoredQueue {

    private static final Logger LOG = System.getLogger(UnqueuedEvents.class.getName());

    /** Programs and subscribers may take this long to start. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Why they wait. */
    enum Kind {
        LATER,
        UNSUBSCRIBED,
        OTHER_BROKER,
        /** In a queue of the database, while this process has a broker with queues of its own. */
        FOREIGN_QUEUE
    }

    UnqueuedEvents plus(UnqueuedEvents other) {
        return new UnqueuedEvents(
                census,
                kind,
                owner,
                topic,
                backlog + other.backlog,
                since.isBefore(other.since) ? since : other.since,
                Stream.concat(rows.stream(), other.rows.stream()).toList());
    }

    String name() {
        return switch (kind) {
            case LATER -> "outbox:later";
            case UNSUBSCRIBED -> "outbox:unsubscribed";
            case FOREIGN_QUEUE -> "outbox:queues";
            case OTHER_BROKER -> "outbox:" + owner.name();
        };
    }

    @Override
    public Optional<String> queue() {
        return Optional.of(name());
    }

    @Override
    public SubscriptionStatus status() {
        return kind == Kind.LATER || since.plus(PATIENCE).isAfter(census.now())
                ? SubscriptionStatus.WELL
                : new SubscriptionStatus(0, 0, Optional.of(since), Optional.of(problem()));
    }

    private String problem() {
        var events = "%s events of %s".formatted(backlog, Message.clean(topic));
        if (kind == Kind.UNSUBSCRIBED) {
            return "%s wait for a subscriber, for up to %s days; start one, or delete them: doudou events forget %s"
                    .formatted(events, Retention.PERIOD.toDays(), name());
        }
        if (kind == Kind.FOREIGN_QUEUE) {
            return events
                    + " wait in queues of the database; run their subscribers with the broker"
                    + " memory or http until they are handled";
        }
        return owner.isNewer()
                ? events
                        + " were stored by a later release of Doudou; run that release until they"
                        + " are delivered"
                : "%s were stored for the broker %s, and no program delivers them; start it and its subscribers, or if this program has changed its broker: doudou events adopt %s"
                        .formatted(events, owner.name(), name());
    }

    @Override
    public DeadLetters deadLetters() {
        return new DeadLetters(DeadLetterStore.inMemory(), _ -> Optional.empty());
    }

    @Override
    public void forget() {
        long deleted = rows.stream().mapToLong(TopicRows::delete).sum();
        LOG.log(Level.INFO, "the outbox has forgotten {0} events of {1}", deleted, this);
        census.changed();
    }

    @Override
    public long adopt() {
        if (owner.isNewer() || kind == Kind.FOREIGN_QUEUE) {
            throw new IllegalStateException(problem());
        }
        if (kind != Kind.OTHER_BROKER) {
            return StoredQueue.super.adopt();
        }
        long adopted = rows.stream().mapToLong(each -> each.giveTo(census.owner())).sum();
        LOG.log(Level.INFO, "the outbox has adopted {0} events of {1}", adopted, this);
        census.changed();
        return adopted;
    }

    @Override
    public String toString() {
        return Message.clean(topic) + " in " + name();
    }
}
