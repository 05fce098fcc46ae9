package market;

import io.doudou.data.Global;
import io.doudou.data.TenantId;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** The money that was taken for an order, or given back. */
@Table
public record Payment(
        @Id @Global long orderId, @TenantId @Nullable String merchant, boolean isRefunded) {}
