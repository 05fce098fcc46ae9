package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static java.util.stream.Collectors.toSet;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.Database;
import io.doudou.data.DatabaseException;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.testkit.ServerProcess;
import io.doudou.time.Ticker;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A process that publishes numbered events through its outbox, handles them, and prints both. */
final class CountingNode implements AutoCloseable {

    private final ServerProcess process = new ServerProcess("node");
    private final String name;

    /**
     * Starts the process.
     *
     * @param topic {@code mails} makes it another program, with another broker
     */
    CountingNode(String name, String topic, String url, Release release, long seed) {
        this.name = name;
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        process.begin(
                List.of(
                        "env",
                        "GDD_DEFAULTS=" + release.defaults(),
                        java,
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        release.classPath(),
                        Program.class.getName(),
                        name,
                        topic,
                        url,
                        process.folder().toString(),
                        "" + seed));
    }

    /** The rest of each whole line that begins with this word. */
    Set<String> said(String word) {
        var log = process.log();
        return log.substring(0, log.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1))
                .collect(toSet());
    }

    /** Stops the process at the worst moment: while it has the locks of all queues. */
    void freeze() throws IOException, InterruptedException {
        int before = said("locked").size();
        Files.createFile(process.folder().resolve("lock"));
        process.await(() -> said("locked").size() > before);
        process.signal("STOP");
    }

    void thaw() throws IOException, InterruptedException {
        process.delete("lock");
        process.signal("CONT");
    }

    void stopPublishing() throws IOException {
        Files.createFile(process.folder().resolve("stop"));
        process.await(() -> !said("stopped").isEmpty());
    }

    @Override
    public void close() {
        process.close();
    }

    /** Its name and its log. */
    @Override
    public String toString() {
        var lines = process.log().lines().filter(line -> !line.matches("(accepted|handled|\t).*"));
        return "%s accepted %d and handled %d:\n"
                        .formatted(name, said("accepted").size(), said("handled").size())
                + String.join("\n", lines.distinct().toList());
    }

    /** The classes and the defaults that a node has. */
    record Release(String classPath, String defaults) {

        static final Release TODAY = new Release(System.getProperty("java.class.path"), "");

        /** With today's defaults, the database would take an earlier outbox for a plain broker. */
        static Release earlier(String version, Path outbox) {
            return new Release(outbox + File.pathSeparator + TODAY.classPath(), version);
        }
    }

    /** Ends with the process that has started it. */
    record Program(Database database, Outbox outbox, String topic, Path folder, Random random) {

        private static final int BACKLOG_MAX = 12;

        public static void main(String[] arguments) throws InterruptedException {
            var _ =
                    ProcessHandle.current()
                            .parent()
                            .orElseThrow()
                            .onExit()
                            .thenRun(() -> System.exit(1));
            var topic = arguments[1];
            var database = Database.at(arguments[2]);
            var memory = Broker.inMemory(Ticker.system(), new Random(7));
            var broker = topic.equals("mails") ? new ServerBroker(memory) : memory;
            broker.subscribe(
                    topic,
                    delivery -> {
                        new OutboxSql(database)
                                .execute("insert into seen values (?)", delivery.message().text());
                        System.out.println("handled " + delivery.message().text());
                    },
                    SubscriptionOptions.queue("workers").concurrency(4));
            var random = new Random(Long.parseLong(arguments[4]));
            new Program(database, Outbox.of(database, broker), topic, Path.of(arguments[3]), random)
                    .run(arguments[0]);
            Ticker.system().sleep(Duration.ofHours(1));
        }

        private void run(String name) throws InterruptedException {
            for (int number = 0; !Files.exists(folder.resolve("stop")); number++) {
                try {
                    lockIfAsked(number);
                    publish(name + "-" + number);
                    pauseForBacklog();
                } catch (DatabaseException failure) {
                    boolean isFinal =
                            failure instanceof StatementRefused
                                    && !(failure instanceof TransactionConflict);
                    System.out.println((isFinal ? "refused " : "failed ") + number + " " + failure);
                }
                Ticker.system().sleep(Duration.ofMillis(random.nextInt(400)));
            }
            System.out.println("stopped " + name);
        }

        /** A busy machine gets fewer events, or it would never catch up. */
        private void pauseForBacklog() throws InterruptedException {
            var rows =
                    "select count(*) + (select count(*) from doudou_outbox) from"
                            + " doudou_outbox_delivery";
            try {
                if (new OutboxSql(database).number(rows).orElseThrow() > BACKLOG_MAX) {
                    Ticker.system().sleep(Duration.ofSeconds(3));
                }
            } catch (StatementRefused missing) {
                // The outbox creates the tables of its queues in the background.
            }
        }

        private void publish(String text) {
            var message = Message.of(text).with(Message.KEY, "key " + random.nextInt(8));
            database.transaction(() -> outbox.publish(topic, message));
            System.out.println("accepted " + text);
        }

        private void lockIfAsked(int number) {
            var request = folder.resolve("lock");
            if (Files.exists(request)) {
                var sql = new OutboxSql(database);
                sql.transaction(() -> {
                    sql.query("select [id] from [doudou_outbox_queue] for update", _ -> true);
                    System.out.println("locked " + number);
                    eventually(Duration.ofMinutes(10), () -> !Files.exists(request));
                    return true;
                });
            }
        }
    }
}
