package io.doudou.testkit.silence;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.Messaging;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The outage that every broker and registry must get over: its connections fall silent for good,
 * and for a while no login is answered. Each call ends, health shows the outage, and work goes on
 * when new connections do.
 */
public final class Silence {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    /** Together more than the kernel buffers, so that writing blocks. */
    private static final int LARGE_MESSAGES = 8;

    private static final int LARGE_BYTES = 900_000;

    private Silence() {}

    /** Tests brokers that connect through the relay. */
    public static void checkBroker(SilentRelay relay, Supplier<Broker> open) throws IOException {
        Set<String> got = ConcurrentHashMap.newKeySet();
        try (var subscriber = open.get();
                var publisher = open.get()) {
            subscriber.subscribe(
                    "orders",
                    each -> got.add(each.message().text()),
                    SubscriptionOptions.queue("billing"));
            eventually(LIMIT, () -> !isFailing(subscriber.workers()));
            publish(publisher, "before");
            eventually(LIMIT, () -> got.contains("before"));

            relay.fallSilent();
            try (var late = open.get()) {
                assertPublishingFails(publisher, late);
                eventually(LIMIT, () -> isFailing(subscriber.workers()));
                relay.resume();

                publish(publisher, "after");
                publish(late, "late");
                eventually(LIMIT, () -> got.containsAll(List.of("after", "late")));
                eventually(LIMIT, () -> !isFailing(subscriber.workers()));
            }
        }
    }

    private static void publish(Broker broker, String text) {
        eventually(LIMIT, () -> Messaging.isPublished(broker, "orders", text));
    }

    private static void assertPublishingFails(Broker connected, Broker late) {
        var large = Message.of(new byte[LARGE_BYTES]);
        var calls = new ArrayList<Future<?>>();
        calls.add(start(() -> late.publish("orders", large)));
        for (int i = 0; i < LARGE_MESSAGES; i++) {
            calls.add(start(() -> connected.publish("orders", large)));
        }
        calls.forEach(Silence::assertFails);
    }

    /** Tests registries that connect through the relay. */
    public static void checkRegistry(SilentRelay relay, Supplier<Registry> open)
            throws IOException, InterruptedException {
        checkRegistry(relay, open, Registry::register);
    }

    /** The same for a system that lists nodes by itself, as {@code publish} makes it do. */
    public static void checkRegistry(
            SilentRelay relay, Supplier<Registry> open, BiConsumer<Registry, Service> publish)
            throws IOException, InterruptedException {
        try (var provider = open.get();
                var caller = open.get()) {
            publish.accept(provider, service(1));
            eventually(LIMIT, despiteOutages(() -> !caller.lookup("users").isEmpty()));
            try (var watch = caller.watch("users")) {
                Eventually.seen(watch, 1);
                eventually(LIMIT, () -> !isFailing(caller.workers()));

                relay.fallSilent();
                try (var late = open.get()) {
                    assertFails(start(() -> late.lookup("users")));
                    eventually(LIMIT, () -> isFailing(caller.workers()));
                    relay.resume();

                    eventually(LIMIT, despiteOutages(() -> !late.lookup("users").isEmpty()));
                    publish.accept(provider, service(2));
                    Eventually.seen(watch, 2);
                    eventually(
                            LIMIT,
                            () -> !isFailing(caller.workers()) && !isFailing(provider.workers()));
                }
            }
        }
    }

    private static Service service(int node) {
        return Service.of(
                "users",
                List.of(new Node("users-" + node, "http://127.0.0.1:" + (6060 + node), Map.of())));
    }

    private static Future<?> start(Runnable call) {
        var task = new FutureTask<>(call, true);
        Thread.startVirtualThread(task);
        return task;
    }

    private static void assertFails(Future<?> call) {
        assertThat(call)
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(ServiceException.class);
    }
}
