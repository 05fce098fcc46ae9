package io.doudou.console;

import io.doudou.service.Topic;

/** The events of the orders. */
interface OrderEvents {

    @Topic("orders.placed")
    void placed(Placed event);

    record Placed(long book) {}
}
