package io.doudou.pubsub;

import com.google.protobuf.util.Durations;
import com.google.pubsub.v1.ExpirationPolicy;
import com.google.pubsub.v1.Subscription;

import io.doudou.broker.Incidents;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.pubsub.SharedSubscription.Owner;
import io.doudou.pubsub.SharedSubscription.ResourceNames;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Creates or finds the subscription in Pub/Sub that keeps the messages of a subscriber, and reports
 * those that it has lost. One thread at a time changes it.
 */
final class SubscriptionPosition {

    /**
     * When a killed process's subscription without a queue expires; the <a
     * href="https://cloud.google.com/pubsub/docs/subscription-properties">minimum</a> in Pub/Sub.
     */
    private static final long EXPIRES_DAYS = 1;

    /** How long messages are retained for a disconnected subscriber without a queue. */
    private static final long RETENTION_HOURS = 1;

    /** Nine tenths of the shortest retention that Pub/Sub allows. */
    private static final Duration NEVER_TOO_OLD = Duration.ofMinutes(9);

    private final ResourceNames names;
    private final SubscriptionOptions options;
    private final Owner owner;
    private final Requests requests;
    private final Incidents incidents;
    private final String store;

    private volatile boolean isStored;
    private boolean isDeferred;

    /**
     * Whether the subscription was created here, and is not yet at the start that the options name.
     */
    private boolean mustSeek;

    /**
     * @param store the subscription that keeps the dead letters
     */
    SubscriptionPosition(
            ResourceNames names,
            SubscriptionOptions options,
            Owner owner,
            Incidents incidents,
            String store) {
        this.names = names;
        this.options = options;
        this.owner = owner;
        this.requests = owner.requests();
        this.incidents = incidents;
        this.store = store;
    }

    /** Whether Pub/Sub has had the subscription. Any thread may ask. */
    boolean isStored() {
        return isStored;
    }

    /** Records that messages may be published before Pub/Sub has the subscription. */
    void defer() {
        isDeferred = true;
    }

    /** Makes sure that Pub/Sub has the subscription: from now on it keeps the messages. */
    void store() {
        var loss = loss();
        var isNew = options.isExactName() ? requests.join(wanted()) : requests.subscribe(wanted());
        if (isNew) {
            loss.ifPresent(this::gap);
        }
        mustSeek |= isNew && !isStored;
        if (mustSeek) {
            options.start().ifPresent(time -> requests.seek(names.name(), time));
            mustSeek = false;
        }
        isStored = true;
    }

    /** Why messages are lost if the subscription is missing; empty if it would be a new one. */
    private Optional<String> loss() {
        if (isDeferred && !isStored) {
            return Optional.of(
                    "Pub/Sub was unreachable when the subscription began, and did not have it");
        }
        return isStored || hasLeftItsStore()
                ? Optional.of(
                        "Pub/Sub no longer had %s: it has expired without members, or it or its topic was deleted"
                                .formatted(names.name()))
                : Optional.empty();
    }

    /** The store of dead letters is created after the subscription, and never expires. */
    private boolean hasLeftItsStore() {
        return options.queue().isPresent()
                && options.deadLetterName().isEmpty()
                && requests.has(store);
    }

    private Subscription wanted() {
        var wanted =
                Subscription.newBuilder()
                        .setName(names.name())
                        .setTopic(names.topicName())
                        .setEnableMessageOrdering(true)
                        .setAckDeadlineSeconds(Math.toIntExact(owner.lease().toSeconds()));
        if (options.queue().isEmpty()) {
            wanted.setMessageRetentionDuration(Durations.fromHours(RETENTION_HOURS))
                    .setExpirationPolicy(
                            ExpirationPolicy.newBuilder().setTtl(Durations.fromDays(EXPIRES_DAYS)));
        }
        return wanted.build();
    }

    /**
     * Pub/Sub drops old messages in silence; one near the end of the retention suggests that it
     * has.
     */
    void checkAge(Instant published) {
        var age = Duration.between(published, owner.ticker().now());
        if (age.compareTo(NEVER_TOO_OLD) < 0 || options.start().isPresent()) {
            return;
        }
        requests.find(names.name())
                .map(found -> Duration.ofSeconds(found.getMessageRetentionDuration().getSeconds()))
                .filter(kept ->
                        kept.isPositive() && age.compareTo(kept.multipliedBy(9).dividedBy(10)) >= 0)
                .ifPresent(kept ->
                        gap(
                                "a message has waited for %s hours, and Pub/Sub deletes each after %s"
                                        .formatted(age.toHours(), kept.toHours())));
    }

    private void gap(String cause) {
        incidents.gap(names.topic(), options.queue(), OptionalLong.empty(), cause);
    }
}
