package market;

import io.doudou.data.CreatedAt;
import io.doudou.data.CreatedBy;
import io.doudou.data.TenantId;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import market.Orders.Status;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** One change of an order, and who caused it. */
// region: entry
@Table
public record AuditEntry(
        @Id @GeneratedValue long id,
        @TenantId @Nullable String merchant,
        long orderId,
        Status status,
        @CreatedBy @Nullable String actor,
        @CreatedAt @Nullable Instant time) {}
// endregion
