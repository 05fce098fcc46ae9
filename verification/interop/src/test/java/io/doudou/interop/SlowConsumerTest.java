package io.doudou.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Backbone;
import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.http.Call;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.stream.Source;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Tests back-pressure: when the consumer is slow, messages wait at the producer, and no buffer on
 * their way grows with their number.
 */
@Tag("system")
@Isolated
@SuppressWarnings("deprecation") // Backbone
class SlowConsumerTest {

    /** The consumer pauses this often, which makes it slower than its producer. */
    private static final int PAUSE_EVERY = 1_000;

    private static final long PAUSE_NANOS = 2_000_000;

    private static final JsonCodec<Long> NUMBER =
            JsonCodec.of(JsonReader::longValue, (out, value) -> out.value((long) value));

    @RegisterExtension private final TestPrograms programs = TestPrograms.atAddresses();
    private final AtomicLong taken = new AtomicLong();
    private Footprint early;

    int messages() {
        return 100_000;
    }

    /** Fewer, because each message is a separate POST. */
    int posts() {
        return 5_000;
    }

    /** Consumes one message slowly; after a tenth of them, records the footprint. */
    private void take(long number, long all) {
        assertThat(number).isEqualTo(taken.getAndIncrement());
        if (number % PAUSE_EVERY == 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        if (number == all / 10) {
            early = Footprint.now();
        }
    }

    private void assertNoGrowth(long all) {
        assertThat(taken.get()).isEqualTo(all);
        Footprint.now().assertNotMoreThan(early);
    }

    @Test
    void anInMemoryBrokerBuffersNoMoreThanItsLimit() throws Exception {
        try (var backbone = Backbone.inMemory()) {
            publish(backbone.broker(), messages());
        }
    }

    @Test
    void anHttpBrokerBuffersNoMoreThanItsLimit() throws Exception {

        var node = programs.application(Map.of("GDD_BROKER", "http")).start();
        publish(node.broker(), posts());
    }

    private void publish(Broker broker, int count) throws Exception {
        var all = new CountDownLatch(count);
        broker.subscribe(
                "orders",
                delivery -> {
                    take(Long.parseLong(delivery.message().text()), count);
                    all.countDown();
                },
                SubscriptionOptions.defaults());
        for (int i = 0; i < count; i++) {
            broker.publish("orders", Message.of("" + i));
        }
        all.await();
        assertNoGrowth(count);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "mucp"})
    void aStreamOverHttpKeepsNoMoreThanItsBuffers(String protocol) {

        var address = protocol + "://" + programs.serving(numbers());
        var client = programs.application(Map.of("NUMBERS", address)).client("numbers");
        var call = Call.of("All", "GET", "/all").procedure("Numbers.All", Passing.NAMED);
        try (var numbers = client.items(call, NUMBER)) {
            numbers.forEach(number -> take(number, messages()));
        }
        assertNoGrowth(messages());
    }

    private Routes numbers() {
        return Routes.of("numbers", SlowConsumerTest.class)
                .route(
                        Route.of("All", "GET", "/all", this::all)
                                .producing(MediaType.ITEMS)
                                .procedure("Numbers.All", Passing.NAMED));
    }

    private Response all(Request request) {
        Source<Long> all =
                Source.from(sink -> {
                    for (long i = 0; i < messages(); i++) {
                        sink.put(i);
                    }
                });
        return Response.items(request, NUMBER, all);
    }
}
