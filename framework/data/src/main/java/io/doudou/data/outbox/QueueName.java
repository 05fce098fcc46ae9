package io.doudou.data.outbox;

import io.doudou.broker.Broker;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.DirectDelivery.Member;
import io.doudou.broker.PublisherAware;
import io.doudou.system.QueueOfTopic;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A queue of a topic.
 *
 * @param name empty for the subscriptions without a queue, which count as one
 */
record QueueName(String topic, String name) {

    static final int CHARS_MAX = 1000;

    static QueueName of(Member member) {
        return new QueueName(member.topic(), member.queue().orElse(""));
    }

    /** The queues that the settings of a broker's application name. */
    static List<QueueName> declaredFor(Broker broker) {
        return PublisherAware.settingsOf(broker).stream()
                .flatMap(settings -> QueueOfTopic.in(settings).stream())
                .map(it -> new QueueName(it.topic(), it.queue()))
                .distinct()
                .toList();
    }

    /** Its key in the tables: a hash, because a database may ignore the case of names. */
    long id() {
        var text = topic.length() + ":" + topic + name;
        var hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        return (hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) & Long.MAX_VALUE;
    }

    /** Whether the table can hold it. */
    boolean fits() {
        return topic.length() <= Broker.TOPIC_CHARS_MAX && name.length() <= CHARS_MAX;
    }

    Optional<String> queue() {
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    List<Member> members(DirectDelivery direct) {
        return direct.members(topic).stream().filter(each -> of(each).equals(this)).toList();
    }

    @Override
    public String toString() {
        return name.isEmpty()
                ? "the subscribers of " + topic
                : "the queue " + name + " of " + topic;
    }
}
