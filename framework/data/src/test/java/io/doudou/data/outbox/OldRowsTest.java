package io.doudou.data.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Events that an earlier release has left in the outbox. */
class OldRowsTest {

    /** As 05b1fff7 wrote it outside a request, with the metadata tenant, shopId and token. */
    private static final String OLD =
            """
            {"Header":{"ShopId":"7","Tenant":"west","Token":"s3"},"Body":"eA=="}\
            """;

    @Test
    void aWaitingEventKeepsItsMetadataAndANewOneGainsNone() throws InterruptedException {
        try (var rig = new OutboxRig("jdbc:h2:mem:old-rows")) {
            var got = new LinkedBlockingQueue<Map<String, String>>();
            rig.broker.subscribe(
                    "orders",
                    _ -> got.add(CallScope.current().metadata()),
                    SubscriptionOptions.queue("billing"));
            rig.database
                    .jooq()
                    .execute(
                            """
                            insert into doudou_outbox (topic, event_key, message, published_at, due_at,
                                attempts, failure) values ('orders', '', ?, 0, 0, 0, '')\
                            """,
                            (Object) OLD.getBytes(UTF_8));
            assertThat(got.poll(30, TimeUnit.SECONDS))
                    .isEqualTo(Map.of("tenant", "west", "shopid", "7"));
            rig.outbox.publish("orders", Message.of("y").with("Color", "red"));
            assertThat(got.poll(30, TimeUnit.SECONDS)).isEqualTo(Map.of());
        }
    }
}
