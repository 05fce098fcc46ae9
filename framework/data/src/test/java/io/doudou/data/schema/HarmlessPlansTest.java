package io.doudou.data.schema;

import static io.doudou.data.schema.TestSchema.ID;
import static io.doudou.data.schema.TestSchema.record;
import static io.doudou.data.schema.TestSchema.recordWith;
import static io.doudou.data.schema.TestSchema.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Dialect;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.sql.SQLException;

/** The contract on each database, and what only that database can get wrong. */
@Tag("thorough")
class HarmlessPlansTest {

    private static final String CENTS = "`DECIMAL`, `precision`: 38, `scale`: 2";

    @Nested
    class H2 extends HarmlessPlansContract {

        H2() {
            super(Dialect.H2);
        }

        @Test
        void aDecimalIsNotRounded() throws SQLException {
            refusesOnly("decimal(12,4)", CENTS, "19.9949", "19.99");
        }

        @Test
        void aTableInAnotherSchemaIsFound() throws SQLException {
            try (var schema = new TestSchema(Dialect.H2, "create schema audit")) {
                schema.apply(
                        false,
                        recordWith(
                                "audit.entry",
                                "`indexes`: [{`unique`: false, `columns`: [`n`]}]",
                                ID,
                                "`n`, `kind`: `INT`"));
                schema.apply(true, record("audit.entry", ID));
            }
        }
    }

    @Nested
    class Sqlite extends HarmlessPlansContract {

        Sqlite() {
            super(Dialect.SQLITE);
        }

        @Test
        void aRebuiltTableDoesNotReuseTheKeysOfDeletedRows() throws SQLException {
            try (var schema =
                    new TestSchema(
                            Dialect.SQLITE,
                            "create table hit (id integer primary key autoincrement, n integer not"
                                    + " null)",
                            "insert into hit values (1, 1), (9, 1)",
                            "delete from hit where id = 9")) {
                schema.apply(
                        true, record("hit", ID + ", `generated`: true", "`n`, `kind`: `LONG`"));
                schema.execute("insert into hit (n) values (2)");
                assertThat(schema.texts("select id from hit")).containsExactly("1", "10");
            }
        }

        @Test
        void aKeyWithOrWithoutAutoincrementStaysAsItIs() throws SQLException {
            var id = ID + ", `generated`: true";
            var old = record("old", id, "`n`, `kind`: `INT`");
            try (var schema =
                    new TestSchema(
                            Dialect.SQLITE,
                            "create table old (id integer primary key, n integer not null)")) {
                schema.assertMatches(old);
                schema.apply(false, record("fresh", id, "`n`, `kind`: `INT`"));
                var nullable = "`n`, `kind`: `INT`, `nullable`: true";
                schema.apply(false, record("old", id, nullable), record("fresh", id, nullable));
                var counted = "select name from sqlite_master where sql like '%autoincrement%'";
                assertThat(schema.texts(counted)).containsExactly("fresh");
                schema.apply(true, record("fresh", ID, nullable));
                assertThat(schema.texts(counted)).isEmpty();
            }
        }

        @Test
        void aNewForeignKeyIsCheckedAgainstTheRows() throws SQLException {
            var pet =
                    recordWith(
                            "pet",
                            reference("owner", "owner", "id", ""),
                            ID,
                            "`owner`, `kind`: `LONG`");
            try (var schema =
                    new TestSchema(
                            Dialect.SQLITE,
                            "create table owner (id bigint primary key)",
                            "create table pet (id bigint primary key, owner bigint not null)",
                            "insert into pet values (1, 5)")) {
                assertThatThrownBy(() -> schema.applySteps(pet))
                        .hasMessageContaining("value_refers_to_no_row");
                schema.execute("insert into owner values (5)");
                schema.applySteps(pet);
                schema.assertMatches(pet);
            }
        }
    }

    @Nested
    @Tag("system")
    class MariaDb extends HarmlessPlansContract {

        MariaDb() {
            super(Dialect.MARIADB);
        }

        @Test
        void decimalsAndTimesAreNotRounded() throws SQLException {
            refusesOnly("decimal(12,4)", CENTS, "19.9949", "19.99");
            refusesOnly("datetime", "`LOCAL_DATE`", "'2026-01-31 12:00:00'", "'2026-01-31'");
        }

