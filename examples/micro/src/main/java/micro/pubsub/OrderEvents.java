package micro.pubsub;

import io.doudou.service.Topic;

// region: events
/** Call a method to publish an event; implement it to receive one. */
public interface OrderEvents {
    @Topic("orders")
    void placed(OrderPlaced event);

    record OrderPlaced(long orderId, long cents) {}
}
// endregion
