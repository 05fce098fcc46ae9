package shop.ledger;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A node of a chain of services. It stores each payment, and passes it on to the next service. */
record ChainLink(Database database, String name, Optional<LedgerService> next, Path folder)
        implements LedgerService {

    /**
     * The arguments are a folder through which the test makes it hang, its service, and the next
     * one if there is any.
     */
    public static void main(String[] arguments) {
        var app = Application.from();
        var database = app.use(Database.of(app.settings()));
        app.use(Inbox.of(database));
        var next =
                Stream.of(arguments)
                        .skip(2)
                        .findFirst()
                        .<LedgerService>map(it -> LedgerServiceClient.of(app.client(it)));
        var link = new ChainLink(database, arguments[1], next, Path.of(arguments[0]));
        app.serve(LedgerServiceRoutes.of(link).named(link.name)).run();
    }

    @Override
    public Receipt postPayment(Payment payment) {
        var row =
                database.jooq()
                        .fetchSingle(
                                "insert into " + name + " (number) values (?) returning id",
                                payment.number());
        next.ifPresent(it -> it.postPayment(payment));
        var _ = folder.resolve("reached").toFile().mkdir();
        Ledger.hang(folder, "uncommitted");
        database.afterCommit(() -> Ledger.hang(folder, "committed"));
        return new Receipt(row.get(0, long.class));
    }
}
