package io.doudou.data.schema;

import static io.doudou.data.schema.TestSchema.ID;
import static io.doudou.data.schema.TestSchema.record;
import static io.doudou.data.schema.TestSchema.recordWith;
import static io.doudou.data.schema.TestSchema.reference;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Dialect;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** What a person is told about a plan, and the steps that spare a table in use. */
class ProposalTest {

    private static final String ACCOUNTS =
            "create table acc (id bigint primary key, n integer not null)";

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void aMigrationWarnsOfARewriteAndTakesEveryTableToHaveRows(Dialect dialect)
            throws SQLException {
        var wider = record("acc", ID, "`n`, `kind`: `LONG`");
        var more = record("acc", ID, "`n`, `kind`: `INT`", "`m`, `kind`: `INT`");
        try (var schema = new TestSchema(dialect, ACCOUNTS)) {
            var planner = schema.planner(false, Map.of());
            assertThat(planner.propose(List.of(wider)).steps())
                    .extracting(Step::warning)
                    .containsExactly("");
            assertThat(planner.proposeMigration(List.of(wider)).steps().getFirst().warning())
                    .startsWith("this rewrites acc, and blocks");
            assertThat(planner.propose(List.of(more)).obstacles()).isEmpty();
            assertThat(planner.proposeMigration(List.of(more)).obstacles())
                    .singleElement()
                    .asString()
                    .contains("may have rows");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void rowsWithARemovedConstantAreReported(Dialect dialect) throws SQLException {
        var entry =
                record(
                        "entry",
                        ID,
                        "`color`, `kind`: `ENUM`, `constants`: [`RED`], `type`: `varchar(9)`");
        try (var schema = new TestSchema(dialect)) {
            schema.apply(false, entry);
            schema.execute("insert into entry values (1, 'RED'), (2, 'BLUE')");
            assertThat(propose(schema, entry).warnings())
                    .singleElement()
                    .asString()
                    .startsWith("rows of entry have BLUE in color");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void aColumnThatBecomesATableOfChildrenIsReportedOnce(Dialect dialect) throws SQLException {
        var hero = record("hero", ID);
        var owner = reference("hero_id", "hero", "id", "");
        var powers = recordWith("hero_powers", owner, ID, "`hero_id`, `kind`: `LONG`");
        var fans = recordWith("hero_fans", owner, ID, "`hero_id`, `kind`: `LONG`");
        var records = List.of(hero, powers, fans);
        try (var schema =
                new TestSchema(
                        dialect, "create table hero (id bigint primary key, powers varchar(99))")) {
            for (boolean allowDrop : List.of(false, true)) {
                assertThat(schema.planner(allowDrop, Map.of()).proposeMigration(records).warnings())
                        .singleElement()
                        .asString()
                        .contains("hero_powers is empty", "replaces hero.powers");
            }

            var otherName = schema.planner(true, Map.of()).proposeMigration(List.of(hero, fans));
            assertThat(otherName.warnings()).singleElement().asString().contains("hero_fans");
            assertThat(otherName.steps().toString()).doesNotContain("drop");

            schema.applySteps(hero, powers, fans);
            var later = schema.planner(true, Map.of()).proposeMigration(records);
            assertThat(later.warnings()).isEmpty();
            assertThat(later.steps().toString()).contains("drop the column powers");
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void serversGetTheSameWarnings(Dialect dialect) throws SQLException {
        aColumnThatBecomesATableOfChildrenIsReportedOnce(dialect);
        aMigrationWarnsOfARewriteAndTakesEveryTableToHaveRows(dialect);
        rowsWithARemovedConstantAreReported(dialect);
    }

    @Test
    void whatStaysAndWhatIsNotAppliedIsSaid() throws SQLException {
        try (var schema =
                new TestSchema(
                        Dialect.SQLITE,
                        "create table t (id bigint primary key, a text collate nocase not null"
                                + " check (a <> ''), b as (id))",
                        "create index lowered on t (lower(a))")) {
            var proposal =
                    propose(
                            schema,
                            record("t", ID, "`a`, `kind`: `STRING`, `options`: `on update 'x'`"));
            assertThat(proposal.steps()).isEmpty();
            assertThat(proposal.kept())
                    .containsExactly(
                            "t.a: collate nocase",
                            "the check (a <> '') of t",
                            "the index lowered of t, of a kind that a record cannot declare",
                            "the computed column t.b");
            assertThat(proposal.warnings())
                    .containsExactly(
                            "the option \"on update 'x'\" of t.a is not applied on sqlite");
        }
    }

    @Test
    void aRebuildThatFailsLeavesNothingBehind() throws SQLException {
        try (var schema =
                new TestSchema(
                        Dialect.SQLITE,
                        "create table acc (id bigint primary key, n integer)",
                        "create table child (acc bigint references acc)",
                        "insert into acc values (1, null)")) {
            assertThatThrownBy(() -> apply(schema, record("acc", ID, "`n`, `kind`: `INT`")))
                    .hasMessageContaining("NOT NULL");
            assertThat(Catalog.of(schema.connection).tables()).containsExactly("acc", "child");
            assertThat(schema.texts("pragma foreign_keys")).containsExactly("1");
        }
    }

    @Test
    @Tag("system")
    void postgresAddsIndexesAndConstraintsWithoutBlockingWrites() throws SQLException {
        var acc =
                recordWith(
                        "acc",
                        reference("n", "acc", "id", "")
                                + ", `indexes`: [{`unique`: true, `columns`: [`n`]}], `checks`:"
                                + " [{`condition`: `n > 0`}]",
                        ID,
                        "`n`, `kind`: `LONG`");
        try (var schema =
                new TestSchema(
                        Dialect.POSTGRES,
                        "create table acc (id bigint primary key, n bigint)",
                        "insert into acc values (1, null), (2, 1)")) {
            assertThat(propose(schema, acc).steps())
                    .hasSize(4)
                    .allMatch(step -> step.online() && step.warning().isEmpty())
                    .allMatch(step ->
                            step.change()
                                    .sql()
                                    .getFirst()
                                    .matches(".*( concurrently .*| not valid)"));

            assertThatThrownBy(() -> apply(schema, acc)).hasMessageContaining("violated");
            assertThat(schema.texts("select conname from pg_constraint where not convalidated"))
                    .isEmpty();
            schema.execute("update acc set n = 1");
            assertThatThrownBy(() -> apply(schema, acc)).hasMessageContaining("duplicated");
            schema.execute("update acc set n = id");
            apply(schema, acc);

            schema.assertMatches(acc);
            assertThat(schema.texts("select 1 from pg_index where not indisvalid")).isEmpty();
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "POSTGRES"})
    void anIndexThatGoesWithAColumnIsNamed(Dialect dialect) throws SQLException {
        var member = record("member", ID, "`email`, `kind`: `STRING`, `length`: 50");
        try (var schema =
                new TestSchema(
                        dialect,
                        "create table member (id bigint primary key, email varchar(50) not null,"
                                + " gone varchar(9))",
                        "create unique index one on member "
                                + (dialect == Dialect.POSTGRES
                                        ? "(lower(email)) where gone is null"
                                        : "(gone(3))"))) {
            assertThat(propose(schema, member).kept()).hasSize(1);

            var proposal = schema.planner(true, Map.of()).propose(List.of(member));

            assertThat(proposal.kept()).isEmpty();
            assertThat(proposal.warnings())
                    .singleElement()
                    .asString()
                    .contains("member.gone", "the index one of member", "unique");
            assertThat(schema.tryMigration(member).warnings()).isEqualTo(proposal.warnings());
        }
    }

    @Test
    @Tag("system")
    void aMigrationNamesAllElseThatItDropsOrChanges() throws SQLException {
        try (var schema =
                new TestSchema(
                        Dialect.POSTGRES,
                        "create table acc (id integer primary key, n integer)",
                        "create table heir () inherits (acc)",
                        "create statistics pairs on id, n from acc")) {
            assertThat(schema.tryMigration(record("acc", ID)).warnings())
                    .containsExactly(
                            "this migration also changes the column id of heir",
                            "this migration also drops the column n of heir",
                            "this migration also drops the statistics object pairs");
        }
    }

    private static final RecordDescription STRICT =
            recordWith(
                    "acc",
                    reference("n", "acc", "id", "")
                            + ", `indexes`: [{`name`: `One`, `unique`: true, `columns`: [`n"
                            + " desc`]}], `checks`: [{`condition`: `n > 0`}]",
                    ID,
                    "`n`, `kind`: `LONG`");

    private static final String LAX =
            "create table acc (id bigint primary key, n bigint, unique (id, n)); create index on"
                    + " acc (n, id)";

    @Test
    @Tag("system")
    void anOnlineMigrationCanBeRepeatedAfterEachOfItsStatements() throws SQLException {
        try (var schema = new TestSchema(Dialect.POSTGRES, LAX)) {
            var sql = migration(schema);
            for (int done = 1; done <= sql.length; done++) {
                schema.execute("drop table acc", LAX);
                schema.execute(Arrays.copyOf(sql, done));

                schema.execute(sql);

                schema.assertMatches(STRICT);
            }
        }
    }

    @Test
    @Tag("system")
    void anOnlineMigrationReplacesItsInvalidIndexButNoOther() throws SQLException {
        try (var schema = new TestSchema(Dialect.POSTGRES, LAX)) {
            var sql = migration(schema);
            schema.execute("create index \"One\" on acc (n)");
            assertThatThrownBy(() -> schema.execute(sql)).hasMessageContaining("another index");
            schema.execute("drop index \"One\"", "insert into acc values (1, 1), (2, 1)");
            assertThatThrownBy(() -> schema.execute(sql)).hasMessageContaining("duplicated");

            schema.execute("update acc set n = id");
            schema.execute(sql);

            schema.assertMatches(STRICT);
        }
    }

    @Test
    @Tag("system")
    void anOnlineMigrationKeepsTheIndexThatTheServerStillBuilds() throws Exception {
        var acc =
                recordWith(
                        "acc",
                        "`indexes`: [{`unique`: false, `columns`: [`n`]}]",
                        ID,
                        "`n`, `kind`: `INT`");
        try (var schema = new TestSchema(Dialect.POSTGRES, ACCOUNTS);
                var writer = DriverManager.getConnection(schema.url)) {
            var step =
                    schema.planner(false, Map.of())
                            .proposeMigration(List.of(acc))
                            .steps()
                            .getFirst();
            writer.setAutoCommit(false);
            Catalog.of(writer).execute("insert into acc values (1, 1)");
            var first = startUntil("virtualxid", step, schema);
            var index = schema.texts("select 'acc_n_idx'::regclass::oid");
            var second = startUntil("PgSleep", step, schema);

            writer.commit();

            first.get(1, TimeUnit.MINUTES);
            second.get(1, TimeUnit.MINUTES);
            assertThat(schema.texts("select 'acc_n_idx'::regclass::oid")).isEqualTo(index);
            schema.assertMatches(acc);
        }
    }

    /** Runs the step on a connection of its own, and returns when that waits for the event. */
    private static FutureTask<Step> startUntil(String event, Step step, TestSchema schema)
            throws SQLException {
        var task =
                new FutureTask<>(() -> {
                    try (var connection = DriverManager.getConnection(schema.url)) {
                        step.apply(connection, _ -> {});
                        return step;
                    }
                });
        Thread.startVirtualThread(task);
        var waits = "select wait_event from pg_stat_activity where datname = current_database()";
        eventually(() -> schema.texts(waits).contains(event));
        return task;
    }

    private static String[] migration(TestSchema schema) throws SQLException {
        var steps = schema.planner(true, Map.of()).proposeMigration(List.of(STRICT)).steps();
        assertThat(steps).hasSize(6).allMatch(Step::online);
        return steps.stream().flatMap(step -> step.change().sql().stream()).toArray(String[]::new);
    }

    private static Proposal propose(TestSchema schema, RecordDescription record)
            throws SQLException {
        return schema.planner(false, Map.of()).propose(List.of(record));
    }

    private static void apply(TestSchema schema, RecordDescription record) throws SQLException {
        for (var step : propose(schema, record).steps()) {
            step.apply(schema.connection, _ -> {});
        }
    }
}
