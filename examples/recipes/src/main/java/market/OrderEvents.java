package market;

import io.doudou.service.Topic;

import market.Orders.Order;

/** What happens to an order. */
// region: events
public interface OrderEvents {
    @Topic("orders.changed")
    void changed(Order order);

    @Topic("orders.paid")
    void paid(Order order);

    @Topic("orders.overdue")
    void overdue(Order order);
}
// endregion
