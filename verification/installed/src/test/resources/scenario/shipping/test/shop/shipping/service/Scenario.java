package shop.shipping.service;

import static io.doudou.testkit.Eventually.eventually;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.doudou.app.Application;
import io.doudou.fault.Fault;

import org.junit.jupiter.api.function.Executable;

import shop.accounts.Accounts.Credentials;
import shop.accounts.Accounts.NewAccount;
import shop.accounts.AccountsClient;
import shop.catalog.CatalogClient;
import shop.catalog.NewProduct;
import shop.orders.Basket;
import shop.orders.Order;
import shop.orders.OrdersClient;
import shop.orders.PackingClient;
import shop.shipping.Shipping.Parcel;
import shop.shipping.ShippingClient;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What customers do in the shop, however it runs. */
final class Scenario {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final NewAccount TOO_SHORT = new NewAccount("eve", "");

    private final Application browser;
    private volatile String token = "";

    Scenario(Application browser) {
        this.browser =
                browser.callFilter(
                        (attempt, next) -> {
                            if (!token.isEmpty()) {
                                attempt.header("Authorization", "Bearer " + token);
                            }
                            next.run();
                        });
    }

    /** The settings have the gateway's address for each service. */
    public static void main(String[] args) {
        try (var browser = Application.from(args)) {
            new Scenario(browser).play(() -> {});
        }
    }

    void play(Runnable letDaysPass) {
        var shipping = ShippingClient.of(browser);
        var packing = PackingClient.of(browser);
        // One of the two has published before the other started.
        await(() -> packing.listNeighboursOfOrders().contains("shipping"));
        await(() -> shipping.listNeighboursOfShipping().contains("orders"));

        var order = placeOrder(new Basket(List.of(new Basket.Item(addProduct(), 2))));
        await(() -> OrdersClient.of(browser).getOrder(order.id()).state() == Order.State.PAID);
        assertStatus(403, () -> packing.getOrderToPack(order.id()));

        letDaysPass.run();
        await(() -> !parcels().isEmpty());
        assertEquals(List.of(new Parcel(order.id(), "Green tea")), parcels());
        // The task has failed once, after its call.
        assertEquals(1, Collections.frequency(packing.listNeighboursOfOrders(), "packer"));
    }

    private long addProduct() {
        var catalog = CatalogClient.of(browser);
        var tea = new NewProduct("Green tea", new BigDecimal("4.50"));
        await(() -> catalog.listProducts().isEmpty());
        assertStatus(401, () -> catalog.addProduct(tea));
        logIn("bob");
        assertStatus(403, () -> catalog.addProduct(tea));
        logIn("grace");
        return catalog.addProduct(tea).id();
    }

    private Order placeOrder(Basket basket) {
        logIn("ada");
        var checkout = OrdersClient.of(browser.client("orders").withIdempotencyKey("basket-17"));
        var order = checkout.placeOrder(basket);
        assertEquals(order, checkout.placeOrder(basket));
        return order;
    }

    private void logIn(String name) {
        var accounts = AccountsClient.of(browser);
        await(() -> assertThrows(Fault.class, () -> accounts.register(TOO_SHORT)).status() == 400);
        accounts.register(new NewAccount(name, "analytical engine"));
        token = accounts.logIn(new Credentials(name, "analytical engine")).token();
    }

    private List<Parcel> parcels() {
        var parcels = new ArrayList<Parcel>();
        try (var stream = ShippingClient.of(browser).listParcels()) {
            stream.forEach(parcels::add);
        }
        return parcels;
    }

    private static void await(BooleanSupplier condition) {
        eventually(PATIENCE, () -> holds(condition));
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (Fault fault) {
            // A gateway learns of a service a moment after its start.
            if (fault.status() == 404 || fault.status() == 503) {
                return false;
            }
            throw fault;
        }
    }

    private static void assertStatus(int status, Executable call) {
        var fault = assertThrows(Fault.class, call);
        assertEquals(status, fault.status(), fault::toString);
    }
}
