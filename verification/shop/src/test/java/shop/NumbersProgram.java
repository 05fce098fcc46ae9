package shop;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.fault.Malformed;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * The programs of {@link KilledProgramsTest}, which report through files in their folder. The
 * publisher has the queue {@code audit} itself, and the subscriber has {@code billing}.
 */
final class NumbersProgram {

    static final int KEYS = 10;

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** For a receiver that takes this long, the outbox claims no events ahead. */
    private static final Duration SLOW = Duration.ofMillis(120);

    private NumbersProgram() {}

    static boolean isBad(int number) {
        return number % 50 == 7;
    }

    /** Without an argument, the subscriber; otherwise the publisher of the numbers below it. */
    public static void main(String[] arguments) throws IOException {
        var app = Application.from("--host", "127.0.0.1", "--port", "0");
        if (arguments.length == 0) {
            app.subscribe(
                            "numbers",
                            receiver("billing"),
                            SubscriptionOptions.queue("billing").concurrency(2))
                    .run();
            return;
        }
        var database = app.use(Database.of(app.settings()));
        var outbox = app.use(Outbox.of(database, app.broker()));
        app.subscribe("numbers", receiver("audit"), SubscriptionOptions.queue("audit")).start();
        eventually(PATIENCE, () -> knownQueues(database) == 2);
        publish(database, outbox, Integer.parseInt(arguments[0]));
        Files.writeString(Path.of("stored-" + arguments[0]), "");
        eventually(PATIENCE, () -> isEmpty(database, outbox));
        var dead =
                outbox.queues().stream()
                        .flatMap(each -> each.deadLetters().find(_ -> true, 1000).stream());
        var written = Files.write(Path.of("dead.tmp"), dead.map(Message::text).toList());
        Files.move(written, Path.of("dead-" + arguments[0]));
        app.close();
    }

    private static int knownQueues(Database database) {
        var tables = "information_schema.tables where table_name = 'doudou_outbox_queue'";
        return count(database, tables) == 0 ? 0 : count(database, "doudou_outbox_queue");
    }

    /** Continues where the last publisher was killed. */
    private static void publish(Database database, Outbox outbox, int end) {
        database.jooq().execute("create table if not exists published (n int primary key)");
        for (int next = count(database, "published"); next < end; next++) {
            int number = next;
            database.transaction(() -> {
                database.jooq().execute("insert into published values (?)", number);
                outbox.publish(
                        "numbers", Message.of("" + number).with(Message.KEY, "" + number % KEYS));
            });
        }
    }

    private static boolean isEmpty(Database database, Outbox outbox) {
        return count(database, "doudou_outbox") == 0
                && outbox.queues().stream().mapToLong(StoredQueue::backlog).sum() == 0;
    }

    private static int count(Database database, String rows) {
        return database.jooq().fetchSingle("select count(*) from " + rows).get(0, Integer.class);
    }

    private static Receiver receiver(String queue) {
        return delivery -> {
            int number = Integer.parseInt(delivery.message().text());
            if (queue.equals("billing") && isBad(number)) {
                throw new Malformed("on purpose");
            }
            if (number % 20 == 3 && delivery.attempt() == 1) {
                throw new IllegalStateException("on purpose, once");
            }
            if (Files.exists(Path.of("hang-" + queue)) && number >= 40) {
                Files.writeString(Path.of("hanging-" + queue), "");
                new CountDownLatch(1).await();
            }
            if (Files.exists(Path.of("slow"))) {
                Ticker.system().sleep(SLOW);
            }
            Files.writeString(Path.of(queue), number + "\n", CREATE, APPEND);
        };
    }
}
