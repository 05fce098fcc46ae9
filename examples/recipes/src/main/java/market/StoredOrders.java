package market;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.stream.Feed;
import io.doudou.stream.Source;

import java.time.Duration;
import java.util.Optional;

/** Orders in a table. They are paid, or cancelled after half an hour. */
public final class StoredOrders implements Orders {
    private static final Duration TIME_TO_PAY = Duration.ofMinutes(30);

    private final Database database;
    private final OrderRowDao orders;
    private final OrderEvents events;
    private final OrderEvents later;
    private final Feed<Order> feed = new Feed<>();

    private StoredOrders(Database database, Outbox outbox) {
        this.database = database;
        this.orders = OrderRowDao.of(database);
        this.events = OrderEventsTopics.publisher(outbox);
        this.later = OrderEventsTopics.publisher(outbox.after(TIME_TO_PAY));
    }

    public static Application open(Application app) {
        var database = app.use(Database.of(app.settings()));
        Tables.update(database, OrderRow.class);
        var orders = new StoredOrders(database, app.use(Outbox.of(database, app.broker())));
        // region: subscribe
        app.subscribe(OrderEventsTopics.onChanged(orders.feed::put));
        // endregion
        // region: steps
        app.subscribe(OrderEventsTopics.onPaid(orders::confirm).queue("orders"));
        app.subscribe(
                OrderEventsTopics.onOverdue(order -> orders.end(order, Status.CANCELLED))
                        .queue("orders"));
        // endregion
        return app.serve(OrdersRoutes.of(orders));
    }

    // region: place
    @Override
    public Order place(NewOrder wanted) {
        return database.transaction(() -> {
            var order = orders.insert(OrderRow.of(wanted.product())).toOrder();
            events.changed(order);
            later.overdue(order);
            return order;
        });
    }

    // endregion

    // region: get
    @Override
    public Optional<Order> get(long id) {
        return orders.get(id).map(OrderRow::toOrder);
    }

    // endregion

    // region: watch
    @Override
    public Source<Order> watch() {
        return feed.watch(
                _ -> true, () -> orders.selectAll().stream().map(OrderRow::toOrder).toList());
    }

    // endregion

    // region: end
    private void confirm(Order order) {
        if (end(order, Status.PAID) == Status.CANCELLED) {
            events.changed(
                    new Order(order.id(), order.product(), Status.CANCELLED)); // paid too late
        }
    }

    /** The first of payment and timeout decides; returns the status that the order then has. */
    private Status end(Order order, Status status) {
        return database.transaction(() -> {
            var row = orders.lock(order.id()).orElseThrow();
            if (row.status() != Status.PLACED) {
                return row.status();
            }
            events.changed(orders.update(row.with(status)).orElseThrow().toOrder());
            return status;
        });
    }
    // endregion
}
