package shop.payments.service;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;

import shop.orders.OrderEventsTopics;
import shop.payments.PaymentEventsTopics;
import shop.payments.PaymentsRoutes;

/** Starts the payment service. */
public final class Main {

    static void main(String[] args) {
        open(Application.from(args)).run();
    }

    /** Wires the service, for {@code main} and for tests. */
    public static Application open(Application app) {
        var database = app.use(Database.of(app.settings()));
        Tables.update(database, PaymentRow.class);
        var outbox = app.use(Outbox.of(database, app.broker()));
        var events = PaymentEventsTopics.publisher(outbox);
        var payments = new StoredPayments(database, events);
        app.use(Inbox.of(database));
        app.subscribe(
                OrderEventsTopics.onPlaced(payments::pay)
                        .queue("payments")
                        .once()
                        .options(it -> it.concurrency(8)));
        return app.serve(PaymentsRoutes.of(payments));
    }
}
