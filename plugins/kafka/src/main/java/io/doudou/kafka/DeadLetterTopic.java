package io.doudou.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The dead letters of one queue, in a topic that other queues may share: headers say whose a record
 * is. Kafka cannot delete single records, so a consumer group notes those that were removed.
 * Thread-safe.
 */
final class DeadLetterTopic implements DeadLetterStore, AutoCloseable {

    private static final Logger LOG = System.getLogger(DeadLetterTopic.class.getName());

    /** Well within the week for which servers keep the offsets of a group without members. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(6);

    private static final Duration FIRST_RENEWAL = Duration.ofMinutes(1);

    private final Cluster cluster;
    private final String topic;
    private final Optional<String> queue;
    private final String deadTopic;
    private final String usualGroup;
    private final Optional<String> exactGroup;
    private final Function<Message, Optional<ConsumerRecord<byte[], byte[]>>> originals;
    private final Worker renewal;
    private final AtomicReference<@Nullable ServiceException> knownFailure =
            new AtomicReference<>();
    private volatile String lastRefusal = "";

    /** Confined to the renewal. */
    private Duration untilRenewal = FIRST_RENEWAL;

    /**
     * Creates the store of a subscription.
     *
     * @param originals finds the record of a message that is being delivered
     */
    DeadLetterTopic(
            Cluster cluster,
            String topic,
            SubscriptionOptions options,
            Function<Message, Optional<ConsumerRecord<byte[], byte[]>>> originals) {
        this.cluster = cluster;
        this.topic = topic;
        this.queue = options.queue();
        this.deadTopic = options.deadLetterName().orElse(DeadLetter.topic(topic));
        this.usualGroup = cluster.topics().group(topic, queue.orElse("")) + ":dead-letters";
        this.exactGroup =
                queue.filter(_ -> options.isExactName())
                        .map(name -> name + ":" + cluster.topics().name(topic) + ":dead-letters");
        this.originals = originals;
        cluster.topics().useForDeadLetters(deadTopic);
        this.renewal = cluster.workers().create("kafka-dead-letters-" + topic, this::renewRemovals);
    }

    void start() {
        renewal.start();
    }

    String deadTopic() {
        return deadTopic;
    }

    /** Spares the next {@link #prepare} the wait for servers that are known to be down. */
    void failNextCheck(ServiceException failure) {
        knownFailure.set(failure);
    }

    /** Why the last dead letter that was refused could not be stored. */
    String lastRefusal() {
        return lastRefusal;
    }

    @Override
    public void prepare() {
        var known = knownFailure.getAndSet(null);
        if (known != null) {
            throw known;
        }
        try {
            var _ = cluster.topics().findAgain(deadTopic);
            if (!cluster.topics().mayWrite(deadTopic)) {
                throw new IllegalStateException(missingRight());
            }
            new DeadLetterRetention(cluster, deadTopic).warnIfLimited();
        } catch (ServiceException failure) {
            throw classified(failure);
        }
    }

    @Override
    public void add(Message letter) {
        try {
            cluster.publishing()
                    .publish(deadTopic, (name, partition) -> record(name, partition, letter));
        } catch (RuntimeException failure) {
            var thrown = failure instanceof ServiceException each ? classified(each) : failure;
            if (!(thrown instanceof ServiceException)) {
                lastRefusal = String.valueOf(thrown.getMessage());
            }
            throw thrown;
        }
    }

    /** The owner is named even where the letter had no room for further headers. */
    private ProducerRecord<byte[], byte[]> record(String name, int partition, Message letter) {
        var record =
                originals
                        .apply(letter)
                        .map(each -> MessageEncoding.writeDeadLetter(name, partition, each, letter))
                        .orElseGet(() -> MessageEncoding.write(name, partition, letter));
        var headers = record.headers().remove(DeadLetter.TOPIC).remove(DeadLetter.QUEUE);
        headers.add(DeadLetter.TOPIC, Message.clean(topic).getBytes(UTF_8));
        queue.ifPresent(own -> headers.add(DeadLetter.QUEUE, Message.clean(own).getBytes(UTF_8)));
        return record;
    }

    /** Waiting for the end of a refusal would hold all partitions, instead of one. */
    private RuntimeException classified(ServiceException failure) {
        if (Incidents.isUnmet(failure)) {
            return new IllegalStateException(failure.getMessage(), failure);
        }
        return switch (failure.getCause()) {
            case AuthorizationException _ -> new IllegalStateException(missingRight(), failure);
            case RetriableException _, AuthenticationException _ -> failure;
            case ApiException refused ->
                    new IllegalStateException(
                            "Kafka refuses the topic %s: %s".formatted(name(), refused), failure);
            case null, default -> failure;
        };
    }

    private String missingRight() {
        return "the user of Kafka lacks permissions on the topic %s: it needs Write, and Create unless the topic exists; or name another topic with SubscriptionOptions.deadLetters"
                .formatted(name());
    }

    private String name() {
        return cluster.topics().name(deadTopic);
    }

    /**
     * Publishes the copy of a dead letter, unless that topic is this store, or never had a
     * subscriber.
     */
    void copy(String copyTopic, Message letter) {
        if (!copyTopic.equals(deadTopic) && cluster.topics().exists(copyTopic)) {
            cluster.publishing()
                    .publish(copyTopic, (name, partition) -> record(name, partition, letter));
        }
    }

    @Override
    public long count() {
        var count = new AtomicLong();
        scan(_ -> {
            count.incrementAndGet();
            return Step.KEEP;
        });
        return count.get();
    }

    @Override
    public void scan(Visitor visitor) {
        new DeadLetterScan(cluster, deadTopic, group(), backup(), this::isOwn, visitor).run();
    }

    /**
     * The group that notes removals. Rights on an exact name seldom cover the usual group, so one
     * that begins with that name takes its place, and keeps it once it has offsets.
     */
    private String group() {
        return exactGroup
                .filter(exact ->
                        !cluster.offsets().mayDescribe(deadTopic, usualGroup) || isInUse(exact))
                .orElse(usualGroup);
    }

    private boolean isInUse(String group) {
        return cluster.offsets().mayDescribe(deadTopic, group)
                && !cluster.offsets().committed(deadTopic, group).isEmpty();
    }

    /** Both groups share one copy. */
    private RemovalBackup backup() {
        return new RemovalBackup(cluster, deadTopic, usualGroup);
    }

    private boolean isOwn(Headers headers) {
        return text(headers, DeadLetter.TOPIC).equals(Optional.of(Message.clean(topic)))
                && text(headers, DeadLetter.QUEUE).equals(queue.map(Message::clean));
    }

    private static Optional<String> text(Headers headers, String name) {
        return Optional.ofNullable(headers.lastHeader(name))
                .map(header -> header.value())
                .map(value -> new String(value, UTF_8));
    }

    /** Commits the removals again, because servers forget the offsets of an idle group. */
    private void renewRemovals() throws InterruptedException {
        cluster.ticker().sleep(untilRenewal);
        untilRenewal = RENEWAL_INTERVAL;
        try {
            var group = group();
            var stored = cluster.offsets().committed(deadTopic, group);
            if (!stored.isEmpty()) {
                cluster.offsets().commit(deadTopic, group, stored);
                var backup = backup();
                stored.entrySet().removeAll(backup.load().entrySet());
                backup.save(stored);
            }
        } catch (ServiceException failure) {
            // A user without rights on the group has removed nothing.
            LOG.log(Level.DEBUG, "the offsets of {0} were not renewed: {1}", usualGroup, failure);
        }
    }

    @Override
    public void close() {
        renewal.close();
    }
}
