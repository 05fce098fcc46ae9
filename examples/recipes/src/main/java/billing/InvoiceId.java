package billing;

import io.doudou.service.ValueType;

import java.util.UUID;

// region: type
@ValueType
public record InvoiceId(UUID value) {}
// endregion
