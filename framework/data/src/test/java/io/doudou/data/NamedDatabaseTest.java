package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.schema.Tables;
import io.doudou.figure.Figure;
import io.doudou.health.Check;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;

/** A program may use several databases. */
class NamedDatabaseTest {

    private static final String AUDIT = Databases.create(Dialect.H2);

    private static final Settings SETTINGS =
            Settings.none()
                    .with(DatabaseOptions.URL, Databases.create(Dialect.H2))
                    .with(DatabaseOptions.url("audit"), AUDIT);

    @Test
    void eachHasTablesOfItsOwn() {
        try (var main = Database.of(SETTINGS);
                var audit = Database.of(SETTINGS, "audit");
                var same = Database.at(AUDIT)) {
            audit.jooq().execute("create table entry (id int)");
            assertThat(same.jooq().fetchCount(same.jooq().selectFrom("entry"))).isZero();
            assertThat(main.jooq().meta().getTables("entry")).isEmpty();
        }
    }

    @Test
    void healthChecksAndMetricsNameTheirDatabase() {
        try (var main = Database.of(SETTINGS);
                var audit = Database.of(SETTINGS, "audit")) {
            assertThat(main.checks()).extracting(Check::name).containsExactly("database");
            assertThat(audit.checks()).extracting(Check::name).containsExactly("database audit");
            assertThat(audit.figures())
                    .allSatisfy(figure ->
                            assertThat(figure.labels())
                                    .contains(
                                            figure.name().startsWith("hikaricp_")
                                                    ? Map.entry("pool", "doudou-audit")
                                                    : Map.entry("database", "audit")));
            assertThat(main.figures())
                    .extracting(Figure::labels)
                    .allSatisfy(labels -> assertThat(labels).doesNotContainKey("database"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:", "jdbc:h2:mem:;DATABASE_TO_LOWER=TRUE"})
    void allConnectionsFindTheSameDatabaseInMemoryThoughItHasNoName(String url) {
        try (var database = Database.at(url);
                var another = Database.at(url)) {
            Tables.update(database, Loan.class);
            var loans = LoanDao.of(database);
            loans.insert(new Loan(1, 7, 14));
            // The stream keeps the first connection.
            try (var all = loans.stream(noCondition())) {
                assertThat(all.next()).isNotNull();
                assertThat(loans.count(noCondition())).isOne();
            }
            assertThat(another.jooq().meta().getTables("loan")).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:sqlserver://h;password=secret",
                "jdbc:oracle:thin:scott/secret@h",
                "postgres://ada:secret@h/shop"
            })
    void theErrorForAnUnsupportedAddressHasNoPassword(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Dialect.ofUrl(url))
                .withMessageContaining(url.substring(0, url.indexOf(':', 5) + 1))
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:mysql://ada:secret/@secret@shop",
                "jdbc:mysql://shop?password=a@secret",
                "jdbc:mysql://(host=shop,password=secret)/db"
            })
    void anAddressIsPrintedWithoutItsPassword(String url) {
        assertThat(new DatabaseAddress(url, "", "").toString())
                .contains("shop")
                .doesNotContain("secret");
    }

    @Test
    void anUnknownNameSaysWhichSettingIsMissing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Database.of(SETTINGS, "order-history"))
                .withMessageStartingWith("GDD_DB_ORDER_HISTORY_URL is empty");
    }
}
