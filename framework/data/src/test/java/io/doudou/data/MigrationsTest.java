package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * Migrations run at startup. This test runs in isolation, because SQLite waits only three seconds
 * for a lock.
 */
@Isolated
class MigrationsTest {

    private static Settings settings(String url) {
        return Settings.none().with(DatabaseOptions.URL, url).with(DatabaseOptions.MIGRATE, true);
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void programsThatStartTogetherApplyEachMigrationOnce(Dialect dialect) throws Exception {
        var settings = settings(Databases.create(dialect));
        Callable<Long> start = () -> rows(settings);
        assertThat(Bounded.all(Collections.nCopies(3, start))).containsOnly(1L);
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void programsThatStartTogetherApplyEachMigrationOnceOnAServer(Dialect dialect)
            throws Exception {
        programsThatStartTogetherApplyEachMigrationOnce(dialect);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:h2:mem:",
                "jdbc:h2:mem:migrated",
                "jdbc:sqlite:file:migrated?mode=memory&cache=shared"
            })
    void aDatabaseInMemoryKeepsItsMigrationsUntilItIsClosed(String url) {
        assertThat(rows(settings(url))).isOne();
        try (var next = Database.at(url)) {
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> next.jooq().fetch("select * from shelf"));
        }
    }

    @Test
    void theDefaultFileIsMigrated(@TempDir Path folder) {
        assertThat(rows(settings(DatabaseAddress.of(Settings.none(), folder).url()))).isOne();
    }

    @Test
    void theDefaultFileStaysOpenAfterItsMigrations(@TempDir Path folder) {
        var url = DatabaseAddress.of(Settings.none(), folder).url();
        try (var database = Database.of(settings(url))) {
            // Closing drops this temporary table.
            assertThat(database.jooq().fetch("select * from doudou_migration_lock")).isEmpty();
        }
    }

