package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Courier;
import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.broker.StoredMessages;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Random;

/** Messages of releases that did not list their metadata. */
@SuppressWarnings("deprecation") // Courier needs no store.
class OldMetadataTest {

    /** As 05b1fff7 wrote it outside a request, with the metadata tenant, shopId and token. */
    private static final Message OLD =
            MessageJson.read(
                    """
                    {"Header":{"ShopId":"7","Tenant":"west","Token":"s3"},"Body":"eA=="}\
                    """
                            .getBytes(UTF_8));

    @Test
    void aStoredMessageHasAllItsMetadataButNoCredential() {
        for (var stored : new Message[] {OLD, OLD.with("X-Request-ID", "r-1")}) {
            assertThat(StoredMessages.fromStore(stored).scope().metadata())
                    .isEqualTo(Map.of("tenant", "west", "shopid", "7"));
        }
    }

    @Test
    void aNewMessageLeavesTheStoreAsItCame() {
        var sent = Message.of("x").with("Color", "red").with("X-User-Id", "ann");
        var stored = StoredMessages.toStore(sent);
        assertThat(StoredMessages.fromStore(stored).header()).isEqualTo(sent.header());
        // A node that does not know the mark reads the same metadata.
        assertThat(stored.scope().metadata()).isEqualTo(Map.of("x-user-id", "ann"));
    }

    @Test
    void foreignHeadersThatAnEarlierReleasePassedOnAreNoMetadata() {
        var stored = Message.of("x").with("__TypeId__", "shop.Order").with("b3", "1");
        assertThat(StoredMessages.fromStore(stored).scope().metadata()).isEmpty();
    }

    @Test
    void aMessageWhoseHeadersAreAtTheLimitIsStillStored() {
        var full = Message.of("x").with("A", "a".repeat(Message.HEADER_CHARS_MAX - 1));
        assertThat(StoredMessages.fromStore(StoredMessages.toStore(full)).header())
                .isEqualTo(full.header());
    }

    @Test
    void aSubscriptionNamesTheHeadersThatItLeavesOutOnce() {
        var office = new Courier.Office((_, _) -> {}, Ticker.system(), new Random(1));
        try (var log = new LogLines(Courier.class);
                var dispatcher = new Courier(office, "orders", _ -> {}, Terms.alone())) {
            dispatcher.deliver(Message.of("x").with("Color", "red").sentIn(CallScope.NONE));
            dispatcher.deliver(OLD);
            dispatcher.deliver(OLD);
            assertThat(log.with("are not metadata"))
                    .singleElement()
                    .asString()
                    .contains("[ShopId, Tenant]", "orders")
                    .doesNotContain("west");
        }
    }
}
