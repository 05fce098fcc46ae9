package io.doudou.mqtt;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Reception;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.ServiceException;
import io.doudou.mqtt.WaitingMessages.Arrival;
import io.doudou.task.Worker;
import io.doudou.time.Ticker;

import org.eclipse.paho.mqttv5.common.MqttMessage;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/*
 * How a subscription ends
 *
 * MQTT does not say which messages are still in flight when a subscription ends, and servers may
 * drop those that a member of a shared subscription has not acknowledged. So each subscription has
 * its own topic, the end mark: after unsubscribing it publishes an empty message there, and when
 * that arrives, all earlier messages have arrived. Each queue also has a topic to which a closing
 * member republishes its unprocessed messages. If that topic has no subscriber, the member was the
 * last one, and processes them itself.
 */
/** A subscription with a connection and a session of its own. Thread-safe. */
final class SessionSubscription implements Subscription, MqttConnection.Listener {

    private static final Logger LOG = System.getLogger(SessionSubscription.class.getName());

    /** The last message of a subscription. */
    static final Message END = Message.of("");

    /** The prefetch limit: the most unacknowledged messages. */
    private static final int PREFETCH_MAX = 256;

    /** The pause after an overflow, in which other subscriptions can release memory. */
    private static final Duration OVERFLOW_PAUSE = Duration.ofMillis(100);

    private static final Message BEGIN = Message.of("begin");

    private final MqttBroker broker;
    private final String topic;
    private final SubscriptionOptions options;
    private final MqttConnection connection;
    private final Ticker ticker;
    private final Deliveries deliveries;
    private final Worker receiving;
    private final Worker connecting;
    private final Reception reception;

    private final String endMark;
    private final String requeueTopic;
    private final List<String> filters;
    private final Optional<String> presenceTopic;
    private final Optional<LostMembers> lostMembers;
    private final Duration timeout;

    private final WaitingMessages arrivals;

    private final Semaphore disconnects = new Semaphore(0);
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    /** Counts connections: messages of an earlier one are redelivered, so are not acknowledged. */
    private final AtomicInteger connections = new AtomicInteger();

    private volatile boolean isClosing;
    private volatile boolean hasPosition;

    /** Whether the server should have a session with the subscription. */
    private volatile boolean expectsSession;

    /** Whether the receiver itself has closed the subscription. */
    private volatile boolean isStopped;

    SessionSubscription(
            MqttBroker broker, String topic, Receiver receiver, SubscriptionOptions options) {
        var id = broker.newId();
        var settings = broker.settings();
        var workers = broker.background();
        this.broker = broker;
        this.topic = topic;
        this.options = options;
        this.ticker = broker.dispatchContext().ticker();
        this.arrivals = new WaitingMessages(broker.budget());
        this.endMark = endMark(id);
        this.timeout = settings.get(MqttOptions.TIMEOUT);
        var queue = options.queue().map(name -> QueueTopics.of(name, topic));
        this.requeueTopic = queue.map(QueueTopics::requeueTopic).orElse("");
        this.filters = queue.map(QueueTopics::filters).orElse(List.of(topic));
        this.presenceTopic = queue.map(QueueTopics::presenceTopic);
        var store = new RetainedDeadLetters(broker, topic, options);
        this.deliveries = new Deliveries(broker, topic, requeueTopic, receiver, options, store);
        this.lostMembers =
                queue.map(all -> new LostMembers(broker, all, id, deliveries::tryTakeOver));
        this.connection =
                new MqttConnection(
                        settings,
                        id,
                        settings.get(MqttOptions.SESSION),
                        queue.map(all -> all.willTopic(id)).orElse(""),
                        Math.max(
                                options.concurrency(),
                                Math.min(options.waitingMax(), PREFETCH_MAX)),
                        this,
                        ticker);
        this.receiving = workers.create("mqtt-subscription-" + topic, this::receive);
        this.connecting = workers.create("mqtt-connection-" + topic, this::keepOpen);
        this.reception = new Reception(topic, connecting, ticker);
    }

    static String endMark(String id) {
        return "doudou/end/" + id;
    }

    /** Subscribes; deferred while the server is down. */
    void begin() {
        var isOpen = false;
        try {
            open();
            hasPosition = true;
            isOpen = true;
        } catch (ServiceException failure) {
            reception.failed(failure);
            disconnects.release();
        } catch (RuntimeException refused) {
            deliveries.close(Duration.ZERO);
            connection.close();
            throw refused;
        }
        receiving.start();
        connecting.start();
        lostMembers.ifPresent(LostMembers::start);
        if (isOpen) {
            checkPermissions();
        }
    }

