package micro.pubsub;

import io.doudou.app.Application;

// region: program
/** Prints an invoice for each order. */
public final class Billing implements OrderEvents {
    @Override
    public void placed(OrderPlaced event) {
        IO.println("order " + event.orderId() + " costs " + event.cents() + " cents");
    }

    static void main(String... args) {
        try (var app = Application.from(args)) {
            app.subscribe(OrderEventsTopics.of(new Billing()).queue("billing")).start();

            OrderEvents events = OrderEventsTopics.publisher(app.broker());
            events.placed(new OrderPlaced(7, 1250));
        } // Closing waits for the receiver. A service calls run() instead, and keeps receiving.
    }
}
// endregion
