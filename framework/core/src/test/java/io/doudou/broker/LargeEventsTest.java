package io.doudou.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Malformed;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Random;

/** Only an event that can never fit into the memory becomes a dead letter. */
class LargeEventsTest {

    private final DecodingBudget budget = new DecodingBudget(1 << 20, Duration.ZERO);
    private final RetryPolicy once =
            new RetryPolicy(
                    Terms.DEFAULTS.attempts(1).outage(Duration.ZERO),
                    Ticker.system(),
                    new Random(1));

    @Test
    void anEventThatCanNeverFitIsGivenUp() {
        var failure = deliver(50_000, _ -> {});
        assertThat(failure).isInstanceOf(Malformed.class).hasMessageContaining("too many values");
        assertThat(once.retries(1, failure, Ticker.system().nanos(), false)).isFalse();
    }

    @Test
    void anEventIsRetriedWhileAnotherReceiverHoldsTheMemory() {
        var failures = new ArrayList<Throwable>();
        assertThat(deliver(8_000, _ -> failures.add(deliver(8_000, _ -> {})))).isNull();
        assertThat(failures).singleElement().isInstanceOf(MemoryShortage.class);
        assertThat(once.retries(1000, failures.getFirst(), Ticker.system().nanos(), false))
                .isTrue();
        assertThat(deliver(8_000, _ -> {})).isNull();
    }

    private Throwable deliver(int objects, Listeners.Typed<Object> typed) {
        var any = JsonCodec.<Object>of(JsonReader::any, JsonWriter::any);
        var receiver = Listeners.none().json("rows", any, typed).list().getFirst().receiver();
        var delivery = new Delivery("rows", Message.of("[" + "{},".repeat(objects) + "{}]"), 1);
        return catchThrowable(() ->
                Decoding.within(
                        budget,
                        () -> {
                            receiver.receive(delivery);
                            return delivery;
                        }));
    }
}
