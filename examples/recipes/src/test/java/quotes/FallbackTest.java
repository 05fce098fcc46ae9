package quotes;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.app.Application;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.http.ClientOptions;
import io.doudou.http.ServiceClient;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

class FallbackTest {

    @Test
    void theCallerGetsTheFallbackOfAHangingService() {
        try (var hanging =
                        Application.onFreePort(Settings.none())
                                .serve(PriceServiceRoutes.of(FallbackTest::hang))
                                .start();
                var app = callerOf(hanging)) {
            // region: client
            var client = app.client("pricesvc").withTimeout(Duration.ofMillis(500)).failFast();
            var remote = PriceServiceClient.of(client);
            // endregion
            var prices = new PricesWithFallback(remote, _ -> 99);
            app.serve(QuoteServiceRoutes.of(prices::getCents)).start();

            var quotes =
                    QuoteServiceClient.of(
                            name -> app.client(name).withTimeout(Duration.ofMinutes(1)));
            assertThat(quotes.getQuote("tea")).isEqualTo(99);

            eventually(() ->
                    catchThrowable(() -> remote.getCents("tea")).toString().contains("fails fast"));
            assertThat(QuoteServiceClient.of(app).getQuote("tea")).isEqualTo(99);
        }
    }

    @Test
    void oneCallHasItsOwnTimeoutAlsoWithinTheProcess() {
        try (var app =
                Application.onFreePort(Settings.none())
                        .serve(PriceServiceRoutes.of(FallbackTest::hang))
                        .start()) {
            assertThatThrownBy(() -> hurriedPrice(app.client("pricesvc")))
                    .hasMessageContaining("no response within 100ms");
        }
    }

    private static long hurriedPrice(ServiceClient client) {
        return PriceServiceClient.of(client.withTimeout(Duration.ofMillis(100))).getCents("tea");
    }

    @Test
    void aRefusalIsNotHidden() {
        var unknown = new Fault(404, "product.unknown", "There is no such product.");
        PriceService refusing =
                _ -> {
                    throw unknown;
                };

        assertThatThrownBy(() -> new PricesWithFallback(refusing, _ -> 99).getCents("tea"))
                .isEqualTo(unknown);
    }

    private static Application callerOf(Application prices) {
        return Application.onFreePort(
                Settings.none()
                        .with(Option.text("PRICESVC", ""), prices.address())
                        .with(ClientOptions.BREAKER_FAILURES, 1)
                        .with(ClientOptions.BREAKER_PAUSE, Duration.ofHours(1)));
    }

    private static long hang(String product) {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException deadline) {
            Thread.currentThread().interrupt();
        }
        throw new Cancelled("no price of " + product);
    }
}
