package quotes;

import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;

// region: fallback
/** Takes the list price while the price service hangs, fails or is down. */
record PricesWithFallback(PriceService remote, PriceService list) implements PriceService {
    @Override
    public long getCents(String product) {
        try {
            return remote.getCents(product);
        } catch (Unreachable | Unknown noResponse) {
            return list.getCents(product);
        } catch (Fault fault) {
            if (fault.status() < 500) {
                throw fault;
            }
            return list.getCents(product);
        }
    }
}
// endregion
