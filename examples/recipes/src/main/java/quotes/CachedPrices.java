package quotes;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

import io.doudou.call.Tenant;
import io.doudou.figure.Metric;
import io.doudou.health.Resource;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

// region: cache
/** Remembers each price until it changes or is too old. */
final class CachedPrices implements PriceService, PriceEvents, Resource {

    /** Each tenant may have prices of its own. */
    private record Key(Optional<Tenant> tenant, String product) {}

    private final PriceService prices;
    private final Cache<Key, Long> cents;

    CachedPrices(PriceService prices, Duration age, Ticker clock) {
        this.prices = prices;
        cents =
                Caffeine.newBuilder()
                        .maximumSize(10_000)
                        .expireAfterWrite(age)
                        .ticker(clock::nanos)
                        .recordStats()
                        .build();
    }

    @Override
    public long getCents(String product) {
        return cents.get(new Key(Tenant.find(), product), _ -> prices.getCents(product));
    }

    @Override
    public void changed(Changed event) {
        cents.asMap().keySet().removeIf(key -> key.product().equals(event.product()));
    }

    @Override
    public List<Metric> metrics() {
        var stats = cents.stats();
        return List.of(
                Metric.counter("prices_hits_total", "Cached prices.", stats.hitCount()),
                Metric.counter("prices_misses_total", "Loaded prices.", stats.missCount()));
    }

    @Override
    public void close() {
        cents.invalidateAll();
    }
}
// endregion
