package shop.order;

import io.doudou.data.Database;
import io.doudou.fault.Fault;

import shop.user.UserService;

import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Orders in a database. Users may be in this process or in another: this class cannot tell. */
public final class StoredOrders implements OrderService {

    private static final System.Logger LOG = System.getLogger(StoredOrders.class.getName());

    private final UserService users;
    private final OrderEvents events;
    private final Database database;
    private final OrderDao orders;
    private final InstantSource clock;

    public StoredOrders(UserService users, OrderEvents events, Database database) {
        this(users, events, database, InstantSource.system());
    }

    StoredOrders(UserService users, OrderEvents events, Database database, InstantSource clock) {
        this.users = users;
        this.events = events;
        this.database = database;
        this.orders = OrderDao.of(database);
        this.clock = clock;
    }

    @Override
    public Order placeOrder(List<Line> lines, long userId) {
        // An unknown buyer is a Fault of the other service, which our own caller gets unchanged.
        var buyer = users.getUser(userId);
        var total = lines.stream().map(Line::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        // Databases keep microseconds.
        var now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        var order = new Order(UUID.randomUUID(), buyer, lines, total, now);
        database.transaction(() -> {
            orders.insert(order);
            events.placed(new OrderEvents.Placed(order.id(), userId, total));
        });
        // region: logged
        LOG.log(Level.INFO, "placed", Map.entry("order", order.id()), Map.entry("user", userId));
        // endregion
        return order;
    }

    @Override
    public Order findOrder(UUID id) {
        return orders.get(id)
                .orElseThrow(
                        () -> new Fault(404, "order.unknown", "There is no order " + id + "."));
    }

    @Override
    public void deleteOrder(UUID id) {
        orders.delete(id);
    }
}
