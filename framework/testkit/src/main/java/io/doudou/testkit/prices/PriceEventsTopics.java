package io.doudou.testkit.prices;

import io.doudou.broker.Broker;
import io.doudou.broker.EventTypes;
import io.doudou.broker.Listeners;
import io.doudou.broker.Publisher;
import io.doudou.codec.ServiceShapes;

import org.jspecify.annotations.NullUnmarked;

import java.util.function.Supplier;

import javax.annotation.processing.Generated;

/** Publishes and receives the events of {@link PriceEvents}. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class PriceEventsTopics implements PriceEvents {

    private static final Supplier<ServiceShapes> SHAPES = PriceEventsShapes::shapes;

    private final Publisher<PriceEvents.Price> changed;

    private PriceEventsTopics(Broker broker) {
        this.changed = changed(broker);
    }

    /** Lets the methods of {@code listener} receive the events of others. */
    public static Listeners of(PriceEvents listener) {
        return EventTypes.declare(
                Listeners.none()
                        .json("${price.topic}", PriceEventsJson.PRICE, SHAPES, listener::changed),
                PriceEvents.Price.class);
    }

    /** Lets {@code receiver} receive only the events of {@code changed}. */
    public static Listeners onChanged(Listeners.Typed<PriceEvents.Price> receiver) {
        return EventTypes.declare(
                Listeners.none().json("${price.topic}", PriceEventsJson.PRICE, SHAPES, receiver),
                PriceEvents.Price.class);
    }

    /** A publisher: each call of one of its methods publishes an event. */
    public static PriceEvents publisher(Broker broker) {
        return new PriceEventsTopics(broker);
    }

    /** Publishes to {@code ${price.topic}}. */
    public static Publisher<PriceEvents.Price> changed(Broker broker) {
        return Publisher.json(
                broker, "${price.topic}", PriceEventsJson.PRICE, PriceEvents.Price::article);
    }

    @Override
    public void changed(PriceEvents.Price event) {
        this.changed.publish(event);
    }
}
