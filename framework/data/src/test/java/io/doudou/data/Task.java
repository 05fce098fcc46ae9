package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** A row whose columns are hard to sort: they have nulls, equal values and an enum. */
@Shared
@Table
public record Task(
        @Id int list,
        @Id int number,
        @Nullable String title,
        State state,
        @Nullable Instant due,
        BigDecimal cost,
        boolean done,
        @Nullable UUID owner) {

    /** Not in alphabetical order. */
    public enum State {
        OPEN,
        BLOCKED,
        CLOSED
    }

    static Task number(int i) {
        return new Task(
                i % 2,
                i / 2,
                i % 3 == 0 ? null : List.of("", "a.b", "A.B", "~ \u00e4").get(i % 4),
                State.values()[i % 3],
                i % 4 == 0 ? null : Instant.ofEpochSecond(1_800_000_000, i % 3 * 1000),
                BigDecimal.valueOf(i % 2 * 995 + 10, 2),
                i % 5 == 0,
                i % 5 == 1 ? null : new UUID((long) (i % 4) << 62, 1));
    }
}
