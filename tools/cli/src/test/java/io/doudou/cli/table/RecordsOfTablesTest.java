package io.doudou.cli.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.project.Failure;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Plan;
import io.doudou.data.schema.Planner;
import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A record that was generated from a table describes exactly that table, with columns of all types:
 * the planner finds no difference.
 */
@Tag("thorough")
class RecordsOfTablesTest {

    @Test
    @Tag("system")
    void mySql() throws SQLException {
        try (var server = DatabaseServer.mySql()) {
            check(server.newDatabase(), MYSQL, OWNER);
        }
    }

    @Test
    @Tag("system")
    void mariaDb() throws SQLException {
        try (var server = DatabaseServer.mariaDb()) {
            check(
                    server.newDatabase(),
                    MYSQL,
                    OWNER,
                    "create table more (u uuid primary key, i inet6)");
        }
    }

    @Test
    @Tag("system")
    void postgres() throws SQLException {
        try (var server = DatabaseServer.postgres()) {
            assertThat(check(server.newDatabase(), POSTGRES))
                    .first(STRING)
                    .contains("LocalDateTime m,", "Instant n,");
        }
    }

    @Test
    void h2() throws SQLException {
        check("jdbc:h2:mem:reverse;DATABASE_TO_LOWER=TRUE", H2);
    }

    @Test
    void namesInCapitalsAreThoseOfJava() throws SQLException {
        var table =
                "create table wide_item (unit_price int primary key, sent timestamp with time"
                        + " zone)";
        assertThat(check("jdbc:h2:mem:capitals", table))
                .first(STRING)
                .contains("name = \"WIDE_ITEM\"", "int unitPrice,", "Instant sent)");
        assertThat(RecordText.name("WIDE_ITEM", "")).isEqualTo("WideItem");
    }

    @Test
    void aDefaultTimeIsWritableUnlessTheDatabaseRenewsIt() throws SQLException {
        var table =
                "create table article (id int primary key, published timestamp default now(),"
                        + " changed timestamp default now() on update now())";
        var text = check("jdbc:h2:mem:defaults", table).getFirst();
        assertThat(text.lines().filter(line -> line.contains("able = false")))
                .singleElement(STRING)
                .contains("insertable = false, updatable = false", "changed");
    }

    @Test
    void aForeignKeyNamesItsColumnUnlessThatIsTheKey() throws SQLException {
        var records =
                check(
                        "jdbc:h2:mem:references;DATABASE_TO_LOWER=TRUE",
                        "create table country (id int primary key, num int not null unique)",
                        "create table city (id int primary key references country,"
                                + " country_num int references country (num))");
        assertThat(records.getFirst())
                .containsOnlyOnce("referencedColumnName")
                .contains("referencedColumnName = \"num\"");
    }

    @Test
    void theValuesOfAColumnDecideBetweenItsPossibleTypes() throws SQLException {
        var records =
                check(
                        "jdbc:sqlite::memory:",
                        "create table entry (id integer primary key, lat real, seen datetime,"
                                + " made datetime, open boolean, level tinyint(1))",
                        "insert into entry values (1, 48.2, datetime('now'),"
                                + " '2030-01-01T10:00:00.000000Z', 1, 3)");
        assertThat(records.getFirst())
                .contains(
                        "Double lat", "String seen", "Instant made", "Boolean open", "Long level");
    }

    @Test
    void anInstantIsNoTypeForTimesWithOffsets() throws SQLException {
        var records =
                check(
                        "jdbc:h2:mem:offsets",
                        "create table visit (id int primary key, seen timestamp with time zone)",
                        "insert into visit values (1, '2026-01-01 10:00:00+02')");
        assertThat(records.getFirst()).contains("String seen");
    }

    @Test
    void aTableThatNoRecordCanDescribeDoesNotStopTheOthers() throws SQLException {
        var wide = IntStream.range(0, 127).mapToObj(i -> ", c" + i + " bigint not null");
        try (var connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                var statement = connection.createStatement()) {
            statement.execute("create table \"a.b\" (id int primary key)");
            statement.execute(
                    "create table big (id int primary key" + wide.collect(joining()) + ")");
            statement.execute("create table plain (id int primary key)");
            var found = ReversedTables.read(connection, _ -> true);
            assertThat(found.tables()).hasSize(1);
            assertThat(found.refusals())
                    .satisfiesExactly(
                            refusal -> assertThat(refusal).contains("a.b has a dot"),
                            refusal -> assertThat(refusal).contains("big has more columns"));
        }
    }

