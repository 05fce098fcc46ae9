package billing;

import io.doudou.fault.Fault;

/** Keeps invoices in a table. */
record StoredInvoices(InvoiceDao invoices) implements InvoiceService {

    @Override
    public Invoice addInvoice(NewInvoice invoice) {
        return invoices.insert(
                new Invoice(null, invoice.total(), invoice.currency(), invoice.term(), null, null));
    }

    @Override
    public Invoice getInvoice(InvoiceId id) {
        // region: fault
        return invoices.get(id)
                .orElseThrow(() ->
                        new Fault(404, "invoice.unknown", "There is no such invoice.")
                                .with("id", id.value().toString()));
        // endregion
    }
}
