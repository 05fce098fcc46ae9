package market;

import io.doudou.app.Application;
import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;

import market.Orders.Order;

import java.util.List;
import java.util.function.Predicate;

/** Charges for each order that is placed, and refunds one that is cancelled. */
public final class Payments {
    private final Database database;
    private final PaymentDao payments;
    private final OrderEvents events;
    private final Predicate<Order> bank;

    /**
     * @param bank tells whether it accepts the payment of an order
     */
    public Payments(Application app, Predicate<Order> bank) {
        this.database = app.use(Database.of(app.settings()));
        this.payments = PaymentDao.of(database);
        this.events = OrderEventsTopics.publisher(app.use(Outbox.of(database, app.broker())));
        this.bank = bank;
        Tables.update(database, Payment.class);
        app.subscribe(OrderEventsTopics.onChanged(this::follow).queue("payments"));
    }

    // region: follow
    private void follow(Order order) {
        switch (order.status()) {
            case PLACED -> database.transaction(() -> charge(order));
            case CANCELLED -> payments.update(new Payment(order.id(), null, true));
            case PAID -> {}
        }
    }

    private void charge(Order order) {
        if (bank.test(order)
                && payments.insertIfAbsent(new Payment(order.id(), null, false)).isPresent()) {
            events.paid(order);
        }
    }

    // endregion

    // region: all
    /** For the market's own staff, and for jobs. */
    public List<Payment> ofAllMerchants() {
        return Tenant.ALL.call(() -> payments.selectAll());
    }
    // endregion
}
