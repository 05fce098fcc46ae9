package shop.shipping.service;

import io.doudou.service.Topic;

public interface PackingTasks {

    @Topic("shipping.pack")
    void pack(Task task);

    record Task(long orderId) {}
}
