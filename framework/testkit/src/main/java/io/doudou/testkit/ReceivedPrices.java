package io.doudou.testkit;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Delivery;
import io.doudou.broker.Listeners;
import io.doudou.broker.Subscription;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.prices.PriceEvents;
import io.doudou.testkit.prices.PriceEventsTopics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Implements a generated topic interface, and collects its calls as {@code tea=450}. */
final class ReceivedPrices implements PriceEvents {

    static final String TOPIC = "prices";
    static final String QUEUE = "shop";

    /** Those of a new project. */
    private static final Settings SETTINGS =
            Settings.none()
                    .with(Option.text("PRICE_TOPIC", ""), TOPIC)
                    .with(Option.text("GDD_DEFAULTS", ""), "0.4.0");

    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private final List<String> ids = new CopyOnWriteArrayList<>();

    static PriceEvents publisher(Broker broker) {
        return PriceEventsTopics.publisher(Broker.withSettings(broker, SETTINGS));
    }

    /** Publishes a price, again while the broker's server is down. */
    static void publish(Broker broker, String article, long cents) {
        eventually(
                despiteOutages(() -> {
                    publisher(broker).changed(new Price(article, cents));
                    return true;
                }));
    }

    Subscription subscribe(Broker broker) {
        return subscribe(broker, listeners -> listeners);
    }

    Subscription subscribe(Broker broker, UnaryOperator<Listeners> change) {
        var listener =
                change.apply(PriceEventsTopics.of(this)).queue(QUEUE).list(SETTINGS).getFirst();
        return broker.subscribe(listener.topic(), listener.receiver(), listener.terms());
    }

    @Override
    public void changed(Price event) {
        Delivery.current().flatMap(it -> it.message().id()).ifPresent(ids::add);
        calls.add(event.article() + "=" + event.cents());
    }

    void removed(String article) {
        calls.add(article + " removed");
    }

    /** Waits for this many calls. */
    List<String> next(int count) throws InterruptedException {
        var next = new ArrayList<String>();
        while (next.size() < count) {
            var call = calls.poll(1, TimeUnit.MINUTES);
            assertThat(call).as("the call after " + next).isNotNull();
            next.add(call);
        }
        return next;
    }

    List<String> ids() {
        return List.copyOf(ids);
    }
}
