package io.doudou.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Return;

import io.doudou.fault.Unknown;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * A channel whose messages the server <a
 * href="https://www.rabbitmq.com/docs/confirms#publisher-confirms">confirms</a> when all queues
 * have stored them. One thread publishes.
 */
final class ConfirmedChannel {

    private final Channel channel;
    private final ConcurrentNavigableMap<Long, Publication> unconfirmed =
            new ConcurrentSkipListMap<>();

    /**
     * Turns on publisher confirms for a channel.
     *
     * @param refused gets messages that a queue did not accept
     * @param whenChanged runs after each confirmation, and when the channel is closed
     */
    ConfirmedChannel(Channel channel, Consumer<Publication> refused, Runnable whenChanged)
            throws IOException {
        this.channel = channel;
        channel.addConfirmListener(
                (number, isMultiple) -> {
                    settled(number, isMultiple).forEach(Publication::confirmed);
                    whenChanged.run();
                },
                (number, isMultiple) -> {
                    settled(number, isMultiple).forEach(refused);
                    whenChanged.run();
                });
        channel.addReturnListener(this::returned);
        channel.addShutdownListener(_ -> whenChanged.run());
        channel.confirmSelect();
    }

    /**
     * The server confirms a message after it has returned it, and does not say which one it was.
     */
    private void returned(Return message) {
        var route = new Route(message.getExchange(), message.getRoutingKey());
        var text = "RabbitMQ has no queue for the route " + route;
        for (var each : unconfirmed.values()) {
            if (each.isMandatory() && each.route().equals(route)) {
                each.returned(new Unknown(text));
            }
        }
    }

    private List<Publication> settled(long number, boolean isMultiple) {
        if (!isMultiple) {
            var one = unconfirmed.remove(number);
            return one == null ? List.of() : List.of(one);
        }
        var until = unconfirmed.headMap(number, true);
        var all = List.copyOf(until.values());
        until.clear();
        return all;
    }

    /**
     * Sends a message.
     *
     * @throws IllegalArgumentException when the library refuses it; then the channel is closed,
     *     because the library has counted a message that the server does not get
     */
    void publish(Publication next) throws IOException {
        var number = channel.getNextPublishSeqNo();
        unconfirmed.put(number, next);
        try {
            var route = next.route();
            channel.basicPublish(
                    route.exchange(),
                    route.key(),
                    next.isMandatory(),
                    next.properties(),
                    next.body());
        } catch (IllegalArgumentException refused) {
            unconfirmed.remove(number);
            close();
            throw refused;
        }
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** Whether the server has confirmed or refused all messages. */
    boolean isIdle() {
        return unconfirmed.isEmpty();
    }

    /** Why the channel is closed. */
    Exception closeReason() {
        var reason = channel.getCloseReason();
        return reason == null ? new IOException("the channel is closed") : reason;
    }

    /** The messages that were still unconfirmed when the channel closed. */
    List<Publication> leftovers() {
        return List.copyOf(unconfirmed.values());
    }

    void close() {
        Topology.closeQuietly(channel);
    }
}
