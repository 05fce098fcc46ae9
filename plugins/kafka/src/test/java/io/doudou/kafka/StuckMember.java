package io.doudou.kafka;

import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A process with a member of the queue {@code billing}, whose receiver hangs at one message. */
final class StuckMember {

    /** The message at which it hangs, and which it prints then. */
    static final String STUCK = "stuck";

    private StuckMember() {}

    static Process start(Settings settings) throws IOException {
        var command =
                KafkaServer.java(
                        StuckMember.class.getName(),
                        settings.get(KafkaOptions.SERVERS_ADDRESS),
                        settings.get(KafkaOptions.PREFIX));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** Runs until it is killed, or its standard input ends. */
    public static void main(String[] arguments) throws IOException {
        var settings =
                Settings.none()
                        .with(KafkaOptions.SERVERS_ADDRESS, arguments[0])
                        .with(KafkaOptions.PREFIX, arguments[1])
                        .with(KafkaOptions.SESSION, Duration.ofSeconds(10));
        KafkaServer.broker(settings)
                .subscribe(
                        "orders",
                        each -> receive(each.message().text()),
                        SubscriptionOptions.queue("billing"));
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    private static void receive(String text) throws InterruptedException {
        if (text.equals(STUCK)) {
            System.out.println(text);
            new CountDownLatch(1).await();
        }
    }
}
