package io.doudou.broker;

import io.doudou.api.Api;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.ServiceShapes;
import io.doudou.option.Settings;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A list of receivers and their topics, ready to be subscribed. Generated {@code ...Topics} classes
 * create it. Immutable.
 *
 * <pre>{@code
 * application.subscribe(OrderEventsTopics.of(new Billing()).queue("billing"));
 * }</pre>
 */
@Api
public final class Listeners {

    private final List<Handler> handlers;

    private Listeners(List<Handler> handlers) {
        this.handlers = handlers;
    }

    static Listeners of(List<Handler> handlers) {
        return new Listeners(handlers);
    }

    /** One receiver of one topic. */
    public record Listener(String topic, Receiver receiver, Terms terms) {}

    /** Receives the values of a topic; an exception causes redelivery, as with {@link Receiver}. */
    @FunctionalInterface
    public interface Typed<T> {
        void receive(T event) throws Exception;
    }

    /** Returns an empty list. */
    public static Listeners none() {
        return new Listeners(List.of());
    }

    /** Adds a receiver with the default options. */
    public Listeners on(String topic, Receiver receiver) {
        var code = new Handler.RawCode(receiver);
        return plus(List.of(Handler.of(topic, Optional.empty(), code).taking(Message.class)));
    }

    /** Adds a receiver of JSON values; a body that cannot be read is a dead letter. */
    public <T> Listeners json(String topic, JsonCodec<T> codec, Typed<? super T> receiver) {
        return json(topic, codec, ServiceShapes::none, receiver);
    }

    /**
     * Adds a receiver of values in JSON or in the encoding of the message's content type; a body
     * that cannot be read is a dead letter.
     *
     * @param shapes message descriptors of the topic, for other encodings and protobuf's JSON
     */
    public <T> Listeners json(
            String topic,
            JsonCodec<T> codec,
            Supplier<ServiceShapes> shapes,
            Typed<? super T> receiver) {
        var code = new TypedCode<T>(topic, "", codec, shapes, receiver);
        return plus(List.of(Handler.of(topic, Optional.empty(), code)));
    }

    /**
     * Returns these receivers and the others. Call {@link #queue} afterwards, for all of them. Two
     * receivers of the same event need a queue each, or the start fails.
     *
     * @throws IllegalArgumentException when two types of events have the same topic and kind
     */
    public Listeners and(Listeners others) {
        for (var one : handlers) {
            others.handlers.forEach(other -> EventTypes.requireDistinguishable(one, other));
        }
        return plus(others.handlers).mapped(Handler::joined);
    }

    private Listeners plus(List<Handler> more) {
        return new Listeners(Stream.concat(handlers.stream(), more.stream()).toList());
    }

    /**
     * Returns a copy whose events take effect once in the service's database, however often they
     * are delivered. Each receiver runs in a transaction that also stores the {@linkplain
     * Message#id id} of its event, and is skipped when the id is there.
     *
     * <p>Needs a {@link #queue} and {@code app.use(Inbox.of(database))}. An event of another
     * producer has no id, and becomes a dead letter. One of a release before 0.4.0 is handled at
     * each delivery, with a warning.
     */
    public Listeners once() {
        return mapped(each -> each.with(each.ids()));
    }

    /**
     * Like {@link #once()}, with your own id for the events of one type: {@code once(Paid.class,
     * Paid::paymentId)}. Call it again for further types. With {@code Message.class}, the id can
     * come from a header.
     *
     * @param id returns a string, number, UUID, enum, date, time or {@code byte[]}, or a {@code
     *     List}, record or {@code Optional} of those; with any other value, or one that is missing,
     *     the event becomes a dead letter
     * @throws IllegalArgumentException when none of these receivers takes events of that type
     */
    public <T> Listeners once(Class<T> type, Function<? super T, ? extends @Nullable Object> id) {
        EventTypes.requireTaken(type, handlers);
        return mapped(each -> each.with(each.ids().and(new NamedIds.Named<>(type, id))));
    }

    /**
     * Returns a copy that reads a value which another program's JSON lacks as zero, false or empty.
     * Use it for senders that leave out their zeros, as Go's {@code omitempty} does. Those of
     * go-micro are recognized without it.
     */
    public Listeners omittedAsZero() {
        return mapped(Handler::omittingZeros);
    }

    /**
     * Returns a copy that passes the key of each {@linkplain Message#isTombstone tombstone} to this
     * receiver, in order with the events of that key, and regardless of {@link #once()}. Without
     * it, a tombstone is a dead letter.
     *
     * @throws IllegalArgumentException unless all these receivers have the same topic
     */
    public Listeners onTombstone(Typed<String> receiver) {
        var topics = handlers.stream().map(Handler::topic).distinct().toList();
        if (topics.size() != 1) {
            throw new IllegalArgumentException(
                    "onTombstone() needs the receivers of one topic, but these have %s: write onChanged(...).onTombstone(...).and(...)"
                            .formatted(topics));
        }
        return mapped(each -> each.withTombstones(receiver));
    }

    /**
     * Returns a copy whose receivers join a queue: each message goes to one queue member. The name
     * may refer to a setting, as in {@code ${app.queue}}.
     */
    public Listeners queue(String name) {
        return changed(terms -> terms.inQueue(Optional.of(name)));
    }

    /**
     * Like {@link #queue}, with a name that {@linkplain SubscriptionOptions#exactQueue is used as
     * it is}.
     */
    public Listeners exactQueue(String name) {
        return changed(terms -> terms.inExactQueue(name));
    }

    /**
     * Returns a copy with changed delivery settings: {@code options(usual -> usual.attempts(3))}.
     */
    public Listeners options(UnaryOperator<SubscriptionOptions> change) {
        return changed(terms -> (Terms) change.apply(terms));
    }

    /**
     * Returns a copy with changed delivery settings.
     *
     * @deprecated use {@link #options}
     */
    @Deprecated
    public Listeners terms(UnaryOperator<Terms> change) {
        return changed(change);
    }

    private Listeners changed(UnaryOperator<Terms> change) {
        return mapped(each -> each.with(change.apply(each.terms())));
    }

    private Listeners mapped(UnaryOperator<Handler> change) {
        return new Listeners(handlers.stream().map(change).toList());
    }

    /**
     * All receivers, in the order in which they were added. Methods that share a topic are one.
     *
     * @throws IllegalStateException after {@link #once()}, which only an application can provide
     */
    public List<Listener> list() {
        return SubscriptionPlan.of(List.of(this), Optional.empty(), () -> {}, false);
    }

    /**
     * Like {@link #list()}, with the settings that the names of topics and queues refer to.
     *
     * @throws IllegalArgumentException when such a setting is missing
     */
    public List<Listener> list(Settings settings) {
        return SubscriptionPlan.of(List.of(this), Optional.empty(), () -> {}, false, settings);
    }

    List<Handler> handlers() {
        return handlers;
    }
}
