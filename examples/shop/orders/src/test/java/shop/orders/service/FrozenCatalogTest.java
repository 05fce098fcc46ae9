package shop.orders.service;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.call.Caller;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import shop.catalog.Catalog;
import shop.catalog.CatalogRoutes;
import shop.catalog.NewProduct;
import shop.catalog.Product;
import shop.orders.Basket;
import shop.orders.Orders;
import shop.orders.OrdersClient;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** New orders wait for a catalog that does not respond, and customers still read theirs. */
class FrozenCatalogTest {

    private static final Caller ADA = Caller.named("ada");
    private static final Basket TEA = new Basket(List.of(new Basket.Item(1, 1)));

    /** Each response of the catalog takes a permit. */
    private final Semaphore responses = new Semaphore(1);

    @AutoClose private final TestSystem system = TestSystem.of(this::openCatalog, Main::open);

    private final Orders orders = OrdersClient.of(system);

    private void openCatalog(Application app) {
        var catalog =
                new Catalog() {
                    @Override
                    public Product getProduct(long id) {
                        responses.acquireUninterruptibly();
                        return new Product(id, "Green tea", BigDecimal.ONE);
                    }

                    @Override
                    public List<Product> listProducts() {
                        return List.of();
                    }

                    @Override
                    public Product addProduct(NewProduct product) {
                        throw new UnsupportedOperationException();
                    }
                };
        app.serve(CatalogRoutes.of(catalog));
    }

    @Test
    void anOrderIsReadWhileThirtyWait() {
        var first = ADA.call(() -> orders.placeOrder(TEA));
        try (var customers = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < 30; i++) {
                    var _ = customers.submit(() -> ADA.call(() -> orders.placeOrder(TEA)));
                }
                eventually(() -> responses.getQueueLength() >= 6);

                for (int i = 0; i < 20; i++) {
                    assertThat(ADA.call(() -> orders.getOrder(first.id()))).isEqualTo(first);
                }
                assertThat(responses.getQueueLength())
                        .as("orders that hold one of the ten connections")
                        .isEqualTo(6);
            } finally {
                responses.release(30);
            }
        }
    }
}
