package shop.orders.service;

import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.selectFrom;

import static shop.orders.service.OrderRowLinesTable.ORDER_ROW_LINES;
import static shop.orders.service.OrderRowTable.ORDER_ROW;

import io.doudou.call.Caller;
import io.doudou.data.Database;
import io.doudou.fault.Fault;

import org.jooq.DSLContext;

import shop.catalog.Catalog;
import shop.orders.Basket;
import shop.orders.Order;
import shop.orders.Order.Line;
import shop.orders.Order.State;
import shop.orders.OrderEvents;
import shop.orders.OrderEvents.OrderPlaced;
import shop.orders.Orders;
import shop.payments.Payment;
import shop.payments.PaymentEvents;

import java.math.BigDecimal;

/** Orders kept in a table: priced by the catalog, and settled by the events of payments. */
final class StoredOrders implements Orders, PaymentEvents {

    private final DSLContext sql;
    private final OrderRowDao orders;
    private final Catalog catalog;
    private final OrderEvents events;

    StoredOrders(Database database, Catalog catalog, OrderEvents events) {
        this.sql = database.jooq();
        this.orders = OrderRowDao.of(database);
        this.catalog = catalog;
        this.events = events;
    }

    // With @Once, this is one transaction: the order, its event and the call's key commit together.
    // It holds a database connection while the catalog responds, but locks no order meanwhile, as
    // the writes come last. The catalog is only read, so a second attempt does no harm there.
    @Override
    public Order placeOrder(Basket basket) {
        var customer = Caller.current().name();
        var lines = basket.items().stream().map(this::priced).toList();
        var total = lines.stream().map(Line::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        var order = orders.insert(new OrderRow(0, customer, lines, total, State.PLACED));
        events.placed(new OrderPlaced(order.id(), customer, total));
        return new Order(order.id(), order.lines(), order.total(), order.state());
    }

    private Line priced(Basket.Item item) {
        // The catalog's fault for an unknown product reaches our own caller unchanged.
        var product = catalog.getProduct(item.productId());
        return new Line(product.id(), product.name(), product.price(), item.quantity());
    }

    @Override
    public Order getOrder(long id) {
        var lines =
                selectFrom(ORDER_ROW_LINES)
                        .where(ORDER_ROW_LINES.ORDER_ID.eq(id))
                        .orderBy(ORDER_ROW_LINES.POSITION);
        return sql.select(ORDER_ROW.ID, multiset(lines), ORDER_ROW.TOTAL, ORDER_ROW.STATE)
                .from(ORDER_ROW)
                .where(ORDER_ROW.ID.eq(id), ORDER_ROW.CUSTOMER.eq(Caller.current().name()))
                .fetchOptionalInto(Order.class)
                .orElseThrow(() -> new Fault(404, "order.unknown", "you have no order " + id));
    }

    @Override
    public void decided(Payment payment) {
        var state = payment.approved() ? State.PAID : State.DECLINED;
        orders.updating()
                .set(ORDER_ROW.STATE, state)
                .where(ORDER_ROW.ID.eq(payment.orderId()))
                .execute();
    }
}
