package billing;

import io.doudou.service.JsonName;
import io.doudou.service.JsonRecord;

// region: record
@JsonRecord
public record Payment(InvoiceId invoice, @JsonName("amount") Money paid) {}
// endregion
