package market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.TestSystem;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;

import market.Orders.NewOrder;
import market.Orders.Order;
import market.Orders.Status;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

/** Tenant and actor pass through three services. */
class MarketTest {
    // region: callers
    private final Caller ada = Caller.named("ada").withTenant(Tenant.of("teahouse"));
    private final Caller grace = Caller.named("grace").withTenant(Tenant.of("bakery"));

    // endregion

    @AutoClose
    private final TestSystem market =
            TestSystem.of(
                    StoredOrders::open,
                    app -> payments = new Payments(app, order -> !order.product().equals("gold")),
                    app -> trail = AuditTrail.open(app));

    private final Orders orders = OrdersClient.of(market);
    private Payments payments;
    private AuditEntryDao trail;

    @Test
    void theOrderOfAnotherMerchantLooksAbsent() {
        // region: absent
        long id = ada.call(() -> orders.place(new NewOrder("Sencha"))).id();

        assertThat(ada.call(() -> orders.get(id))).isPresent();
        assertThat(grace.call(() -> orders.get(id))).isEmpty();
        // endregion
        assertThatThrownBy(() -> Caller.named("eve").run(() -> orders.get(id)))
                .hasMessageContaining("tenant.missing");
    }

    @Test
    void aCallForAnotherMerchantIsDeniedAsInProduction() {
        var bakery = Tenant.of("bakery");

        assertThatThrownBy(() -> ada.run(() -> bakery.run(() -> orders.get(1))))
                .hasMessageContaining("tenant.denied");
    }

    @Test
    void aPaymentIsCausedByTheUserAndATimeoutByTheProgram() {
        // region: timeout
        ada.run(() -> orders.place(new NewOrder("Sencha")));
        grace.run(() -> orders.place(new NewOrder("gold")));

        market.advance(Duration.ofMinutes(31));
        // endregion

        assertThat(changes(ada)).containsExactly("PLACED by ada", "PAID by ada");
        assertThat(changes(grace)).containsExactly("PLACED by grace", "CANCELLED by (program)");
        assertThat(payments.ofAllMerchants()).containsExactly(new Payment(1, "teahouse", false));
    }

    @Test
    void aPaymentAfterTheTimeoutIsRefunded() {
        var order = ada.call(() -> orders.place(new NewOrder("gold")));
        market.advance(Duration.ofMinutes(31));

        // The bank accepts at last.
        ada.run(() ->
                OrderEventsTopics.publisher(market.broker())
                        .changed(new Order(order.id(), "silver", Status.PLACED)));
        market.advance(Duration.ofMinutes(1));

        assertThat(ada.call(() -> orders.get(order.id())).orElseThrow().status())
                .isEqualTo(Status.CANCELLED);
        assertThat(payments.ofAllMerchants())
                .containsExactly(new Payment(order.id(), "teahouse", true));
    }

    private List<String> changes(Caller caller) {
        return caller.call(() -> trail.selectAll(AuditEntryTable.AUDIT_ENTRY.ID)).stream()
                .map(it -> it.status() + " by " + it.actor())
                .toList();
    }
}
