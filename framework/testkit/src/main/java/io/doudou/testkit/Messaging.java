package io.doudou.testkit;

import io.doudou.api.Spi;
import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** Publishes and receives messages in the tests of a broker. */
@Spi
public final class Messaging {

    private Messaging() {}

    /** Subscribes, and collects the texts of the messages in the order of their arrival. */
    public static BlockingQueue<String> received(
            Broker broker, String topic, SubscriptionOptions options) {
        var texts = new LinkedBlockingQueue<String>();
        broker.subscribe(topic, each -> texts.add(each.message().text()), options);
        return texts;
    }

    /** Subscribes, and collects each text once, however often it is delivered. */
    public static Set<String> receivedSet(
            Broker broker, String topic, SubscriptionOptions options) {
        var texts = ConcurrentHashMap.<String>newKeySet();
        broker.subscribe(topic, each -> texts.add(each.message().text()), options);
        return texts;
    }

    /** Like the other {@code received}, for tests that were compiled against this signature. */
    public static BlockingQueue<String> received(Broker broker, String topic, Terms options) {
        return received(broker, topic, (SubscriptionOptions) options);
    }

    /** Like the other {@code receivedSet}, for tests that were compiled against this signature. */
    public static Set<String> receivedSet(Broker broker, String topic, Terms options) {
        return receivedSet(broker, topic, (SubscriptionOptions) options);
    }

    /** Publishes a text; false when the broker throws a {@link ServiceException}. */
    public static boolean isPublished(Broker broker, String topic, String text) {
        try {
            broker.publish(topic, Message.of(text));
            return true;
        } catch (ServiceException unavailable) {
            return false;
        }
    }

    /** Publishes a message from a call that has this much time left. */
    public static void publishWithin(Duration limit, Broker broker, String topic, Message message) {
        CallScope.NONE
                .within(limit, Ticker.system())
                .call(() -> {
                    broker.publish(topic, message);
                    return true;
                });
    }
}
