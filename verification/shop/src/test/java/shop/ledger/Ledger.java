package shop.ledger;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.outbox.Outbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/**
 * The program of a node. Each call inserts a payment, and each event a booking; no constraint keeps
 * them from being doubled. {@link PackedLedger} compiles it with an earlier release too.
 */
record Ledger(Database database, LedgerEvents events, Path folder)
        implements LedgerService, LedgerEvents {

    /** {@code LEDGER_FOLDER} names the folder through which the test makes it hang. */
    public static void main(String[] arguments) {
        var app = Application.from();
        var database = app.use(Database.of(app.settings()));
        app.use(Inbox.of(database));
        var outbox = app.use(Outbox.of(database, app.broker()));
        var folder = Path.of(System.getenv().getOrDefault("LEDGER_FOLDER", "."));
        var ledger = new Ledger(database, LedgerEventsTopics.publisher(outbox), folder);
        var queue =
                LedgerEventsTopics.of(ledger).queue("bookings").options(it -> it.concurrency(4));
        app.serve(LedgerServiceRoutes.of(ledger)).subscribe(queue.once()).run();
    }

    @Override
    public Receipt postPayment(Payment payment) {
        return database.transaction(() -> {
            long id = insert("payment", payment.number());
            events.paid(new Paid(payment.number()));
            hangAroundCommit("call");
            return new Receipt(id);
        });
    }

    @Override
    public void paid(Paid event) {
        database.transaction(() -> {
            insert("booking", event.number());
            hangAroundCommit("event");
        });
    }

    private long insert(String table, long number) {
        var sql = "insert into %s (number) values (%d) returning id".formatted(table, number);
        return database.jdbc(connection -> {
            try (var statement = connection.createStatement();
                    var row = statement.executeQuery(sql)) {
                row.next();
                return row.getLong(1);
            }
        });
    }

    private void hangAroundCommit(String work) {
        hang(folder, "uncommitted-" + work);
        database.afterCommit(() -> hang(folder, "committed-" + work));
    }

    /** Once the test has asked for it, the first thread at each place stays there for good. */
    static void hang(Path folder, String place) {
        try {
            if (Files.exists(folder.resolve("hang"))) {
                Files.createFile(folder.resolve(place));
                new Semaphore(0).acquireUninterruptibly();
            }
        } catch (FileAlreadyExistsException taken) {
            // Another thread hangs here.
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