    /** Some servers accept a subscription to a topic that the user may not read. */
    private void checkPermissions() {
        var reason = "it does not arrive";
        try {
            broker.send(endMark, BEGIN);
            if (begun.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (ServiceException | IllegalArgumentException unsent) {
            reason = String.valueOf(unsent.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return;
        }
        LOG.log(
                Level.WARNING,
                "{0} may lose messages when it ends, because a message to {1} fails ({2}): does the"
                        + " user have the right to write and read doudou/#?",
                topic,
                endMark,
                reason);
    }

    private void open() {
        try {
            openSession();
            connection.subscribe(List.of(endMark));
            connection.subscribe(filters);
            presenceTopic.ifPresent(each -> connection.subscribeAtMostOnce(List.of(each)));
            expectsSession = true;
            connection.clearWill();
        } catch (RuntimeException failed) {
            connection.abort();
            throw failed;
        }
    }

    /** Connects. The server redelivers unacknowledged messages. */
    private void openSession() {
        connections.incrementAndGet();
        arrivals.clear();
        lostMembers.ifPresent(LostMembers::reset);
        connection.open();
        if (expectsSession && !connection.isSessionResumed()) {
            expectsSession = false;
            gap(
                    "the server no longer had the session: it has lost it, GDD_MQTT_SESSION was"
                            + " over, or another member has taken its messages over");
        }
    }

    private void gap(String cause) {
        broker.incidents().orElseThrow().gap(topic, options.queue(), OptionalLong.empty(), cause);
    }

    private void keepOpen() throws InterruptedException {
        disconnects.acquire();
        disconnects.drainPermits();
        while (!connection.isOpen() && !isClosing) {
            try {
                open();
                recovered();
            } catch (ServiceException | IllegalArgumentException failure) {
                broker.missingRights().failed(this, failure);
                reception.failedAndPause(failure);
            }
        }
    }

    private void recovered() {
        if (!hasPosition) {
            gap("the server was unreachable when the subscription began, and keeps no history");
            hasPosition = true;
        }
        broker.missingRights().clear(this);
        reception.recovered();
    }

    @Override
    public boolean hasPosition() {
        return hasPosition;
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public SubscriptionStatus status() {
        return deliveries.status();
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(deliveries.deadLetters());
    }

    @Override
    public void arrived(String at, MqttMessage message) {
        if (lostMembers.isEmpty() || !lostMembers.get().tryHandleWill(at, message)) {
            arrivals.add(new Arrival(at, message, connections.get()));
        }
    }

    @Override
    public void lost() {
        disconnects.release();
    }

    private void receive() throws InterruptedException {
        var arrival = arrivals.take();
        if (arrival.isOverflow()) {
            lowerPrefetch();
            return;
        }
        try {
            settle(arrival);
        } finally {
            if (isStopped) {
                stop();
            }
        }
    }

    private void settle(Arrival arrival) throws InterruptedException {
        if (arrival.topic().equals(endMark)) {
            var isEnd = arrival.message().getPayload().length == 0;
            if (isEnd) {
                deliveries.awaitIdle();
            }
            new ConnectionClaim(arrival).acknowledge();
            (isEnd ? ended : begun).countDown();
        } else if (!arrival.isWakeUp()) {
            deliveries.submit(arrival.message(), new ConnectionClaim(arrival));
        }
    }

    /** A message belongs to the connection on which it arrived. */
    private final class ConnectionClaim implements Deliveries.Claim {

        private final Arrival arrival;

        ConnectionClaim(Arrival arrival) {
            this.arrival = arrival;
        }

        @Override
        public boolean isValid() {
            return arrival.connection() == connections.get();
        }

        @Override
        public void acknowledge() {
            if (isValid()) {
                connection.acknowledge(arrival.message());
            }
        }
    }

    /** Lowers the prefetch limit by reconnecting, because MQTT fixes it for each connection. */
    private void lowerPrefetch() throws InterruptedException {
        ticker.sleep(OVERFLOW_PAUSE);
        connection.abort();
        connection.setReceiveMaximum(Math.max(1, arrivals.fitting() / 2));
        if (!isClosing) {
            disconnects.release();
            return;
        }
        try {
            openSession();
        } catch (ServiceException | IllegalArgumentException failure) {
            LOG.log(Level.DEBUG, "{0} ends without its last messages: {1}", topic, failure);
        }
    }

    /** Ends a subscription that its receiver has closed, also while the server is down. */
    private void stop() throws InterruptedException {
        try {
            deliveries.awaitIdle();
            requeueRemaining();
            presenceTopic.ifPresent(this::warnIfLast);
        } finally {
            disconnect();
        }
    }

    private void requeueRemaining() {
        connection.unsubscribe(filters);
        for (var rest = arrivals.poll();
                rest != null && !rest.isOverflow();
                rest = arrivals.poll()) {
            if (!rest.isWakeUp()
                    && (rest.topic().equals(endMark) || deliveries.tryRequeue(rest.message()))) {
                connection.acknowledge(rest.message());
            }
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (isClosing) {
                return;
            }
            isClosing = true;
        }
        broker.forget(this);
        var end = ticker.nanos() + options.drain().toNanos();
        if (deliveries.isReceiver()) {
            // The current message must still be acknowledged.
            deliveries.close(options.drain());
            isStopped = true;
            arrivals.wakeUp();
            return;
        }
        try {
            connection.unsubscribe(filters);
            broker.send(endMark, END);
            if (!requeueTopic.isEmpty()) {
                deliveries.leave(left(end));
            }
            var _ = ended.await(left(end).toNanos(), TimeUnit.NANOSECONDS);
            presenceTopic.ifPresent(this::warnIfLast);
        } catch (ServiceException | IllegalArgumentException failure) {
            LOG.log(
                    Level.DEBUG,
                    "{0} ends without its last messages: {1}",
                    topic,
                    failure.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        deliveries.close(left(end));
        disconnect();
    }

    private void warnIfLast(String presence) {
        connection.unsubscribe(List.of(presence));
        if (!broker.send(presence, END)) {
            LOG.log(
                    Level.WARNING,
                    "the last member of the queue {0} of {1} has ended, and MQTT keeps no messages"
                            + " for it until another starts: start new members before stopping old"
                            + " ones",
                    options.queue().orElseThrow(),
                    topic);
        }
    }

    private Duration left(long end) {
        return Duration.ofNanos(Math.max(0, end - ticker.nanos()));
    }

    /** Disconnects, leaving unprocessed messages to the other members of the queue. */
    private void disconnect() {
        connecting.close();
        broker.missingRights().clear(this);
        receiving.close();
        lostMembers.ifPresent(LostMembers::close);
        connection.close(
                requeueTopic.isEmpty() || (ended.getCount() == 0 && deliveries.isSettled()));
        arrivals.drop();
    }
}
