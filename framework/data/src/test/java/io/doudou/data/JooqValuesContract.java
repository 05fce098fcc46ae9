package io.doudou.data;

import static io.doudou.data.BlankTable.BLANK;
import static io.doudou.data.Conditions.allRows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.currentInstant;
import static org.jooq.impl.DSL.currentLocalDateTime;
import static org.jooq.impl.DSL.currentOffsetDateTime;
import static org.jooq.impl.DSL.localDateAdd;

import org.jooq.DatePart;
import org.jooq.Field;
import org.jooq.Query;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;

/** The values that jOOQ writes and computes are those that a DAO reads. */
abstract class JooqValuesContract {

    @AutoClose private Database database;

    @Parameter private Dialect dialect;

    private BlankDao blanks;

    @BeforeEach
    void insertNulls() {
        database = Databases.open(dialect, Blank.class);
        blanks = BlankDao.of(database);
        database.jooq().insertInto(BLANK).set(BLANK.ID, 1).execute();
    }

    @Test
    void everyTypeMayBeNull() {
        var jooq = database.jooq();
        for (var column : List.of(BLANK.fields()).subList(1, BLANK.fields().length)) {
            jooq.update(BLANK).setNull(column).where(allRows()).execute();
            update(column, null).execute();
            jooq.batch(update(column, null)).execute();
            assertThat(jooq.select(column).from(BLANK).fetchSingle().get(0)).isNull();
        }
        assertThat(jooq.selectFrom(BLANK).fetchInto(Blank.class)).containsExactly(row());
    }

    @Test
    void aBatchStoresJsonAsJson() {
        var list = List.of("a\"\\'?{0}é");
        database.jooq().batch(update(BLANK.LIST, list)).execute();
        assertThat(row().list()).isEqualTo(list);
    }

    @Test
    void halfOfASurrogatePairIsRefusedInJson() {
        var whole = List.of("\ufffd😀");
        update(BLANK.LIST, whole).execute();
        assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> update(BLANK.LIST, List.of("a\ud83d")).execute())
                .withStackTraceContaining("half of a surrogate pair");
        assertThat(row().list()).isEqualTo(whole);
    }

    @Test
    void aWholeDecimalIsDividedAsADecimal() {
        update(BLANK.MONEY, new BigDecimal("7.00")).execute();
        update(BLANK.MEDIUM, 7).execute();
        assertThat(blanks.count(BLANK.MONEY.div(2).gt(new BigDecimal("3.2")))).isOne();
        compute(BLANK.MONEY, BLANK.MONEY.div(2).div(BLANK.MEDIUM));
        assertThat(row().money()).isEqualTo("0.50");
    }

    @Test
    void theCurrentTimeIsComparedAndStoredAsATime() {
        // jOOQ casts the current instant to a type that these do not have.
        if (!dialect.isMySql()) {
            var before = Instant.now().minusSeconds(2);
            update(BLANK.INSTANT, before).execute();
            assertThat(blanks.count(BLANK.INSTANT.lt(currentInstant()))).isOne();
            compute(BLANK.INSTANT, currentInstant());
            compute(BLANK.OFFSET, currentOffsetDateTime());
            assertThat(row().instant()).isAfter(before);
            assertThat(row().offset()).matches(time -> time.toInstant().isAfter(before));
        }
        compute(BLANK.DATE_TIME, currentLocalDateTime());
        var now = database.jooq().select(BLANK.DATE_TIME).from(BLANK).fetchSingle().value1();
        update(BLANK.DATE_TIME, now.minusSeconds(2)).execute();
        assertThat(blanks.count(BLANK.DATE_TIME.lt(currentLocalDateTime()))).isOne();
    }

    @Test
    void daysAreAddedToDatesAndTimes() {
        var time = LocalDateTime.of(2020, 1, 31, 10, 0);
        var instant = Instant.parse("2020-01-31T10:00:00.250Z");
        update(BLANK.DATE, time.toLocalDate()).execute();
        update(BLANK.DATE_TIME, time).execute();
        update(BLANK.INSTANT, instant).execute();
        compute(BLANK.DATE, localDateAdd(BLANK.DATE.plus(2).minus(1), 1, DatePart.MONTH));
        compute(BLANK.DATE_TIME, BLANK.DATE_TIME.plus(1));
        compute(BLANK.INSTANT, BLANK.INSTANT.minus(1));
        assertThat(row().date()).isEqualTo(LocalDate.of(2020, 3, 1));
        assertThat(blanks.count(BLANK.DATE_TIME.eq(time.plusDays(1)))).isOne();
        assertThat(blanks.count(BLANK.INSTANT.eq(instant.minus(Duration.ofDays(1))))).isOne();
    }

    private <T> Query update(Field<T> column, @Nullable T value) {
        return database.jooq().update(BLANK).set(column, value).where(allRows());
    }

    private <T> void compute(Field<T> column, Field<T> expression) {
        database.jooq().update(BLANK).set(column, expression).where(allRows()).execute();
    }

    private Blank row() {
        return blanks.get(1).orElseThrow();
    }
}
