package io.doudou.http.broker;

import io.doudou.broker.Message;
import io.doudou.call.CallScope;
import io.doudou.http.FieldList;
import io.doudou.http.Outgoing;
import io.doudou.http.client.Clients;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.Percent;
import io.doudou.http.topic.Form;
import io.doudou.http.topic.Subscriber;
import io.doudou.option.Durations;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** One message on its way to its subscribers. Shared by the threads that post it. */
final class PostedMessage {

    /** How long the sender waits for one subscriber, whose server gives up earlier. */
    private static final Duration POST_TIMEOUT = Duration.ofSeconds(65);

    private final Clients clients;
    private final String topic;
    private final Message message;
    private final Ticker ticker;
    private final TimeLimit limit;

    /** Encoded when first needed, guarded by this: usually all subscribers use the same form. */
    private final Map<Form, byte[]> bodies = new EnumMap<>(Form.class);

    PostedMessage(Clients clients, String topic, Message message, Ticker ticker) {
        this.clients = clients;
        this.topic = topic;
        this.message = message;
        this.ticker = ticker;
        this.limit = limit(topic, ticker);
    }

    private static TimeLimit limit(String topic, Ticker ticker) {
        var timeout = Breakpoints.outlast(POST_TIMEOUT);
        var left = CallScope.current().remaining(ticker).filter(own -> own.compareTo(timeout) < 0);
        var duration = left.orElse(timeout);
        return new TimeLimit(
                ticker.nanos() + duration.toNanos(),
                left.isPresent(),
                "a subscriber of "
                        + topic
                        + " has not responded within "
                        + Durations.format(duration));
    }

    /**
     * Sends the message to one subscriber.
     *
     * @param parameters further parameters of the query, each after an ampersand
     * @throws io.doudou.fault.ServiceException when there is none
     */
    Reply sendTo(Subscriber subscriber, String parameters) {
        var form = subscriber.form();
        var request =
                new Outgoing(
                        "publish",
                        "POST",
                        form.path(),
                        "id=" + Percent.encode(subscriber.id()) + parameters,
                        new FieldList(),
                        new Outgoing.Whole("application/json", body(form)),
                        false,
                        Optional.empty());
        var response =
                clients.direct("subscriber of " + topic, subscriber.address())
                        .send(request, limit, NodeResponse.Shape.WHOLE);
        var body = response.content() instanceof NodeResponse.Whole all ? all.bytes() : new byte[0];
        return new Reply(response.status(), new String(body, StandardCharsets.UTF_8));
    }

    /** The response of a subscriber. */
    record Reply(int status, String text) {}

    private synchronized byte[] body(Form form) {
        return bodies.computeIfAbsent(form, key -> key.body(topic, message));
    }

    /** The error message for a subscriber that responded without taking the message. */
    String refusalMessage(Subscriber subscriber, int status) {
        return "a subscriber of "
                + topic
                + " at "
                + subscriber.address()
                + " did not accept a message: it responded with "
                + status;
    }

    /** The error message for a subscriber that has the message, and cannot handle it for now. */
    String failingMessage(Subscriber subscriber, String reason) {
        return ("a subscriber of %s at %s is failing; it retries the message from its memory, and"
                        + " loses it if it stops first (an outbox would keep it): %s")
                .formatted(topic, subscriber.address(), reason);
    }

    /** Whether the time limit has passed. */
    boolean isTimedOut() {
        return limit.leftNanos(ticker.nanos()) <= 0;
    }
}
