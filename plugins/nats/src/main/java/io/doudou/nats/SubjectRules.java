package io.doudou.nats;

import io.doudou.broker.Message;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Set;

/**
 * Refuses what means more to other users of NATS than it does here. A project with earlier defaults
 * gets a warning instead. Thread-safe.
 */
final class SubjectRules {

    private static final Logger LOG = System.getLogger(SubjectRules.class.getName());

    private static final int WARNINGS_MAX = 100;

    private final boolean isBinding;
    private final WarnOnce warned = new WarnOnce(WARNINGS_MAX);

    SubjectRules(Settings settings) {
        this.isBinding = StricterRule.NATS_SUBJECTS.binds(settings);
    }

    void checkSubscription(String topic) {
        if (Arrays.stream(topic.split("\\.", -1)).anyMatch(Set.of("*", ">")::contains)) {
            refuse(
                    "the topic %s has a wildcard of NATS, but would get only messages of that very name: subscribe to each topic"
                            .formatted(topic));
        }
    }

    void checkMessage(String topic, Message message) {
        if (message.header().containsKey(JetStreamClient.MESSAGE_ID)) {
            refuse(
                    "a message of %s has the header Nats-Msg-Id, which the plugin sets itself: remove it, and skip repeats with once()"
                            .formatted(topic));
        }
    }

    /** Whether a receiver also gets the subjects of its consumer that have no receiver. */
    boolean deliversOtherSubjects(PullConsumer consumer) {
        if (!isBinding) {
            warn(
                    "the receiver of %s gets other subjects too, because the consumer %s covers them: subscribe to them, or narrow its filter"
                            .formatted(consumer.topic(), consumer.name()));
        }
        return !isBinding;
    }

    private void refuse(String reason) {
        if (isBinding) {
            throw new IllegalArgumentException(reason);
        }
        warn(reason);
    }

    private void warn(String reason) {
        if (warned.isDue(reason)) {
            LOG.log(Level.WARNING, "{0}", reason);
        }
    }
}
