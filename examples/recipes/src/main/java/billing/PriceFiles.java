package billing;

import io.doudou.service.Content;
import io.doudou.service.Download;
import io.doudou.service.Get;
import io.doudou.service.JsonRecord;
import io.doudou.service.Put;
import io.doudou.service.Service;

import jakarta.validation.constraints.NotBlank;

/** Prices as CSV files. */
@Service("prices")
public interface PriceFiles {

    // region: routes
    @JsonRecord
    record Price(@NotBlank String name, Money amount) {}

    @Get("/prices.csv")
    Download exportPrices();

    @Put("/prices.csv")
    void importPrices(@Content("text/csv") String file);
    // endregion
}
