package io.doudou.interop;

import static io.doudou.interop.Commands.report;

import io.doudou.app.Application;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.option.Settings;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * A Java program with the broker over HTTP, or what its arguments and environment set, driven line
 * by line, as the part pubsub of those in {@code src/test/go/micro5} is.
 *
 * <pre>
 * subscribe TOPIC [QUEUE]   subscribed TOPIC; from then on "got TOPIC TEXT USER"
 * tickets                   subscribed parcels.sent; from then on "ticket NUMBER"
 * hold TOPIC NUMBER COUNT   subscribed TOPIC, so many times; the receivers wait
 * take                      "taken" when they have got COUNT different messages
 * publish TOPIC TEXT        "published TEXT", or "failed publish REASON"
 * end
 * </pre>
 */
final class TopicsPeer {

    private static final String[] SETTINGS = {
        "--registry=mdns", "--broker=http", "--host=127.0.0.1", "--port=0"
    };

    private final Application application;
    private final CountDownLatch isTaking = new CountDownLatch(1);
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private CountDownLatch missing = new CountDownLatch(0);

    private TopicsPeer(Application application) {
        this.application = application;
    }

    public static void main(String[] arguments) throws IOException {
        var flags = arguments.length == 0 ? SETTINGS : arguments;
        var environment = arguments.length == 0 ? Map.<String, String>of() : System.getenv();
        var settings = Settings.load(flags, environment, Path.of("target"));
        try (var application = Application.with(settings).start()) {
            var peer = new TopicsPeer(application);
            report("ready");
            Commands.readEach(line -> peer.execute(line.split(" ")));
        }
    }

    private void execute(String[] words) {
        switch (words[0]) {
            case "subscribe" -> subscribe(words);
            case "tickets" -> listen();
            case "hold" -> hold(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            case "take" -> take();
            case "publish" -> publish(words[1], Message.of(words[2]));
            default -> report("unknown\t" + words[0]);
        }
    }

    private void subscribe(String[] words) {
        var queue = words.length > 2 ? Optional.of(words[2]) : Optional.<String>empty();
        application
                .broker()
                .subscribe(
                        words[1],
                        this::receive,
                        queue.map(SubscriptionOptions::queue)
                                .orElse(SubscriptionOptions.defaults()));
        report("subscribed\t" + words[1]);
    }

    private void hold(String topic, int subscriptions, int count) {
        missing = new CountDownLatch(count);
        var options = SubscriptionOptions.defaults().timeLimit(Duration.ofMinutes(10));
        for (int i = 0; i < subscriptions; i++) {
            var name = i + ":";
            application.broker().subscribe(topic, each -> takeLater(name, each), options);
        }
        report("subscribed\t" + topic);
    }

    private void takeLater(String name, Delivery delivery) throws InterruptedException {
        isTaking.await();
        if (taken.add(name + delivery.message().header("Number").orElseThrow())) {
            missing.countDown();
        }
    }

    private void take() {
        isTaking.countDown();
        try {
            missing.await();
            report("taken");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void listen() {
        var listeners = Parcels.listeners(number -> report("ticket\t" + number));
        for (var each : listeners.list()) {
            application.broker().subscribe(each.topic(), each.receiver(), each.terms());
        }
        report("subscribed\tparcels.sent");
    }

    private void receive(Delivery delivery) {
        var user = CallScope.current().metadata().getOrDefault("x-user-id", "?");
        report("got\t" + delivery.topic() + "\t" + delivery.message().text() + "\t" + user);
    }

    private void publish(String topic, Message message) {
        try {
            application.broker().publish(topic, message.with("X-User-Id", "ann"));
            report("published\t" + message.text());
        } catch (ServiceException failure) {
            report("failed\tpublish\t" + failure.getMessage());
        }
    }
}
