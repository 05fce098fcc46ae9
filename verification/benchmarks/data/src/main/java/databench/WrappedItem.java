package databench;

import io.doudou.data.Shared;
import io.doudou.service.ValueType;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;

/** The rows of {@link Item}, with a value type as their key. */
@Shared
@Table(name = "item")
public record WrappedItem(
        @Id @GeneratedValue ItemId id,
        @Column(length = 100) String title,
        String author,
        @Nullable LocalDate published,
        @Column(precision = 12, scale = 2) BigDecimal price,
        int stock,
        Instant changed) {

    /** The key. */
    @ValueType
    public record ItemId(long value) {}
}
