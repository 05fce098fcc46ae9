package shop.openings;

import io.doudou.service.Topic;

/** Published at the start, when the other services may not have subscribed yet. */
public interface Openings {

    @Topic("shop.opened")
    void opened(Opening opening);

    record Opening(String service) {}
}
