package databench;

import io.doudou.data.Shared;

import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Table;

import java.math.BigDecimal;

/** As {@link Listing}, for a program that writes the condition by hand. */
@Shared
@Table(indexes = @Index(columnList = "merchant, id", unique = true))
public record PlainListing(
        @Id long id, String merchant, String title, BigDecimal price, int stock) {}
