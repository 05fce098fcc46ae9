package io.doudou.data.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Events of a program that is killed are delivered by the next one. */
@Timeout(90)
class KilledProgramTest {

    @Test
    void onlyCommittedEventsSurviveACrash() throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        // A new JVM may take longer to create the table than its outbox waits.
        try (var database = Database.at(url)) {
            new OutboxTable(database, Ticker.system()).create();
        }
        var program =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Program.class.getName(),
                                url)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try (var output = program.inputReader(StandardCharsets.UTF_8)) {
            awaitLine(output, "committed, delivering, and in the next transaction");
        } finally {
            program.destroyForcibly().waitFor();
        }

        var received = new LinkedBlockingQueue<String>();
        try (var database = Database.at(url);
                var broker = Broker.inMemory(Ticker.system(), new Random(7))) {
            broker.subscribe(
                    "orders", delivery -> received.add(delivery.message().text()), Terms.alone());
            try (var outbox = Outbox.of(database, broker)) {
                assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("committed");
                outbox.publish("orders", Message.of("later"));
                assertThat(received.poll(30, TimeUnit.SECONDS)).isEqualTo("later");
            }
        }
    }

    private static void awaitLine(BufferedReader output, String wanted) throws Exception {
        for (var line = output.readLine(); !wanted.equals(line); line = output.readLine()) {
            assertThat(line).as("the program ended before its time").isNotNull();
        }
    }

    /** Is killed while its broker is publishing an event and another transaction is open. */
    static final class Program {

        public static void main(String[] arguments) throws Exception {
            var delivering = new CountDownLatch(1);
            var database = Database.at(arguments[0]);
            var outbox = Outbox.of(database, new SlowBroker(delivering));
            database.transaction(() -> outbox.publish("orders", Message.of("committed")));
            delivering.await();
            database.transaction(
                    () -> {
                        outbox.publish("orders", Message.of("undone"));
                        System.out.println("committed, delivering, and in the next transaction");
                        new CountDownLatch(1).await();
                    });
        }
    }

    /** A broker that blocks forever when publishing. */
    private record SlowBroker(CountDownLatch delivering) implements Broker {

        @Override
        public void publish(String topic, Message message) {
            delivering.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
                throw new Cancelled("stopped", stopped);
            }
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms terms) {
            throw new IllegalStateException("nobody subscribes here");
        }

        @Override
        public void close() {}
    }
}
