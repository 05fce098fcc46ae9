package shop.kinds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static shop.kinds.OrderEventsTopics.onCancelled;
import static shop.kinds.OrderEventsTopics.onPlaced;
import static shop.kinds.ShippingEventsTopics.onShipped;

import io.doudou.app.Application;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;

import shop.kinds.OrderEvents.Cancelled;
import shop.kinds.OrderEvents.Placed;
import shop.kinds.ShippingEvents.Shipped;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Subscriptions that would lose or repeat events are refused. */
class ReceiverMistakesTest {

    private static final String COMPETE = "two receivers of orders in the queue q compete";

    private final List<Object> billed = new CopyOnWriteArrayList<>();
    private final List<Object> mailed = new CopyOnWriteArrayList<>();

    @Test
    void joinedReceiversOfOneEventInOneQueueStopTheStartWhateverTheDefaults() {
        for (var joined :
                List.of(
                        onPlaced(billed::add).and(onPlaced(mailed::add)),
                        onPlaced(billed::add).and(onCancelled(_ -> {})).and(onPlaced(mailed::add)),
                        onShipped(billed::add).and(onShipped(mailed::add)))) {
            assertThatThrownBy(() -> placeTwoOrders("0.3.0", joined.queue("q")))
                    .hasMessageContaining(COMPETE)
                    .hasMessageContaining("give each its own queue");
        }
    }

    @Test
    void withAQueueEachOrWithoutOneBothGetEveryEvent() {
        var bill = onPlaced(billed::add);
        var mail = onPlaced(mailed::add);
        placeTwoOrders("0.4.0", bill.queue("a").and(mail.queue("b")), bill.and(mail));
        assertThat(billed).hasSize(4);
        assertThat(mailed).hasSize(4);
    }

    @Test
    void separateSubscriptionsThatCompeteStopTheStartOfANewProject() {
        var bill = ShippingEventsTopics.of(billed::add).queue("q");
        var mail = ShippingEventsTopics.of(mailed::add).queue("q");
        assertThatThrownBy(() -> placeTwoOrders("0.4.0", bill, mail)).hasMessageContaining(COMPETE);
    }

    @Test
    void inAnOlderProjectTheyShareTheEventsWithAWarning() {
        var bill = ShippingEventsTopics.of(billed::add).queue("q");
        var mail = ShippingEventsTopics.of(mailed::add).queue("q");
        try (var log = new LogLines(Listeners.class)) {
            placeTwoOrders("0.3.0", bill, mail);
            assertThat(log.with(COMPETE)).hasSize(1);
        }
        assertThat(billed.size() + mailed.size()).isEqualTo(2);
    }

    @Test
    void oneReceiverMayJoinAQueueTwice() {
        Receiver bill = billed::add;
        try (var app = application("0.4.0")) {
            app.subscribe("orders", bill, SubscriptionOptions.queue("q"));
            app.subscribe("orders", bill, SubscriptionOptions.queue("q")).start();
            app.broker().publish("orders", Message.of("7"));
        }
        assertThat(billed).hasSize(1);
    }

    @Test
    void aMemberWithoutOnceBesideOneWithItStopsTheStart() {
        var bill = onPlaced(billed::add).queue("q");
        assertThatThrownBy(() -> placeTwoOrders("0.3.0", bill.once(), bill))
                .hasMessageContaining("differ in once()");
    }

    @Test
    void twoTypesThatNoKindTellsApartCannotBeJoined() {
        assertThatThrownBy(() -> onPlaced(billed::add).and(onShipped(mailed::add)))
                .hasMessageContainingAll("Placed", "Shipped", "its own kind or topic");
    }

    @Test
    void anIdForATypeThatNoReceiverTakesIsRefused() {
        assertThatThrownBy(() -> onPlaced(billed::add).once(Cancelled.class, Cancelled::orderId))
                .hasMessageContainingAll("Cancelled, but these receivers take only", "Placed");
        assertThatThrownBy(() -> onShipped(billed::add).once(Placed.class, Placed::orderId))
                .hasMessageContaining("take only");
        var untyped = Listeners.none().on("orders", billed::add);
        assertThatThrownBy(() -> untyped.once(Shipped.class, Shipped::orderId))
                .hasMessageContaining("take only");
    }

    @Test
    void anIdMayBeNamedForASubtypeASupertypeOrTheMessage() {
        assertThatCode(() ->
                        ParcelEventsTopics.of(billed::add)
                                .once(ParcelEvents.Sent.class, ParcelEvents.Sent::id)
                                .once(Record.class, it -> it)
                                .once(Message.class, it -> it.header("ce_id")))
                .doesNotThrowAnyException();
    }

    /** Returns when both are handled. */
    private static void placeTwoOrders(String defaults, Listeners... all) {
        try (var app = application(defaults)) {
            List.of(all).forEach(app::subscribe);
            app.start();
            var events = OrderEventsTopics.publisher(app.broker());
            events.placed(new Placed(1));
            events.placed(new Placed(2));
        }
    }

    private static Application application(String defaults) {
        return Application.onFreePort(Settings.none().with(ProjectDefaults.SETTING, defaults));
    }
}
