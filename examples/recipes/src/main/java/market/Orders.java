package market;

import io.doudou.service.Get;
import io.doudou.service.Post;
import io.doudou.service.Public;
import io.doudou.service.Service;
import io.doudou.stream.Source;

import java.util.Optional;

/** The orders of the caller's merchant. */
@Public
@Service("orders")
public interface Orders {
    enum Status {
        PLACED,
        PAID,
        CANCELLED
    }

    record Order(long id, String product, Status status) {}

    record NewOrder(String product) {}

    @Post("/orders")
    Order place(NewOrder order);

    @Get("/orders/{id}")
    Optional<Order> get(long id);

    // region: watch
    /** All orders, and then each change. */
    @Get("/order-changes")
    Source<Order> watch();
    // endregion
}
