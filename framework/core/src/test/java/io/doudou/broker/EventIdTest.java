package io.doudou.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.call.Tenant;

import org.junit.jupiter.api.Test;

import java.util.Optional;

/** Tests when a message gets an id, and what others make of its header. */
class EventIdTest {

    private final Message sent = Message.of("7").sentIn(CallScope.NONE);

    @Test
    void eachPublicationGetsAnIdThatItKeepsWhenItIsPassedOn() {
        assertThat(sent.id()).isPresent().isNotEqualTo(Message.of("7").sentIn(CallScope.NONE).id());
        assertThat(sent.sentIn(CallScope.NONE.with("tenant", "7")).id()).isEqualTo(sent.id());
    }

    @Test
    void theIdDoesNotCountForAnotherBodyToWhichAProgramHasCopiedTheHeaders() {
        assertThat(Message.of(sent.header(), new byte[] {'8'}).id()).isEmpty();
    }

    @Test
    void theIdIsNoMetadataAndMakesNoOtherHeaderMetadata() {
        assertThat(sent.with("color", "red").scope().metadata()).isEmpty();
    }

    @Test
    void earlierReleasesAreToldWhichHeadersAreMetadata() {
        var colored = Message.of("7").with("color", "red").with("X-User-Id", "ada");
        assertThat(colored.sentIn(CallScope.NONE).header("Micro-Metadata")).contains("x-user-id");
    }

    @Test
    void anEventThatItsReceiverPublishesForAnotherTenantIsOfThatTenant() {
        var received =
                Tenant.of("teahouse").call(() -> Message.of("7").sentIn(CallScope.current()));
        var bakery = Tenant.of("bakery").call(CallScope::current);

        var again =
                Delivery.CURRENT.call(
                        new Delivery("paid", received, 1), () -> received.sentIn(bakery));

        assertThat(again.scope().call(Tenant::current).id()).isEqualTo("bakery");
        assertThat(received.sentIn(bakery).scope().call(Tenant::current).id())
                .as("only passed on")
                .isEqualTo("teahouse");
    }

    @Test
    void aStoredEventAndADeadLetterGetNoIdLater() {
        var stored = StoredMessages.fromStore(Message.of("7")).without("traceparent");
        var letter = DeadLetter.of(new Delivery("paid", Message.of("7"), 1), Optional.empty(), "");
        assertThat(stored.sentIn(CallScope.NONE).sentIn(CallScope.NONE).id()).isEmpty();
        assertThat(letter.sentIn(CallScope.NONE).id()).isEmpty();
    }

    @Test
    void aMessageAtTheLimitOfItsHeadersIsStillPublished() {
        var full = Message.of("7").with("a", "b".repeat(Message.HEADER_CHARS_MAX - 1));
        assertThat(full.sentIn(CallScope.NONE).header()).isEqualTo(full.header());
    }
}