    @Test
    void aMissingDriverIsNamedWithTheCommandThatAddsIt() {
        var address = new DatabaseAddress("jdbc:postgresql://127.0.0.1/shop", "", "");
        var tables = new ProjectTables(List.of(), address, List.of());
        assertThatExceptionOfType(Failure.class)
                .isThrownBy(() -> tables.withConnection(_ -> true))
                .withMessageContaining("doudou add postgresql");
    }

    private static final String OWNER =
            "create table owner (id bigint unsigned auto_increment primary key)";

    private static final String MYSQL =
            """
            create table `select` (
                id int unsigned not null auto_increment,
                a bit(1), b bit(8) default b'101', c tinyint(1) not null default 1, d tinyint, e tinyint unsigned,
                f smallint, g smallint unsigned, h mediumint, i mediumint unsigned, j int default -7,
                k bigint, l bigint unsigned, m decimal(6,2) default 1.50, n decimal(65,30), o float,
                p double, q date default '2026-01-31', r datetime default current_timestamp, s datetime(6),
                t timestamp not null default current_timestamp on update current_timestamp,
                u timestamp(3) null, v time, w time(6), x year, y char(3), z varchar(100) not null default 'it''s',
                aa binary(16), ab varbinary(20), ac tinyblob, ad blob, ae mediumblob, af longblob,
                ag tinytext, ah text, ai mediumtext, aj longtext, ak enum('a','b''c') default 'a',
                al set('x','y'), am json, an geometry, ao point, ap varchar(10) character set latin1,
                `from` int comment 'where it "came" from; 50 %', `Mixed` int, `class` int, 1st int,
                primary key (id), unique key (z), key by_date (q desc, j), key part (ah(10)),
                fulltext key words (aj)) comment = 'It''s a table'
            """;

    private static final String POSTGRES =
            """
            create table "select" (
                id serial primary key, a smallint, b bigint default -7, c numeric, d numeric(6,2) default 1.50,
                e real, f double precision, g money, h varchar(100) not null default 'it''s', i varchar, j char(3),
                k text, l bytea, m timestamp default now(), n timestamptz(3), o date default '2026-01-31', p time,
                q timetz, r interval, s boolean default true, t point, u inet, v cidr, w macaddr, x bit(3),
                y varbit, z uuid default gen_random_uuid(), aa xml, ab json, ac jsonb default '{}', ad int[],
                ae int4range, af tsvector, "from" int, "Mixed" int, "class" int,
                check (a > 0), unique (h), unique (b, o))
            """;

    @Test
    @Tag("system")
    void theTenantsOfPostgresComeBackWithTheirKeys() throws SQLException {
        var guard =
                "create policy doudou_tenant_only on %1$s as restrictive using (org = 'a'); alter"
                        + " table %1$s enable row level security, force row level security";
        try (var server = DatabaseServer.postgres()) {
            var records =
                    check(
                            server.newDatabase(),
                            "create table meter (org text, code text, primary key (org, code))",
                            "create table reading (id int primary key, org text not null, meter"
                                    + " text, unique (org, id), foreign key (org, meter) references"
                                    + " meter)",
                            guard.formatted("meter"),
                            guard.formatted("reading"));

            assertThat(records.getFirst()).contains("@Id @TenantId");
            assertThat(records.getLast())
                    .contains("@Id @Global int id", "@TenantId", "Meter.class");
        }
    }

    private static final String H2 =
            """
            create table "select" (
                id int generated by default as identity primary key, a boolean default true, b tinyint, c smallint,
                d bigint default -7, e numeric(6,2) default 1.50, f decfloat(10), g real, h double precision,
                i char(3), j varchar(100) default 'it''s' not null, k varchar, l clob, m binary(16), n varbinary(20),
                o blob, p date default date '2026-01-31', q time, r time(6) with time zone, s timestamp,
                t timestamp(6) with time zone default current_timestamp, u interval day to second, v uuid, w json,
                x enum('a', 'b'), y int array, z geometry, "from" int, check (d < 0), unique (j))
            """;

    /** The records of all tables. */
    private static List<String> check(String url, String... tables) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            for (var table : tables) {
                try (var statement = connection.createStatement()) {
                    statement.execute(table);
                }
            }
            var found = ReversedTables.read(connection, _ -> true);
            assertThat(found.refusals()).isEmpty();
            var records = new CompiledRecords(found);
            var planner = new Planner(Catalog.of(connection), new Planner.Terms(false, Map.of()));
            assertThat(planner.plan(records.descriptions()))
                    .isEqualTo(new Plan(List.of(), List.of(), List.of()));
            return found.tables().stream()
                    .map(table -> records.text(table.description().name()))
                    .toList();
        }
    }
}
