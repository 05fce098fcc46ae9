package billing;

import io.doudou.data.ChangedAt;
import io.doudou.data.CreatedAt;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.Period;
import java.util.Currency;

// region: table
@Table
public record Invoice(
        @Id @GeneratedValue @Nullable InvoiceId id,
        Money total,
        Currency currency,
        Period term,
        @CreatedAt @Nullable Instant createdAt,
        @ChangedAt @Nullable Instant changedAt) {}
// endregion
