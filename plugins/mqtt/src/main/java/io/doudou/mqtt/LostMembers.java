package io.doudou.mqtt;

import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;
import io.doudou.time.Ticker;

import org.eclipse.paho.mqttv5.common.MqttMessage;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/*
 * A server keeps the messages of a killed member only for that member's session, and some servers
 * give the session a share of new messages until it expires. So each member's last will is a
 * retained message with its session id. A member that reads it, even one that started later,
 * resumes the session and republishes its messages to the queue.
 *
 * A server allows one connection for each id and closes the older one (MQTT-3.1.4-3 in
 * https://docs.oasis-open.org/mqtt/mqtt/v5.0/os/mqtt-v5.0-os.html). So if two members resume the
 * same session, or its owner was only slow to reconnect, messages are duplicated but not lost.
 */
/** Redistributes the messages of disconnected queue members to the others. Thread-safe. */
final class LostMembers implements AutoCloseable {

    private static final Logger LOG = System.getLogger(LostMembers.class.getName());

    /** How long a member may take to reconnect. */
    private static final Duration RECONNECT_GRACE = Duration.ofSeconds(2);

    /** The timeout for the next message of a resumed session. */
    private static final Duration MESSAGE_TIMEOUT = Duration.ofSeconds(10);

    /** The most unacknowledged messages of a resumed session. */
    private static final int WAITING_MAX = 10;

    private final MqttBroker broker;
    private final QueueTopics queue;
    private final String ownId;
    private final Predicate<MqttMessage> takeOver;
    private final Ticker ticker;
    private final Worker requeuing;
    private final Set<String> lost = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> next = new LinkedBlockingQueue<>();

    /**
     * Creates the instance for one member.
     *
     * @param ownId that member's session id
     * @param takeOver settles a message, or returns false
     */
    LostMembers(
            MqttBroker broker, QueueTopics queue, String ownId, Predicate<MqttMessage> takeOver) {

        this.broker = broker;
        this.queue = queue;
        this.ownId = ownId;
        this.takeOver = takeOver;
        this.ticker = broker.dispatchContext().ticker();
        this.requeuing =
                broker.background().create("mqtt-lost-members-" + queue.topic(), this::requeue);
    }

    void start() {
        requeuing.start();
    }

    /** Resets the state: on a new connection, all last wills arrive again. */
    void reset() {
        lost.clear();
        next.clear();
    }

    /** Handles a last will (an empty one: the member is back); false for any other message. */
    boolean tryHandleWill(String topic, MqttMessage message) {
        if (!topic.startsWith(queue.willTopic(""))) {
            return false;
        }
        var id = topic.substring(queue.willTopic("").length());
        if (message.getPayload().length == 0) {
            lost.remove(id);
        } else if (!id.equals(ownId) && lost.add(id)) {
            next.add(id);
        }
        return true;
    }

    private void requeue() throws InterruptedException {
        var id = next.take();
        ticker.sleep(RECONNECT_GRACE);
        if (!lost.remove(id)) {
            return;
        }
        try {
            new ResumedSession(id).requeue();
            requeuing.recovered();
        } catch (ServiceException | IllegalArgumentException failure) {
            requeuing.hindered(String.valueOf(failure.getMessage()));
            if (lost.add(id)) {
                next.add(id);
            }
        }
    }

    @Override
    public void close() {
        requeuing.close();
    }

    private record Arrival(String topic, MqttMessage message) {}

    /** The resumed session of a lost member. */
    private final class ResumedSession implements MqttConnection.Listener {

        private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
        private final String endMark;
        private final MqttConnection connection;

        ResumedSession(String id) {
            endMark = SessionSubscription.endMark(id);
            var settings = broker.settings();
            var session = settings.get(MqttOptions.SESSION);
            connection =
                    new MqttConnection(
                            settings, id, session, queue.willTopic(id), WAITING_MAX, this, ticker);
        }

        @Override
        public void arrived(String topic, MqttMessage message) {
            arrivals.add(new Arrival(topic, message));
        }

        @Override
        public void lost() {
            // The member is back, or another one continues its session.
            arrivals.add(new Arrival("", new MqttMessage()));
        }

        /** Republishes the session's messages. After a failure, the session is lost again. */
        void requeue() throws InterruptedException {
            var isFinished = false;
            try {
                connection.open();
                connection.clearWill();
                connection.unsubscribe(queue.filters());
                connection.subscribe(List.of(endMark));
                broker.send(endMark, SessionSubscription.END);
                isFinished = requeueAll();
            } finally {
                connection.close(isFinished);
            }
        }

        private boolean requeueAll() throws InterruptedException {
            for (int count = 0; ; count++) {
                var next = arrivals.poll(MESSAGE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
                if (next == null || next.topic.isEmpty()) {
                    return false;
                }
                if (next.topic.equals(endMark) && next.message.getPayload().length == 0) {
                    LOG.log(Level.INFO, "{0}: {1} messages were requeued", queue.topic(), count);
                    return true;
                }
                if (isMessage(next.topic) && !takeOver.test(next.message)) {
                    return false;
                }
                connection.acknowledge(next.message);
            }
        }

        private boolean isMessage(String topic) {
            return !topic.equals(endMark) && !topic.startsWith(queue.willTopic(""));
        }
    }
}
