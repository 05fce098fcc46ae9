package io.doudou.data.schema;

import static io.doudou.data.schema.TestSchema.ID;
import static io.doudou.data.schema.TestSchema.record;
import static io.doudou.data.schema.TestSchema.recordWith;
import static io.doudou.data.schema.TestSchema.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Dialect;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** On every database, a plan changes what the records ask for, and loses nothing. */
abstract class HarmlessPlansContract {

    private final Dialect dialect;

    HarmlessPlansContract(Dialect dialect) {
        this.dialect = dialect;
    }

    @Test
    void aNarrowerTypeNeedsPermissionEvenIfTheTableIsEmpty() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table note (id bigint primary key, body varchar(2000) not null)")) {
            var plan =
                    schema.plan(
                            false, record("note", ID, "`body`, `kind`: `STRING`, `length`: 255"));
            assertThat(plan.changes()).isEmpty();
            assertThat(plan.left()).singleElement().asString().contains("body");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    varchar(20)   | `STRING`, `length`: 3 | 'abcd'  | 'abc'
                    varchar(20)   | `STRING`, `length`: 3 | 'abc  ' | 'äb'
                    varchar(20)   | `INT`                 | '00501' | '501'
                    varchar(20)   | `INT`                 | 'SW1A'  | '-7'
                    bigint        | `INT`                 | 3000000000 | 3
                    decimal(12,4) | `LONG`                | 19.5    | 19
                    """)
    void theDatabaseRefusesAValueThatANewTypeWouldChange(
            String type, String kind, String misfit, String fit) throws SQLException {
        refusesOnly(type, kind, misfit, fit);
    }

    final void refusesOnly(String type, String kind, String misfit, String fit)
            throws SQLException {
        var narrow = record("note", ID, "`v`, `nullable`: true, `kind`: " + kind);
        try (var schema =
                new TestSchema(
                        dialect, "create table note (id bigint primary key, v " + type + ")")) {
            // As a migration: planned without rows, and run where there are some.
            var plan = schema.plan(true, narrow);
            schema.execute("insert into note values (1, " + misfit + "), (2, null)");
            var before = schema.texts("select v from note order by id");
            assertThatThrownBy(() -> schema.execute(plan)).isInstanceOf(SQLException.class);
            if (dialect == Dialect.SQLITE) {
                schema.execute("rollback");
            }
            assertThat(schema.texts("select v from note order by id")).isEqualTo(before);

            schema.execute("update note set v = " + fit + " where id = 1");
            schema.execute(plan);
            schema.assertMatches(narrow);
            assertThat(schema.texts("select count(*) from note where v = " + fit))
                    .containsExactly("1");
        }
    }

    @Test
    void aTextKeepsItsValueAsJsonAndBack() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table doc (id bigint primary key, v varchar(9) not null)",
                        "insert into doc values (1, '[1]')")) {
            schema.apply(true, record("doc", ID, "`v`, `kind`: `JSON`"));
            assertThat(schema.texts("select v from doc")).containsExactly("[1]");
            schema.apply(true, record("doc", ID, "`v`, `kind`: `STRING`, `length`: 9"));
            assertThat(schema.texts("select v from doc")).containsExactly("[1]");
        }
    }

    @Test
    void aComputedColumnKeepsItsFormula() throws SQLException {
        var stored = dialect == Dialect.H2 ? "" : " stored";
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table line (id bigint primary key, qty integer not null, total"
                                + " integer generated always as (qty * 3)"
                                + stored
                                + ")",
                        "insert into line (id, qty) values (1, 2)")) {
            var qty = "`qty`, `kind`: `INT`";
            schema.assertMatches(record("line", ID, qty));
            schema.apply(
                    false,
                    record(
                            "line",
                            ID,
                            qty,
                            "`total`, `kind`: `LONG`, `nullable`: true, `comment`: `the sum`"));
            schema.execute("update line set qty = 10");
            assertThat(schema.texts("select total from line")).containsExactly("30");
        }
    }

    @Test
    void aForeignKeyGetsAnotherTargetOnlyWithPermission() throws SQLException {
        var country =
                recordWith(
                        "country",
                        "`indexes`: [{`unique`: true, `columns`: [`num`]}]",
                        ID,
                        "`num`, `kind`: `LONG`");
        var column = "`land`, `kind`: `LONG`";
        try (var schema = new TestSchema(dialect)) {
            schema.apply(
                    false,
                    recordWith("city", reference("land", "country", "num", ""), ID, column),
                    country);
            var moved = recordWith("city", reference("land", "country", "id", ""), ID, column);
            var plan = schema.plan(false, country, moved);
            assertThat(plan.changes()).isEmpty();
            assertThat(plan.left())
                    .containsExactly(
                            "let city.land refer to country (id) instead of country (num)");
            schema.apply(true, country, moved);
        }
    }

    @Test
    void aChangedForeignKeyKeepsTheOptionsThatItsRecordOmits() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table owner (id bigint primary key)",
                        "create table pet (id bigint primary key, owner bigint not null, constraint"
                            + " owned foreign key (owner) references owner (id) on update cascade)",
                        "insert into owner values (1)",
                        "insert into pet values (1, 1)")) {
            schema.apply(
                    false,
                    recordWith(
                            "pet",
                            reference("owner", "owner", "id", "on delete cascade"),
                            ID,
                            "`owner`, `kind`: `LONG`"));
            schema.execute("update owner set id = 2");
            assertThat(schema.texts("select owner from pet")).containsExactly("2");
            schema.execute("delete from owner");
            assertThat(schema.texts("select owner from pet")).isEmpty();
        }
    }

    @Test
    void aDefaultAndACascadeThatTheRecordLacksGoOnlyWithPermission() throws SQLException {
        var pet =
                recordWith(
                        "pet",
                        reference("owner", "owner", "id", ""),
                        ID,
                        "`owner`, `kind`: `LONG`",
                        "`legs`, `kind`: `LONG`");
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table owner (id bigint primary key)",
                        "create table pet (id bigint primary key, owner bigint not null, legs"
                            + " integer default 4 not null, constraint owned foreign key (owner)"
                            + " references owner (id) on delete cascade)")) {
            var plan = schema.plan(false, pet);
            schema.execute(plan);
            schema.update(pet);

            schema.execute(
                    "insert into owner values (1)", "insert into pet (id, owner) values (1, 1)");
            assertThat(schema.texts("select legs from pet")).containsExactly("4");
            schema.execute("delete from owner");
            assertThat(schema.texts("select legs from pet")).isEmpty();
            assertThat(plan.left())
                    .containsExactly(
                            "change the column legs of pet: no default",
                            "let pet.owner refer to owner, no longer on delete cascade");
            assertThat(schema.tryMigration(pet).warnings()).isEmpty();
            schema.assertMatches(pet);
        }
    }

    @Test
    void aCommentThatTheRecordLacksStays() throws SQLException {
        try (var schema = new TestSchema(dialect)) {
            schema.apply(false, recordWith("pet", "`comment`: `a`", ID + ", `comment`: `b`"));

            assertThat(schema.plan(false, record("pet", ID)).changes()).isEmpty();
        }
    }

    @Test
    void theDropsThatAMigrationNamesAreNoSideEffects() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table pet (id bigint primary key, a integer unique, b integer not"
                            + " null unique, mother bigint, constraint born foreign key (mother)"
                            + " references pet (id), constraint positive check (a > 0))")) {
            var pet =
                    recordWith(
                            "pet",
                            "`indexes`: [{`unique`: true, `columns`: [`b`]}]",
                            ID,
                            "`b`, `kind`: `LONG`");

            assertThat(schema.tryMigration(pet).warnings()).isEmpty();
        }
    }

    @Test
    void theOptionsOfARecordAreApplied() throws SQLException {
        var owner = record("owner", ID);
        var part =
                recordWith(
                        "part",
                        reference("owner", "owner", "id", "on delete cascade on update cascade"),
                        ID,
                        "`owner`, `kind`: `LONG`",
                        "`qty`, `kind`: `INT`, `options`: `check (qty > 0) default 4`",
                        "`twice`, `kind`: `INT`, `nullable`: true, `options`: `generated always as"
                                + " (qty * 2) stored`");
        try (var schema = new TestSchema(dialect)) {
            schema.apply(false, owner, part);
            schema.execute(
                    "insert into owner values (1)",
                    "insert into part (id, owner) values (1, 1)",
                    "update owner set id = 2");
            assertThat(schema.texts("select twice + owner from part")).containsExactly("10");
            // The MySQL of these tests is older than its checks.
            if (dialect != Dialect.MYSQL) {
                assertThatThrownBy(() -> schema.execute("update part set qty = -5"))
                        .isInstanceOf(SQLException.class);
            }
        }
    }

    @Test
    void aProgramStartsOnATableThatWasCreatedWithoutItsOptions() throws SQLException {
        var qty = "`qty`, `kind`: `INT`";
        try (var schema = new TestSchema(dialect)) {
            schema.apply(false, record("part", ID, qty));
            schema.execute("insert into part values (1, -5)");
            schema.update(record("part", ID, qty + ", `options`: `check (qty > 0)`"));
            schema.assertMatches(record("part", ID, qty));
        }
    }

    @Test
    void aProgramDoesNotStartOnATypeThatWouldChangeItsValues() throws SQLException {
        var cents = "`DECIMAL`, `precision`: 38, `scale`: 2";
        var pairs = new ArrayList<>(List.of(List.of("`INT`", "`STRING`, `length`: 255")));
        var text = "`STRING`, `length`: 50";
        pairs.add(List.of(text, "`INT`"));
        pairs.add(List.of(text, cents));
        if (dialect == Dialect.POSTGRES) {
            pairs.add(List.of(text, "`UUID`"));
        }
        // SQLite keeps these values, or the DAO refuses to read them.
        if (dialect != Dialect.SQLITE) {
            pairs.add(List.of(cents, "`DECIMAL`, `precision`: 38, `scale`: 4"));
            pairs.add(List.of(cents, "`LONG`"));
            pairs.add(List.of("`LONG`", "`DOUBLE`"));
            pairs.add(List.of("`LONG`", "`DECIMAL`, `precision`: 10, `scale`: 2"));
            pairs.add(List.of("`LOCAL_DATE`", "`LOCAL_DATE_TIME`"));
            pairs.add(List.of("`LOCAL_DATE_TIME`", "`LOCAL_DATE`"));
        }
        if (dialect == Dialect.H2 || dialect == Dialect.POSTGRES) {
            pairs.add(List.of("`LOCAL_DATE_TIME`", "`INSTANT`"));
        }
        try (var schema = new TestSchema(dialect);
                var database = Database.at(schema.url)) {
            for (var pair : pairs) {
                var table = "t" + pairs.indexOf(pair);
                Tables.update(database, withValue(table, pair.getFirst()));
                var stored = Catalog.of(schema.connection).read(table).orElseThrow();
                assertThatIllegalStateException()
                        .as("%s", pair)
                        .isThrownBy(() -> Tables.update(database, withValue(table, pair.getLast())))
                        .withMessageContainingAll(
                                table + ".v", stored.columns().getLast().type(), "--allow-drop");
            }
        }
    }

    @Test
    void aProgramStartsOnAnotherTypeThatKeepsItsValues() throws SQLException {
        var name = "`STRING`, `length`: 20";
        var pairs =
                List.of(
                        List.of("`STRING`, `length`: 0", name),
                        List.of("`STRING`, `length`: 50", name),
                        List.of(name, "`ENUM`, `constants`: [`A`]"),
                        List.of("`LONG`", "`INT`"),
                        List.of("`BIG_INTEGER`", "`LONG`"),
                        List.of("`DOUBLE`", "`FLOAT`"),
                        List.of("`BYTES`, `length`: 0", "`BYTES`, `length`: 9"),
                        List.of(
                                "`DECIMAL`, `precision`: 12, `scale`: 4",
                                "`DECIMAL`, `precision`: 38, `scale`: 2"));
        try (var schema = new TestSchema(dialect);
                var database = Database.at(schema.url)) {
            for (var pair : pairs) {
                var table = "t" + pairs.indexOf(pair);
                Tables.update(database, withValue(table, pair.getFirst()));
                Tables.update(database, withValue(table, pair.getLast()));
            }
            assertThat(Catalog.of(schema.connection).tables()).hasSameSizeAs(pairs);
        }
    }

    @Test
    void aViewThatPreventsAChangeIsNamed() throws SQLException {
        try (var schema = new TestSchema(dialect);
                var database = Database.at(schema.url)) {
            Tables.update(database, withValue("t", "`INT`"));
            schema.execute("create view seen as select v from t");
            var wider = withValue("t", "`LONG`");
            if (dialect == Dialect.POSTGRES) {
                assertThatThrownBy(() -> Tables.update(database, wider))
                        .hasMessageContaining("view seen");
                schema.execute("drop view seen");
            }
            Tables.update(database, wider);
            schema.assertMatches(wider.getFirst());
        }
    }

    private static List<RecordDescription> withValue(String table, String kind) {
        return List.of(record(table, ID, "`v`, `kind`: " + kind));
    }

    private static final String[] BOOKS = {
        "create table t_book (id bigint primary key, name varchar(50), constraint one_name unique"
                + " (name))",
        "insert into t_book values (1, 'Dune')"
    };

    private static final RecordDescription BOOK =
            recordWith(
                    "book",
                    "`indexes`: [{`unique`: true, `columns`: [`title`]}]",
                    "`num`, `kind`: `LONG`, `key`: true",
                    "`title`, `kind`: `STRING`, `length`: 50, `nullable`: true");

    @Test
    void aTableIsRenamedWithItsKeyAndAUniqueColumn() throws SQLException {
        try (var schema = new TestSchema(dialect, BOOKS)) {
            var renames = Map.of("t_book", "book", "t_book.name", "title", "book.id", "num");
            var plan = schema.planner(true, renames).plan(List.of(BOOK));
            schema.execute(plan);
            assertThat(schema.texts("select title from book")).containsExactly("Dune");
            assertThat(plan.changes()).hasSize(3);
            schema.assertMatches(BOOK);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "book.nmae, title",
        "book.name, titel",
        "bok.name, title",
        "name, title",
        "t_bok, book"
    })
    void aRenameThatMatchesNothingStopsThePlan(String old, String name) throws SQLException {
        try (var schema = new TestSchema(dialect, BOOKS)) {
            var renames = Map.of("t_book", "book", "book.id", "num", old, name);
            var plan = schema.planner(true, renames).plan(List.of(BOOK));
            assertThat(plan.changes()).isEmpty();
            assertThat(plan.obstacles())
                    .singleElement()
                    .asString()
                    .startsWith("--rename " + old + ":" + name + " matches nothing");
        }
    }

    @Test
    void textKeysThatDifferAreDifferentKeys() throws SQLException {
        try (var schema = new TestSchema(dialect)) {
            schema.apply(
                    false, record("entry", "`id`, `kind`: `STRING`, `length`: 9, `key`: true"));
            schema.execute("insert into entry values ('aB3x'), ('Ab3X'), ('äB3x'), ('😀'), ('😁')");
            assertThat(schema.texts("select id from entry where id = 'aB3x'")).hasSize(1);
        }
    }

    @Test
    void anOldTableWithATextKeyMatchesAndCanBeReferredTo() throws SQLException {
        var code = "`code`, `kind`: `STRING`, `length`: 9";
        var land = record("land", code + ", `key`: true");
        try (var schema =
                new TestSchema(
                        dialect, "create table land (code varchar(9) not null primary key)")) {
            schema.assertMatches(land);
            schema.apply(
                    false,
                    land,
                    recordWith("city", reference("code", "land", "code", ""), ID, code));
        }
    }

    @Test
    void keysThatARecordCannotDescribeStay() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table item (a integer not null, b integer not null, primary key (a,"
                                + " b))",
                        "create table tag (b integer not null, a integer not null, primary key (a,"
                                + " b), foreign key (a, b) references item (a, b))")) {
            var a = "`a`, `kind`: `INT`, `key`: true";
            var b = "`b`, `kind`: `INT`, `key`: true";
            schema.assertMatches(record("item", a, b), record("tag", b, a));
        }
    }

    @Test
    void oneOddTableDoesNotStopTheOthers() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table odd (id bigint primary key)",
                        "create table keyless (id bigint not null)")) {
            var odd = record("odd", ID, "`n`, `kind`: `INT`, `options`: `default 1 2`");
            var keyless = record("keyless", ID, "`n`, `kind`: `INT`");
            assertThatIllegalStateException()
                    .isThrownBy(() -> schema.update(odd, keyless, record("fine", ID)))
                    .withMessageContainingAll("odd cannot be compared", "primary key of keyless");
            schema.assertMatches(record("fine", ID));
            assertThat(Catalog.of(schema.connection).read("keyless").orElseThrow().columns())
                    .hasSize(1);
        }
    }

    @Test
    void aNewGeneratedKeyContinuesAfterTheRowsAndKeepsTheirKeys() throws SQLException {
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table tag (id bigint primary key, n integer not null)",
                        "insert into tag values (0, 0), (1, 1), (7, 2)")) {
            schema.apply(false, record("tag", ID + ", `generated`: true", "`n`, `kind`: `INT`"));
            schema.execute("insert into tag (n) values (3)");
            assertThat(schema.texts("select id from tag order by n"))
                    .containsExactly("0", "1", "7", "8");
        }
    }

    @Test
    void aChangeThatTheRowsRefuseCanBeRepeated() throws SQLException {
        var note = record("note", ID, "`body`, `kind`: `STRING`, `length`: 9");
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table note (id bigint primary key, body varchar(9))",
                        "insert into note values (1, null)")) {
            assertThatThrownBy(() -> schema.applySteps(note)).isInstanceOf(SQLException.class);
            assertThat(Catalog.of(schema.connection).tables()).containsExactly("note");
            schema.execute("update note set body = ''");
            schema.applySteps(note);
            schema.assertMatches(note);
        }
    }

    @Test
    void programsThatStartTogetherAllGetTheirTables() throws Exception {
        var index = "`indexes`: [{`unique`: false, `columns`: [`n`]}]";
        var items =
                IntStream.range(0, 8)
                        .mapToObj(n -> recordWith("item" + n, index, ID, "`n`, `kind`: `INT`"))
                        .toArray(RecordDescription[]::new);
        var together = new CyclicBarrier(4);
        try (var schema = new TestSchema(dialect)) {
            Callable<Boolean> start =
                    () -> {
                        try (var database = Database.at(schema.url)) {
                            database.jdbc(Connection::getAutoCommit);
                            together.await(1, TimeUnit.MINUTES);
                            Tables.update(database, List.of(items));
                            return true;
                        }
                    };
            assertThat(Bounded.all(Thread.ofPlatform().daemon(), Collections.nCopies(4, start)))
                    .containsOnly(true);
            schema.assertMatches(items);
        }
    }
}
