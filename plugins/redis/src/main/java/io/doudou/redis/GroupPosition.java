package io.doudou.redis;

import io.doudou.broker.SubscriptionOptions;
import io.doudou.redis.stream.EntryId;
import io.doudou.redis.stream.Member;
import io.doudou.redis.stream.TopicStream;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The place of one member's group in its stream: joins the group, and reports the messages that the
 * server has lost. One thread at a time changes it.
 */
final class GroupPosition {

    private static final String NEXT_ENTRY = "$";

    private final RedisBroker broker;
    private final TopicStream stream;
    private final String topic;
    private final Member member;
    private final SubscriptionOptions options;

    /** Where the group begins if the server does not have it. */
    private String start;

    /** When the member subscribed, if it could not join then. */
    private Optional<Instant> deferredAt = Optional.empty();

    /** Whether the server had the group at the last attempt to join it. */
    private boolean hadGroup;

    private boolean hasCreated;
    private volatile boolean isStored;

    GroupPosition(
            RedisBroker broker,
            TopicStream stream,
            String topic,
            Member member,
            SubscriptionOptions options) {
        this.broker = broker;
        this.stream = stream;
        this.topic = topic;
        this.member = member;
        this.options = options;
        this.start =
                options.start().map(time -> EntryId.before(time).toString()).orElse(NEXT_ENTRY);
    }

    /** Whether the server has had the group. Any thread may ask. */
    boolean isStored() {
        return isStored;
    }

    /** Makes a group that is created later begin with the entries of this time. */
    void beginAt(Instant time) {
        deferredAt = Optional.of(time);
    }

    void passed(EntryId last) {
        start = last.toString();
    }

    /**
     * Joins the group. One that the server has lost begins after the last entry that was seen.
     *
     * @throws io.doudou.fault.Unreachable when an operator must create the group
     */
    void join() {
        if (start.equals(NEXT_ENTRY) && deferredAt.isPresent()) {
            // The time itself may lie in the future of the server's clock.
            start = stream.lastBefore(deferredAt.get()).toString();
        }
        var joined = stream.join(member, start, options.waitingMax());
        if (hadGroup && (joined.isEmpty() || joined.get().isNew())) {
            gap(OptionalLong.empty(), "Redis no longer had the group " + member.group());
        }
        hadGroup = joined.isPresent();
        if (joined.isEmpty()) {
            throw broker.reports()
                    .missing(member, OperatorReports.group(stream.stream(), member.group()));
        }
        start = start.equals(NEXT_ENTRY) ? joined.get().newest() : start;
        hasCreated |= joined.get().isNew();
        if (!isStored && hasCreated) {
            deferredAt.ifPresent(this::checkLateStart);
        }
        isStored = true;
        reportTrimmed();
    }

    private void checkLateStart(Instant subscribed) {
        if (!stream.isCompleteSince(subscribed, broker.ticker().now())) {
            gap(
                    OptionalLong.empty(),
                    "Redis did not keep them until the subscription could reach it");
        }
    }

    /** Reports the entries that were trimmed before the group read them. */
    void reportTrimmed() {
        var count = stream.skipTrimmed(member);
        if (count > 0) {
            var limit = stream.isForeign() ? "the limit of its owner" : "GDD_REDIS_KEPT";
            gap(
                    OptionalLong.of(count),
                    "%s was trimmed before they were read; see %s"
                            .formatted(stream.stream(), limit));
        }
    }

    private void gap(OptionalLong size, String cause) {
        broker.incidents().orElseThrow().gap(topic, options.queue(), size, cause);
    }
}
