package io.doudou.data.tenant;

import static io.doudou.data.tenant.NoteTable.NOTE;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.sql.Jdbc;
import io.doudou.health.warm.StartCheck;
import io.doudou.testkit.LogLines;

import org.h2.api.Trigger;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/** Without row security, no SQL reaches the rows of another tenant by a detour. */
@Isolated("counts the lines of a logger that all tests share")
class DetoursTest {
    private static final Tenant ACME = Tenant.of("acme");

    @AutoClose private Database database;
    private String url;

    private void open(Dialect dialect) {
        url = Databases.create(dialect);
        try (var first = Database.at(url)) {
            Tables.update(first, Note.class);
            Tenant.of("bolt").run(() -> NoteDao.of(first).insert(Note.of(1, "a", "secret")));
        }
        database = Database.at(url);
    }

    private void define(String... statements) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            for (var sql : statements) {
                Jdbc.execute(connection, sql);
            }
        }
    }

    @Test
    void withEarlierDefaultsTheKeyOfAnotherTenantCountsAsPresentWithAWarning() {
        open(Dialect.H2);

        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines(Database.class)) {
            assertThat(ACME.call(() -> NoteDao.of(earlier).insertIfAbsent(Note.of(1, "b", "own"))))
                    .isEmpty();
            assertThat(log.with("another tenant has the key")).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void aTableIsGuardedBeforeItHasADao(Dialect dialect) throws SQLException {
        open(dialect);
        define("create view texts as select text from note");
        List<Consumer<Database>> reads =
                List.of(
                        it -> it.jdbc(connection -> Jdbc.exists(connection, "select 1 from note")),
                        it -> it.jooq().fetch("select * from note"),
                        it -> it.jooq().fetchCount(DSL.table(DSL.name("note"))),
                        it -> ACME.run(() -> it.jooq().fetch("select * from texts")));

        for (var read : reads) {
            try (var fresh = Database.at(url)) {
                assertThatThrownBy(() -> read.accept(fresh)).hasMessageContaining("has tenants");
                fresh.unchecked(() -> read.accept(fresh));
            }
        }
    }

    @Test
    void aRecordOfOneTenantDoesNotUpdateTheRowsOfAll() {
        open(Dialect.H2);
        var notes = NoteDao.of(database);
        var own = ACME.call(() -> notes.insert(Note.of(2, "a", "own")));
        var coded = NoteTable.NOTE.CODE.startsWith("a");

        Tenant.ALL.run(() -> {
            assertThatThrownBy(() -> notes.updateWhere(coded, own))
                    .hasMessageContaining("the rows of all");
            assertThat(notes.updateWhere(coded.and(NoteTable.NOTE.TENANT.eq("acme")), own)).isOne();
            assertThat(notes.updateWhere(coded, Note.of(0, "a", "all"))).isEqualTo(2);
        });
    }

    @Test
    void aTableThatOnlyHasTheNameOfOneWithTenantsStaysOpen() throws SQLException {
        open(Dialect.H2);
        define("create table cart (id int)");

        assertThat(ACME.call(() -> database.jooq().fetch("select * from cart"))).isEmpty();
    }

    @Test
    void aTableThatIsCreatedLaterIsGuardedToo() throws SQLException {
        open(Dialect.H2);
        assertThat(ACME.call(() -> database.jooq().fetch("select 1"))).hasSize(1);
        define("create table cart (id int, tenant varchar(9))");

        assertThatThrownBy(() -> ACME.run(() -> database.jooq().fetch("select * from cart")))
                .hasMessageContaining("cart has tenants");
    }

    @Test
    void aFunctionOfH2ThatUsesTheTableIsRefused() throws SQLException {
        open(Dialect.H2);
        routinesThatUseTheTableAreRefused(
                """
                create alias all_notes as 'int count(java.sql.Connection on) throws Exception {
                    java.sql.ResultSet rows = on.createStatement().executeQuery("select count(*) from note");
                    return rows.next() ? rows.getInt(1) : 0; }'
                """,
                "create alias plain for 'java.lang.Math.random'");
    }

    /** Code that H2 runs. */
    public static final class Compiled implements Trigger {
        public Compiled() {}

        public static long count(Connection connection) throws SQLException {
            return Jdbc.number(connection, "select count(*) from note");
        }

        @Override
        public void fire(Connection connection, Object[] before, Object[] after)
                throws SQLException {
            Jdbc.execute(connection, "delete from note");
        }
    }

    @Test
    void aCompiledFunctionOfH2ThatGetsTheConnectionIsRefused() throws SQLException {
        open(Dialect.H2);
        routinesThatUseTheTableAreRefused(
                "create alias all_notes for '%s.count'".formatted(Compiled.class.getName()),
                "create alias plain for 'java.lang.Math.random()'");
    }

    @Test
    void aTriggerOfH2MustNameTheTenantInItsComment() throws Exception {
        open(Dialect.H2);
        define(
                "create table visit (code int)",
                "create trigger tidy after insert on visit for each row call '%s'"
                        .formatted(Compiled.class.getName()));

        assertThatThrownBy(() -> start(database)).hasMessageContaining("comment on trigger tidy");
        define("comment on trigger tidy is 'compares tenant'");
        start(database);
    }

    @Test
    void afterStartupAViewIsGuardedInWorkWithoutARequestOrADao() throws Exception {
        open(Dialect.H2);
        define("create view texts as select text from note");
        database.jdbc(it -> it.isValid(0));
        ((StartCheck) database.checks().getFirst().inspection()).checkStart();

        assertThatThrownBy(() -> database.jooq().fetch("select * from texts"))
                .hasMessageContaining("has tenants");
        assertThat(Tenant.ALL.call(() -> database.jooq().fetch("select * from texts"))).hasSize(1);
    }

    @Test
    void aTriggerOfSqliteMustNameTheTenant() throws Exception {
        open(Dialect.SQLITE);
        aTriggerMustNameTheTenant();
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aServerHasNoDetourEither(Dialect dialect) throws Exception {
        aTableIsGuardedBeforeItHasADao(dialect);
        define(
                "create procedure wipe() delete from note",
                "create procedure tidy() begin call wipe(); end");
        routinesThatUseTheTableAreRefused(
                "create function all_notes() returns int reads sql data return (select count(*)"
                        + " from note)",
                "create function plain() returns int no sql return 1");
        proceduresAreRefused();
        aTriggerMustNameTheTenant();
    }

    /** The routine {@code all_notes} counts them, and {@code plain} uses no table. */
    private void routinesThatUseTheTableAreRefused(String... definitions) throws SQLException {
        define(definitions);
        define("create view totals as select all_notes() as total");
        var jooq = database.jooq();
        var all = DSL.function(DSL.unquotedName("all_notes"), Integer.class);
        List<Runnable> calls =
                List.of(
                        () -> jooq.fetch("select all_notes()"),
                        () -> jooq.select(all).fetch(),
                        () -> jooq.fetch("select * from totals"),
                        () -> database.jdbc(it -> Jdbc.exists(it, "select ALL_NOTES ()")),
                        () -> NoteDao.of(database).count(NOTE.ID.le(all.cast(Long.class))));

        for (var call : calls) {
            assertThatThrownBy(() -> ACME.run(call)).hasMessageContaining("database.unchecked");
            ACME.run(() -> database.unchecked(call::run));
        }
        assertThat(ACME.call(() -> jooq.fetch("select plain()"))).hasSize(1);
    }

    private void proceduresAreRefused() {
        for (var call : List.of("{call wipe()}", "{call tidy}")) {
            assertThatThrownBy(() ->
                            ACME.run(() -> database.jdbc(it -> it.prepareCall(call).execute())))
                    .hasMessageContaining("may use a table with tenants");
        }
        assertThat(Tenant.ALL.call(NoteDao.of(database)::countAll)).isOne();
    }

    private void aTriggerMustNameTheTenant() throws Exception {
        var trigger = "create trigger %s after insert on %s for each row begin %s; end";
        define(
                "create table visit (code varchar(9), tenant varchar(9))",
                trigger.formatted("logs", "note", "insert into visit (code) values (new.code)"),
                trigger.formatted(
                        "limited", "visit", "delete from note where tenant = new.tenant"));
        start(database);
        define(trigger.formatted("of_all", "visit", "delete from note where code = new.code"));

        assertThatThrownBy(() -> start(database)).hasMessageContaining("the trigger of_all");
        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines("io.doudou.data")) {
            start(earlier);
            assertThat(log.with("the trigger")).hasSize(1);
        }
    }

    private static void start(Database database) throws InterruptedException {
        var _ = NoteDao.of(database);
        database.jdbc(it -> it.isValid(0));
        ((StartCheck) database.checks().getFirst().inspection()).checkStart();
    }
}
