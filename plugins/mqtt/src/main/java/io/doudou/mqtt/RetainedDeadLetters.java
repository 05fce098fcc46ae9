package io.doudou.mqtt;

import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.time.Ticker;

import org.eclipse.paho.mqttv5.common.MqttMessage;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/*
 * Each dead letter is the retained message of a topic of its own: ROOT/7/c/1/TIME-RANDOM.
 *
 * A server sends the retained messages of a filter all at once, and Mosquitto drops those beyond
 * max_queued_messages. So the three levels of random digits divide the dead letters: a filter that
 * yields many, or of which the server drops some, is read again as sixteen narrower ones.
 *
 * The topic and the headers of a dead letter are longer than those of its message, which may have
 * filled the server's largest packet. Then half of its body is at TOPIC/rest.
 */
/** Stores the dead letters of a queue as retained messages. Thread-safe. */
final class RetainedDeadLetters implements DeadLetterStore {

    private static final Logger LOG = System.getLogger(RetainedDeadLetters.class.getName());

    /** The header of a stand-in, with the topic of the message that it stands for. */
    static final String OVERSIZED = "Dead-Oversized";

    private static final int LEVELS = 3;
    private static final int DIGITS = 16;

    /** With so many messages for one filter, the server may have dropped further ones. */
    private static final int COMPLETE_MAX = 500;

    /** How many dead letters a scan holds in memory. */
    private static final int PAGE = 16;

    /** The header that says how the payload differs from the body: by one of the next two. */
    private static final String BODY = "Dead-Body";

    /** The payload is a filler, because an empty one would delete the retained message. */
    private static final String EMPTY = "empty";

    private static final String SPLIT = "split";
    private static final String REST = "/rest";

    private final MqttBroker broker;
    private final String root;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final AtomicLong lastMicros = new AtomicLong();
    private volatile boolean isPermitted;

    /** The messages whose stand-ins are being added, by their topic. */
    private final Map<String, MqttMessage> oversized = new ConcurrentHashMap<>();

    RetainedDeadLetters(MqttBroker broker, String topic, SubscriptionOptions options) {

        var queue = QueueTopics.level(options.queue().orElse(""));
        this.broker = broker;
        this.root =
                options.deadLetterName()
                        .orElse("doudou/dead/" + queue + "/" + QueueTopics.level(topic));
        this.ticker = broker.dispatchContext().ticker();
        this.random = broker.dispatchContext().random();
    }

    /** Tries the right on a connection of its own, because Mosquitto closes one that it refuses. */
    @Override
    public void prepare() {
        try (var probe = reader()) {
            retain(root + "/end", MessageEncoding.write(Message.of("")), probe::publish);
        }
        isPermitted = true;
    }

    @Override
    public void add(Message deadLetter) {
        if (!isPermitted) {
            prepare();
        }
        deadLetter.header(OVERSIZED).ifPresent(this::addOversized);
        var topic = newTopic();
        var letter = deadLetter.without(BODY);
        if (letter.bodyBytes() == 0) {
            retain(
                    topic,
                    MessageEncoding.write(
                            Message.of(letter.with(BODY, EMPTY).header(), new byte[1])));
            return;
        }
        try {
            retain(topic, MessageEncoding.write(letter));
        } catch (ServerLimits.TooLarge tooLarge) {
            addSplit(topic, letter);
        }
    }

    private void addSplit(String topic, Message letter) {
        var body = letter.body();
        var half = Math.ceilDiv(body.length, 2);
        var first = Message.of(letter.with(BODY, SPLIT).header(), Arrays.copyOf(body, half));
        var encoded = MessageEncoding.write(first);
        retain(
                topic + REST,
                MessageEncoding.write(Message.of(Arrays.copyOfRange(body, half, body.length))));
        try {
            retain(topic, encoded);
        } catch (ServerLimits.TooLarge tooLarge) {
            delete(topic + REST);
            throw tooLarge;
        }
    }

    /**
     * Lets {@code bury} make a dead letter without a body for a message that is too large to be
     * one. When that is added, the message is retained as it is, at a topic that a header names.
     */
    <T> T withStandIn(MqttMessage message, Function<Message, T> bury) {
        var topic = oversizedRoot() + newName();
        oversized.put(topic, message);
        try {
            return bury.apply(Message.of("").with(OVERSIZED, topic));
        } finally {
            oversized.remove(topic);
        }
    }

    private String oversizedRoot() {
        return root + "/oversized/";
    }

    private void addOversized(String topic) {
        var message = oversized.get(topic);
        if (message != null) {
            var copy = MessageEncoding.copy(message);
            if (copy.getPayload().length == 0) {
                copy.setPayload(new byte[1]);
            }
            retain(topic, copy);
        }
    }

    private String newTopic() {
        var topic = new StringBuilder(root);
        for (int level = 0; level < LEVELS; level++) {
            topic.append('/').append(Integer.toHexString(random.nextInt(DIGITS)));
        }
        return topic + "/" + newName();
    }

    /** Names sort by age. */
    private String newName() {
        var now = ChronoUnit.MICROS.between(Instant.EPOCH, ticker.now());
        var micros = lastMicros.updateAndGet(last -> Math.max(now, last + 1));
        return "%014x-%08x".formatted(micros, random.nextInt());
    }

