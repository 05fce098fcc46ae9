package market;

import io.doudou.data.ChangedAt;
import io.doudou.data.ChangedBy;
import io.doudou.data.CreatedBy;
import io.doudou.data.TenantId;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import market.Orders.Order;
import market.Orders.Status;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

// region: row
@Table(name = "orders")
public record OrderRow(
        @Id @GeneratedValue long id,
        @TenantId @Nullable String merchant,
        String product,
        Status status,
        @CreatedBy @Nullable String createdBy,
        @ChangedBy @Nullable String changedBy,
        @ChangedAt @Nullable Instant changedAt) {
    // endregion

    static OrderRow of(String product) {
        return new OrderRow(0, null, product, Status.PLACED, null, null, null);
    }

    OrderRow with(Status next) {
        return new OrderRow(id, merchant, product, next, createdBy, changedBy, changedAt);
    }

    Order toOrder() {
        return new Order(id, product, status);
    }
}
