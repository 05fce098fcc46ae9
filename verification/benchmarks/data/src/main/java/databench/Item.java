package databench;

import io.doudou.data.Shared;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;

/** The stored row: seven columns of common types. */
@Shared
@Table(name = "item")
public record Item(
        @Id @GeneratedValue long id,
        @Column(length = 100) String title,
        String author,
        @Nullable LocalDate published,
        @Column(precision = 12, scale = 2) BigDecimal price,
        int stock,
        Instant changed) {

    static Item number(int i) {
        return new Item(
                0,
                "Title " + i,
                "Author " + i % 100,
                i % 3 == 0 ? null : LocalDate.of(2000 + i % 26, 1 + i % 12, 1 + i % 28),
                BigDecimal.valueOf(i, 2),
                i,
                Instant.ofEpochSecond(1_700_000_000L + i));
    }

    Item withId(long generated) {
        return new Item(generated, title, author, published, price, stock, changed);
    }
}