    private void retain(String topic, MqttMessage message) {
        retain(topic, message, broker::send);
    }

    private void retain(String topic, MqttMessage message, BiConsumer<String, MqttMessage> send) {
        message.setRetained(true);
        try {
            send.accept(topic, message);
        } catch (ServerLimits.TooLarge tooLarge) {
            throw tooLarge;
        } catch (IllegalArgumentException refused) {
            isPermitted = false;
            throw new IllegalStateException(
                    "%s; the user must write and read retained messages at %s/#"
                            .formatted(refused.getMessage(), root),
                    refused);
        }
    }

    private void delete(String topic) {
        retain(topic, MessageEncoding.write(Message.of("")));
    }

    @Override
    public long count() {
        try (var retained = reader()) {
            return topics(retained, root, LEVELS).size();
        }
    }

    private RetainedMessages reader() {
        return new RetainedMessages(broker, broker.settings(), root + "/end", ticker);
    }

    /** The topics of the dead letters that are so many levels of digits below a topic. */
    private static List<String> topics(RetainedMessages retained, String parent, int levels) {
        Set<String> found = ConcurrentHashMap.newKeySet();
        var filter = parent + "/+".repeat(levels + 1);
        retained.read(List.of(filter), (topic, _) -> found.add(topic));
        var isComplete = found.size() < COMPLETE_MAX && isSentWhole(retained, filter, found);
        if (!isComplete && levels == 0) {
            LOG.log(
                    Level.WARNING,
                    "the list of dead letters below {0} may be incomplete: raise the server''s"
                            + " max_queued_messages and max_queued_bytes",
                    parent);
        }
        if (isComplete || levels == 0) {
            return found.stream()
                    .filter(topic -> name(topic).matches("\\p{XDigit}{14}-\\p{XDigit}{8}"))
                    .toList();
        }
        var all = new ArrayList<String>();
        for (int digit = 0; digit < DIGITS; digit++) {
            all.addAll(topics(retained, parent + "/" + Integer.toHexString(digit), levels - 1));
        }
        return Collections.unmodifiableList(all);
    }

    /**
     * Reads the filter again, followed by one of its topics. A server whose buffer has filled up
     * drops that one too, so it does not arrive twice.
     */
    private static boolean isSentWhole(
            RetainedMessages retained, String filter, Set<String> found) {
        if (found.isEmpty()) {
            return true;
        }
        var repeated = found.iterator().next();
        var arrivals = new AtomicInteger();
        retained.read(
                List.of(filter, repeated),
                (topic, _) -> {
                    found.add(topic);
                    if (topic.equals(repeated)) {
                        arrivals.incrementAndGet();
                    }
                });
        return arrivals.get() > 1;
    }

    private static String name(String topic) {
        return topic.substring(topic.lastIndexOf('/') + 1);
    }

    @Override
    public void scan(Visitor visitor) {
        try (var retained = reader()) {
            var pages =
                    topics(retained, root, LEVELS).stream()
                            .sorted(Comparator.comparing(RetainedDeadLetters::name))
                            .gather(Gatherers.windowFixed(PAGE))
                            .toList();
            for (var page : pages) {
                if (!visit(page, read(retained, page), visitor)) {
                    return;
                }
            }
        }
    }

    /** The messages of a page. One that the server may have dropped is read again alone. */
    private static Map<String, MqttMessage> read(RetainedMessages retained, List<String> page) {
        var stored = new ConcurrentHashMap<String, MqttMessage>();
        retained.read(page.stream().map(topic -> topic + "/#").toList(), stored::put);
        for (var topic : page) {
            if (letter(topic, stored).isEmpty()) {
                retained.read(List.of(topic + "/#"), stored::put);
            }
        }
        return stored;
    }

    /** Visits the dead letters of a page; false when the scan ends. */
    private boolean visit(List<String> page, Map<String, MqttMessage> stored, Visitor visitor) {
        for (var topic : page) {
            var letter = letter(topic, stored);
            var step = letter.map(visitor::visit).orElse(Step.KEEP);
            if (step == Step.STOP) {
                return false;
            }
            if (step == Step.REMOVE) {
                delete(topic);
                if (stored.containsKey(topic + REST)) {
                    delete(topic + REST);
                }
                letter.flatMap(each -> each.header(OVERSIZED))
                        .filter(place -> place.equals(oversizedRoot() + name(place)))
                        .ifPresent(this::delete);
            }
        }
        return true;
    }

    /** Empty when another member has removed it meanwhile. */
    private static Optional<Message> letter(String topic, Map<String, MqttMessage> stored) {
        return Optional.ofNullable(stored.get(topic))
                .map(MessageEncoding::read)
                .flatMap(first ->
                        switch (first.header(BODY).orElse("")) {
                            case EMPTY -> Optional.of(withBody(first, new byte[0]));
                            case SPLIT ->
                                    Optional.ofNullable(stored.get(topic + REST))
                                            .map(rest -> joined(first, rest.getPayload()));
                            default -> Optional.of(first);
                        });
    }

    private static Message joined(Message first, byte[] rest) {
        var body = ByteBuffer.allocate(first.bodyBytes() + rest.length).put(first.body()).put(rest);
        return withBody(first, body.array());
    }

    private static Message withBody(Message stored, byte[] body) {
        return Message.of(stored.without(BODY).header(), body);
    }
}
