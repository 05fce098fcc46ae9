package quotes;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.call.Tenant;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;
import io.doudou.testkit.Fake;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

class QuotesTest {

    private final Fake<PriceService> prices = Fake.of(PriceService.class);
    private final ManualTicker clock = new ManualTicker();

    @BeforeEach
    void priceTea() {
        teaCosts(100);
    }

    @Test
    void eachTenantHasItsOwnEntries() {
        try (var cached =
                new CachedPrices(
                        _ -> Long.parseLong(Tenant.current().id()),
                        Duration.ofHours(1),
                        Ticker.system())) {
            assertThat(Tenant.of("7").call(() -> cached.getCents("tea"))).isEqualTo(7);
            assertThat(Tenant.of("8").call(() -> cached.getCents("tea"))).isEqualTo(8);
        }
    }

    @Test
    void theTaxIsASetting() {
        // region: setting
        try (var app = start(Settings.none().with(QuoteOptions.TAX, 7))) {
            assertThat(quotes(app).getQuote("tea")).isEqualTo(107);
        }
        // endregion
    }

    @Test
    void aLiveOptionChangesWhileTheServiceRuns() {
        try (var system = TestSystem.of(LiveQuotes::open)) {
            var quotes = QuoteServiceClient.of(system);
            assertThat(quotes.getQuote("tea")).isEqualTo(90);

            // region: live
            system.set(LiveQuotes.DISCOUNT, false);
            assertThat(quotes.getQuote("tea")).isEqualTo(100);
            // endregion
        }
    }

    @Test
    void aWrongValueIsRefusedWithItsOriginAndRule(@TempDir Path folder) {
        var settings = Settings.load(new String[] {"--quote-tax", "120"}, Map.of(), folder);

        assertThatThrownBy(() -> settings.get(QuoteOptions.TAX))
                .hasMessageContainingAll("QUOTE_TAX", "120", "the command line", "0 to 100");
    }

    @Test
    void aPriceIsLoadedAgainOnlyWhenItIsTooOld() {
        try (var app = start(Settings.none())) {
            assertThat(quotes(app).getQuote("tea")).isEqualTo(120);
            teaCosts(200);
            clock.advance(Duration.ofMinutes(4));
            assertThat(quotes(app).getQuote("tea")).isEqualTo(120);

            clock.advance(Duration.ofMinutes(2));

            assertThat(quotes(app).getQuote("tea")).isEqualTo(240);
            assertThat(prices.calls()).hasSize(2);
        }
    }

    @Test
    void anEventRemovesAPrice() {
        try (var app = start(Settings.none())) {
            assertThat(quotes(app).getQuote("tea")).isEqualTo(120);
            teaCosts(200);

            PriceEventsTopics.publisher(app.broker()).changed(new PriceEvents.Changed("tea"));

            eventually(() -> quotes(app).getQuote("tea") == 240);
        }
    }

    @Test
    void aFaultReachesTheCallerAndIsNotCached() {
        var unknown = new Fault(404, "product.unknown", "There is no such product.");
        prices.when(it -> it.getCents("tea")).fail(unknown);
        try (var app = start(Settings.none())) {
            assertThatThrownBy(() -> quotes(app).getQuote("tea")).isEqualTo(unknown);

            teaCosts(100);

            assertThat(quotes(app).getQuote("tea")).isEqualTo(120);
        }
    }

    @Test
    void hitsAndMissesAreMetrics(@TempDir Path folder) throws Exception {
        var settings = Settings.load(new String[] {"--manage-enable"}, Map.of(), folder);
        try (var app = start(settings);
                var http = HttpClient.newHttpClient()) {
            for (int i = 0; i < 3; i++) {
                quotes(app).getQuote("tea");
            }
            var page = HttpRequest.newBuilder(URI.create(app.address() + "/go-doudou/prometheus"));

            assertThat(http.send(page.build(), BodyHandlers.ofString()).body())
                    .contains("\nprices_hits_total 2", "\nprices_misses_total 1");
        }
    }

    private void teaCosts(long cents) {
        prices.when(it -> it.getCents("tea")).answer(cents);
    }

    private Application start(Settings settings) {
        return Quotes.open(Application.onFreePort(settings), clock)
                .serve(PriceServiceRoutes.of(prices.service()))
                .start();
    }

    private static QuoteService quotes(Application app) {
        return QuoteServiceClient.of(app);
    }
}
