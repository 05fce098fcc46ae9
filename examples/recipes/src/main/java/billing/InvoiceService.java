package billing;

import io.doudou.service.Get;
import io.doudou.service.Post;
import io.doudou.service.Service;

import java.time.Period;
import java.util.Currency;

/** Invoices with types of their own. */
@Service("invoices")
public interface InvoiceService {

    // region: routes
    record NewInvoice(Money total, Currency currency, Period term) {}

    @Post("/invoices")
    Invoice addInvoice(NewInvoice invoice);

    @Get("/invoices/{id}")
    Invoice getInvoice(InvoiceId id);
    // endregion
}
