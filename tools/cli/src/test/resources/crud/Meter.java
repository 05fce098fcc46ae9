package blog;

import io.doudou.data.ChangedAt;
import io.doudou.data.CreatedBy;
import io.doudou.data.TenantId;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Table
public record Meter(
        @Id @TenantId long org,
        @Id String code,
        String place,
        @CreatedBy String createdBy,
        @ChangedAt @Nullable Instant changedAt) {}