    @Test
    void h2InMemoryMatchesQuotedAndUnquotedNames() {
        try (var database = Database.of(settings("jdbc:h2:mem:" + UUID.randomUUID()))) {
            assertThat(database.jooq().fetch("select \"id\" from \"shelf\"")).hasSize(1);
            // Its check names a column without quotes.
            Tables.update(database, Book.class, Review.class);
            var dune = BookDao.of(database).insert(Book.of("Dune", "Herbert", "12.50"));
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() ->
                            ReviewDao.of(database).insert(new Review(0, dune.id(), "Ada", 6, "")));
        }
    }

    @Test
    void aDatabaseThatWouldLoseItsMigrationsIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Database.of(settings("jdbc:sqlite::memory:")))
                .withMessageContaining("each connection to this URL gets an empty database");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProgramWithoutAnyMigrationDoesNotStart(boolean wasMigrated) {
        var settings = settings(Databases.create(Dialect.H2));
        if (wasMigrated) {
            Database.of(settings).close();
        }
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        thread.setContextClassLoader(
                new ClassLoader(usual) {
                    @Override
                    public Enumeration<URL> getResources(String name) throws IOException {
                        return name.startsWith("db/")
                                ? Collections.emptyEnumeration()
                                : super.getResources(name);
                    }
                });
        try {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Database.of(settings))
                    .withMessageStartingWith("GDD_DB_MIGRATE is true, but no migration was found");
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(strings = {"read committed", "serializable"})
    void anIndexIsBuiltConcurrently(String isolation, @TempDir Path resources) throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        try (var database = Database.at(url)) {
            var name = database.jooq().fetchValue("select current_database()");
            database.jooq()
                    .execute(
                            "alter database %s set default_transaction_isolation = '%s'"
                                    .formatted(name, isolation));
        }
        buildIndexConcurrently(url, resources);
    }

    @Test
    @Tag("system")
    void aGeneratedOnlineMigrationThatFlywayHasNotRecordedRunsAgain(@TempDir Path resources)
            throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        var item =
                RecordDescription.parse(
                        """
                        {"record": "Item", "name": "item", "indexes": [{"unique": false, "columns": ["id"]}],
                         "columns": [{"name": "id", "kind": "LONG", "key": true}]}
                        """
                                .getBytes(UTF_8));
        try (var database = Database.of(settings(url))) {
            database.jooq().execute("create table item (id bigint primary key)");
            var terms = new Planner.Terms(false, Map.of());
            var proposal =
                    database.jdbc(each ->
                            new Planner(Catalog.of(each), terms).proposeMigration(List.of(item)));
            var folder = Files.createDirectories(resources.resolve("db/migration"));
            Files.writeString(
                    folder.resolve("V3__index.sql"),
                    String.join(";\n", proposal.steps().getFirst().change().sql()));
            Files.writeString(folder.resolve("V3__index.sql.conf"), "executeInTransaction=false");
            var forget = "delete from flyway_schema_history where version = '3' and success";

            for (int start = 0; start < 2; start++) {
                startWith(resources, "baseline.sql", url);
                assertThat(database.jooq().execute(forget)).isOne();
            }
        }
    }

    /** Starts three programs that have a further migration. */
    static void buildIndexConcurrently(String url, Path resources) throws Exception {
        var folder = Files.createDirectories(resources.resolve("db/migration"));
        Files.writeString(
                folder.resolve("V3__index.sql"),
                "create index concurrently shelf_id on shelf (id);");
        var parent = MigrationsTest.class.getClassLoader();
        try (var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, parent);
                var database = Database.at(url)) {
            Callable<Long> start =
                    () -> {
                        Thread.currentThread().setContextClassLoader(loader);
                        return rows(settings(url));
                    };
            assertThat(Bounded.all(Collections.nCopies(3, start))).containsOnly(1L);
            var valid = "select indisvalid from pg_index where indexrelid = 'shelf_id'::regclass";
            assertThat(database.jooq().fetchValue(valid)).isEqualTo(true);
        }
    }

    private static long rows(Settings settings) {
        try (var database = Database.of(settings)) {
            return database.jdbc(connection -> {
                try (var statement = connection.createStatement();
                        var count = statement.executeQuery("select count(*) from shelf")) {
                    count.next();
                    return count.getLong(1);
                }
            });
        }
    }

    @Test
    void aMigrationThatRebuildsAnSqliteTableKeepsTheRowsThatReferToIt(@TempDir Path resources)
            throws Exception {
        var settings = settings(Databases.create(Dialect.SQLITE));
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        try (var database = Database.of(settings);
                var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, usual)) {
            Tables.update(database, Book.class, Review.class);
            var dune = BookDao.of(database).insert(Book.of("Dune", "Herbert", "12.50"));
            var reviews = ReviewDao.of(database);
            var review = reviews.insert(new Review(0, dune.id(), "Ada", 5, ""));
            var folder = Files.createDirectories(resources.resolve("db/migration"));
            Files.writeString(folder.resolve("V3__longer_titles.sql"), longerTitles(database));

            thread.setContextClassLoader(loader);
            Database.of(settings).close();

            assertThat(reviews.get(review.id())).contains(review);
            assertThat(longerTitles(database)).isEmpty();
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    private static String longerTitles(Database database) throws IOException {
        try (var file = Book.class.getResourceAsStream("Book" + RecordDescription.SUFFIX)) {
            var json = new String(file.readAllBytes(), UTF_8).replace("100", "120");
            var records = List.of(RecordDescription.parse(json.getBytes(UTF_8)));
            var terms = new Planner.Terms(false, Map.of());
            var plan = database.jdbc(each -> new Planner(Catalog.of(each), terms).plan(records));
            return String.join(";\n", plan.sql());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"V3_extra.sql", "v3__extra.sql", "R_views.sql"})
    void aMisnamedMigrationEndsTheStart(String name, @TempDir Path resources) {
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(() -> startWith(resources, "migration/" + name, "jdbc:h2:mem:"))
                .withMessageContainingAll(name, "two underscores");
    }

    @ParameterizedTest
    @ValueSource(strings = {"V1_rollback_by_hand.sql", "002_undo.sql"})
    void aScriptWithTheVersionOfAMigrationGetsAWarning(String name, @TempDir Path resources)
            throws IOException {
        try (var log = new LogLines(Migrations.class)) {
            assertThat(startWith(resources, "migration/" + name, "jdbc:h2:mem:")).isOne();
            assertThat(log.with(name + ": move a script for manual use")).hasSize(1);
        }
    }

    @Test
    void anotherSqlFileGetsAWarning(@TempDir Path resources) throws IOException {
        try (var log = new LogLines(Migrations.class)) {
            assertThat(startWith(resources, "migration/samples.sql", "jdbc:h2:mem:")).isOne();
            assertThat(log.with("never run samples.sql")).hasSize(1);
        }
    }

    @Test
    void aMigrationThatTheBaselineHidesGetsAWarning(@TempDir Path resources) throws IOException {
        var url = Databases.create(Dialect.SQLITE);
        try (var database = Database.at(url);
                var log = new LogLines(Migrations.class);
                var first = getClass().getResourceAsStream("/db/migration/V1__add_shelf.sql")) {
            database.jooq().execute(new String(first.readAllBytes(), UTF_8));
            Flyway.configure().dataSource(url, "", "").load().baseline();

            startWith(resources, "baseline.sql", url);

            assertThat(log.with("has never run")).singleElement().asString().contains("V1__add");
        }
    }

    /** Starts a program that has a further file in its folder {@code db}. */
    private static long startWith(Path resources, String file, String url) throws IOException {
        Files.createDirectories(resources.resolve("db/migration"));
        Files.writeString(resources.resolve("db").resolve(file), "select 1;");
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[] {resources.toUri().toURL()}, usual)) {
            thread.setContextClassLoader(loader);
            return rows(settings(url));
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @Test
    void aMigrationThatCannotBeAppliedEndsTheStart() {
        var url = Databases.create(Dialect.H2);
        try (var database = Database.at(url)) {
            database.jooq().execute("create table shelf (id int)");
        }
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(() -> Database.of(settings(url)))
                .withMessageStartingWith("the migrations were not applied: ");
    }

    @Test
    void aProgramWithoutFlywayIsToldWhatToAdd() {
        var address = new DatabaseAddress("jdbc:postgresql://127.0.0.1:1/none", "", "");
        var migrations =
                new Migrations(address, Dialect.POSTGRES, ClassLoader.getPlatformClassLoader());
        assertThatIllegalArgumentException()
                .isThrownBy(migrations::apply)
                .withMessageContaining("GDD_DB_MIGRATE")
                .withMessageContaining("org.flywaydb:flyway-database-postgresql");
    }
}
