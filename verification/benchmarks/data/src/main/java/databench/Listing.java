package databench;

import io.doudou.data.Global;
import io.doudou.data.TenantId;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigDecimal;

/** A row that belongs to a tenant. */
@Table
public record Listing(
        @Id @Global long id,
        @TenantId String merchant,
        String title,
        BigDecimal price,
        int stock) {}
