package shop.orders.service;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;

import shop.catalog.CatalogClient;
import shop.orders.OrderEventsTopics;
import shop.orders.OrdersRoutes;
import shop.payments.PaymentEventsTopics;

/** Starts the order service. */
public final class Main {

    static void main(String[] args) {
        open(Application.from(args)).run();
    }

    /** Wires the service, for {@code main} and for tests. */
    public static Application open(Application app) {
        // region: inbox
        var database = app.use(Database.of(app.settings()));
        app.use(Inbox.of(database));
        // endregion
        Tables.update(database, OrderRow.class);
        var outbox = app.use(Outbox.of(database, app.broker()));
        var events = OrderEventsTopics.publisher(outbox);
        var orders = new StoredOrders(database, CatalogClient.of(app), events);
        // Each event is of another order, so several can be handled at a time.
        app.subscribe(
                PaymentEventsTopics.of(orders).queue("orders").options(it -> it.concurrency(8)));
        return app.serve(OrdersRoutes.of(orders));
    }
}