        @Test
        void aCommentChangesNothingElse() throws SQLException {
            try (var schema =
                    new TestSchema(
                            Dialect.MARIADB,
                            "create table line (id bigint primary key, qty int not null check (qty"
                                + " > 0), doc json, hidden int invisible, code varchar(9) character"
                                + " set latin1 collate latin1_bin)")) {
                var before = schema.texts("show create table line");
                var commented = ", `comment`: `c`";
                var optional = ", `nullable`: true" + commented;
                schema.apply(
                        false,
                        record(
                                "line",
                                ID,
                                "`qty`, `kind`: `INT`" + commented,
                                "`doc`, `kind`: `JSON`" + optional,
                                "`hidden`, `kind`: `INT`" + optional,
                                "`code`, `kind`: `STRING`, `length`: 9" + optional));
                assertThat(
                                schema.texts("show create table line")
                                        .getFirst()
                                        .replace(" COMMENT 'c'", ""))
                        .isEqualTo(before.getFirst());
            }
        }

        @Test
        void binaryAndCollatedKeysAreDescribed() throws SQLException {
            try (var schema =
                    new TestSchema(
                            Dialect.MARIADB,
                            "create table thing (id binary(16) primary key)",
                            "create table token (id varchar(40) collate utf8mb4_bin primary"
                                    + " key)")) {
                var catalog = Catalog.of(schema.connection);
                for (var table : catalog.tables()) {
                    schema.assertMatches(
                            new Describer(catalog).describe(catalog.read(table).orElseThrow()));
                }
            }
        }
    }

    @Nested
    @Tag("system")
    class MySql extends HarmlessPlansContract {

        MySql() {
            super(Dialect.MYSQL);
        }

        @Test
        void aDecimalIsNotRounded() throws SQLException {
            refusesOnly("decimal(12,4)", CENTS, "19.9949", "19.99");
        }
    }

    @Nested
    @Tag("system")
    class Postgres extends HarmlessPlansContract {

        Postgres() {
            super(Dialect.POSTGRES);
        }

        @Test
        void decimalsAndTimesAreNotRounded() throws SQLException {
            refusesOnly("decimal(12,4)", CENTS, "19.9949", "19.99");
            refusesOnly("timestamp", "`LOCAL_DATE`", "'2026-01-31 12:00:00'", "'2026-01-31'");
        }

        @Test
        void aLongerTextKeepsItsCollation() throws SQLException {
            try (var schema =
                    new TestSchema(
                            Dialect.POSTGRES,
                            "create collation any_case (provider = icu, locale = 'und-u-ks-level2',"
                                    + " deterministic = false)",
                            "create table member (id bigint primary key, email varchar(50) collate"
                                    + " any_case not null unique)",
                            "insert into member values (1, 'Ann@example.org')")) {
                schema.apply(
                        false,
                        recordWith(
                                "member",
                                "`indexes`: [{`unique`: true, `columns`: [`email`]}]",
                                ID,
                                "`email`, `kind`: `STRING`, `length`: 100"));
                assertThatThrownBy(() ->
                                schema.execute("insert into member values (2, 'ann@example.org')"))
                        .hasMessageContaining("duplicate key");
            }
        }

        @Test
        void aDeclaredCollationAndDeferralAreApplied() throws SQLException {
            try (var schema = new TestSchema(Dialect.POSTGRES)) {
                schema.apply(
                        false,
                        recordWith(
                                "part",
                                reference("parent", "part", "id", "deferrable initially deferred"),
                                ID,
                                "`parent`, `kind`: `LONG`",
                                "`code`, `kind`: `STRING`, `options`: `collate \\`POSIX\\``"));
                assertThat(
                                schema.texts(
                                        "select condeferred from pg_constraint where contype ="
                                                + " 'f'"))
                        .containsExactly("t");
                assertThat(
                                schema.texts(
                                        "select collation_name from information_schema.columns"
                                                + " where table_name = 'part' and column_name ="
                                                + " 'code'"))
                        .containsExactly("POSIX");
            }
        }

        @Test
        void theSequenceOfASerialKeyGrowsWithIt() throws SQLException {
            try (var schema =
                    new TestSchema(
                            Dialect.POSTGRES,
                            "create table hit (id serial primary key)",
                            "select setval('hit_id_seq', 2147483647)")) {
                schema.apply(false, record("hit", ID + ", `generated`: true"));
                assertThat(schema.texts("insert into hit default values returning id"))
                        .containsExactly("2147483648");
                schema.assertMatches(record("hit", ID));
            }
        }

        @Test
        void indexesOfOtherKindsStayEvenIfARecordHasTheirNames() throws SQLException {
            try (var schema =
                    new TestSchema(
                            Dialect.POSTGRES,
                            "create table doc (id bigint primary key, n integer not null, exclude"
                                    + " (n with =))",
                            "create unique index live on doc (n) where n > 0",
                            "create index hashed on doc using hash (n)",
                            "create index covering on doc (n) include (id)")) {
                schema.assertMatches(
                        recordWith(
                                "doc",
                                "`indexes`: [{`name`: `live`, `unique`: true, `columns`: [`n`]}]",
                                ID,
                                "`n`, `kind`: `INT`"));
            }
        }
    }
}
