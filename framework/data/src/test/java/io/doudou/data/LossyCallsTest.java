package io.doudou.data;

import static io.doudou.data.EarlierDao.earlier;
import static io.doudou.data.EssayTable.ESSAY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.math.BigDecimal;

/** A DAO warns when a call or a table may lose a value. */
@Isolated("counts the lines of a logger that all tests share")
@SuppressWarnings("deprecation") // The methods that skip absent values.
class LossyCallsTest {

    @AutoClose private final LogLines log = new LogLines(Dao.class);

    @Test
    void anUpsertOfTheFirstVersionOverALaterOneWarnsOnce() {
        try (var database = Databases.open(Dialect.H2, Label.class)) {
            var read = earlier(database, LabelDao.of(database)).upsert(new Label("a", "100", 0));
            earlier(database, LabelDao.of(database)).upsert(new Label("a", "150", 0));
            assertThat(log.records()).isEmpty();
            earlier(database, LabelDao.of(database)).upsert(read);
            earlier(database, LabelDao.of(database)).upsert(read);
            assertThat(log.with("upsert of label overwrites")).hasSize(1);
        }
    }

    @Test
    void aSkippedZeroWarnsIfTheRowHasAnotherValue() {
        try (var database = Databases.open(Dialect.H2, Loan.class)) {
            var loans = earlier(database, LoanDao.of(database));
            loans.updatePresent(loans.insert(new Loan(1, 1, 0)));
            loans.updatePresent(new Loan(1, 1, 14));
            assertThat(log.records()).isEmpty();
            assertThat(loans.updatePresent(new Loan(1, 1, 0))).contains(new Loan(1, 1, 14));
            assertThat(log.with("loan.days unchanged")).hasSize(1);
        }
    }

    @Test
    void aStreamInsideATransactionWarns() {
        try (var database = Databases.open(Dialect.H2, Loan.class)) {
            var loans = earlier(database, LoanDao.of(database));
            loans.stream(noCondition()).close();
            assertThat(log.records()).isEmpty();
            database.transaction(() -> loans.stream(noCondition()).close());
            assertThat(log.with("stream of loan")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "foreign_keys=true&, 0", "foreign_keys=false&, 0"})
    void sqliteWarnsOfForeignKeysUnlessTheUrlChooses(String choice, int warnings) {
        try (var database =
                Database.at(
                        Databases.create(Dialect.SQLITE).replace("foreign_keys=true&", choice))) {
            Tables.update(database, Book.class, Review.class, Score.class);
            database.transaction(() -> BookDao.of(database).delete(1L));
            ReviewDao.of(database).count(noCondition());
            ScoreDao.of(database).insert(new Score(0, 1));
            assertThat(log.with("foreign_keys=true")).hasSize(warnings);
            assertThat(log.with("score")).isEmpty();
        }
    }

    @Test
    void sqliteWarnsOfATableThatReusesKeys() {
        try (var database = Databases.open(Dialect.SQLITE)) {
            database.jooq().execute("create table score (id integer primary key, points int)");
            ScoreDao.of(database).insert(new Score(0, 1));
            assertThat(log.with("reuses the keys of deleted rows of score")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "null, 2030-01-01T10:00:00.000000Z, 0",
        "null, 2030-01-01 10:00:00, 1",
        "current_timestamp, 2030-01-01T10:00:00.000000Z, 1"
    })
    void sqliteWarnsOfTimesThatConditionsMiss(String fallback, String stored, int warnings) {
        try (var database = Databases.open(Dialect.SQLITE)) {
            database.jooq()
                    .execute(
                            "create table moment (id int primary key, date text, local text,"
                                    + " instant text default "
                                    + fallback
                                    + ")");
            database.jooq().execute("insert into moment (id, instant) values (1, ?)", stored);
            MomentDao.of(database).count(noCondition());
            assertThat(log.with("moment.instant")).hasSize(warnings).hasSameSizeAs(log.records());
        }
    }

    @ParameterizedTest
    @CsvSource({"12.50, 5", "0.30, 0.1", "-7.25, 2", "7.00, 0.3", "1234567.89, 0.05"})
    void theRemainderOfADecimalKeepsItsFractionOnSqlite(BigDecimal price, BigDecimal divisor) {
        try (var database = Databases.open(Dialect.SQLITE)) {
            assertThat(database.jooq().fetchValue(DSL.val(price).mod(divisor)))
                    .isEqualByComparingTo(price.remainder(divisor));
            assertThat(database.jooq().fetchValue(DSL.val(7.5).mod(2))).isEqualTo(1.5);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void anUpsertThatMatchesAcrossCaseWarns(Dialect dialect) {
        try (var database = Databases.open(dialect, Label.class)) {
            database.jooq()
                    .execute(
                            "alter table label convert to character set utf8mb4 collate"
                                    + " utf8mb4_general_ci");
            LabelDao.of(database).upsert(new Label("a", "lower", 0));
            assertThat(log.records()).isEmpty();
            LabelDao.of(database).upsert(new Label("A", "upper", 0));
            assertThat(log.with("whose code differs in case")).hasSize(1);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void sortingByATextThatIsTooLongWarns(Dialect dialect) {
        try (var database = Databases.open(dialect, Essay.class)) {
            var essays = EssayDao.of(database);
            essays.insert(new Essay(1, "a".repeat(300), "a".repeat(9000)));
            essays.select(noCondition(), ESSAY.SUMMARY);
            assertThat(log.records()).isEmpty();
            essays.page(noCondition(), Page.of(1, 5), ESSAY.BODY.desc());
            assertThat(log.with("sort essay.body")).hasSize(1);
        }
    }
}
