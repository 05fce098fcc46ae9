package io.doudou.data.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.testkit.JavaLauncher;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Events of a program that is killed are delivered by the next one. */
@Tag("system")
class KilledProgramTest {

    @Test
    void onlyCommittedEventsSurviveACrash() throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        // A new JVM may take longer to create the table than its outbox waits.
        try (var database = Database.at(url)) {
            new OutboxTable(database, Owner.NONE, Ticker.system()).create();
        }
        var command = JavaLauncher.plainCommand(Program.class.getName());
        command.add(url);
        var program =
                Bounded.start(
                        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD));
        try (var output = program.inputReader(StandardCharsets.UTF_8)) {
            awaitLine(output, "committed, delivering, and in the next transaction");
        } finally {
            Bounded.kill(program);
        }

        try (var database = Database.at(url);
                var broker = Broker.inMemory(Ticker.system(), new Random(7))) {
            var received = Messaging.received(broker, "orders", SubscriptionOptions.defaults());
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
            var broker = new RefusingBroker(Broker.inMemory(Ticker.system(), new Random(7)));
            broker.block("committed");
            var database = Database.at(arguments[0]);
            var outbox = Outbox.of(database, broker);
            database.transaction(() -> outbox.publish("orders", Message.of("committed")));
            broker.awaitBlocked();
            database.transaction(() -> {
                outbox.publish("orders", Message.of("undone"));
                System.out.println("committed, delivering, and in the next transaction");
                Bounded.await(new CountDownLatch(1));
            });
        }
    }
}
