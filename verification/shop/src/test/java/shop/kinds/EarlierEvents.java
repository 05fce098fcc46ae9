package shop.kinds;

import io.doudou.service.Key;
import io.doudou.service.Topic;

/** The same events before they shared a topic. */
public interface EarlierEvents {

    @Topic("orders")
    @Key("orderId")
    void placed(OrderEvents.Placed event);

    @Topic("orders.cancelled")
    void cancelled(OrderEvents.Cancelled event);
}
