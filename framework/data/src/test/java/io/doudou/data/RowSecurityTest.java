package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Tenant;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Tables;
import io.doudou.data.sql.Jdbc;
import io.doudou.data.tenant.Cart;
import io.doudou.data.tenant.Note;
import io.doudou.data.tenant.NoteDao;
import io.doudou.data.tenant.Stock;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.apache.ibatis.annotations.CacheNamespace;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.flywaydb.core.Flyway;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.PGConnection;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** On PostgreSQL, plain SQL sees one tenant too: as the table's owner, and behind PgBouncer. */
@Tag("system")
@Isolated("counts the lines of a logger that all tests share")
class RowSecurityTest {
    private static final String TEXTS = "select text from note where id > ? order by id";

    private final String owner = "owner_" + UUID.randomUUID().toString().replace("-", "");
    private final String url = Databases.create(Dialect.POSTGRES);

    @TempDir private Path folder;

    @BeforeEach
    void createOwner() throws SQLException {
        try (var admin = DriverManager.getConnection(url)) {
            Jdbc.execute(
                    admin, "create user %1$s; grant all on schema public to %1$s".formatted(owner));
        }
    }

    private Database open(String address) {
        var database = Database.at(address);
        Tables.update(database, Note.class, Cart.class);
        var notes = NoteDao.of(database);
        Tenant.of("a").run(() -> notes.insert(new Note(1, null, "c", "of a", null, null)));
        Tenant.of("b").run(() -> notes.insert(new Note(2, null, "c", "of b", null, null)));
        return database;
    }

    private Database openAsOwner() {
        return open(url.replace("user=postgres", "user=" + owner));
    }

    @Test
    void eachWayToRunSqlSeesOnlyItsTenantBehindAPooler() throws Exception {
        try (var pooler = new PgBouncer(folder, url, owner);
                var database = open(pooler.url())) {
            Bounded.all(
                    Stream.of("a", "b", "a", "b")
                            .<Callable<Boolean>>map(id ->
                                    () -> {
                                        for (int i = 0; i < 10; i++) {
                                            assertThat(
                                                            Tenant.of(id)
                                                                    .call(() ->
                                                                            inEachWay(database)))
                                                    .containsOnly(List.of("of " + id));
                                            assertThatThrownBy(() -> texts(database))
                                                    .hasMessageContaining("tenant_is_missing");
                                        }
                                        return true;
                                    })
                            .toList());
        }
    }

    private static List<List<String>> inEachWay(Database database) throws SQLException {
        assertThat(database.jooq().execute("update note set code = code")).isOne();
        try (var connection = database.dataSource().getConnection()) {
            var ofLibrary = texts(connection);
            return List.of(
                    ofLibrary,
                    texts(database),
                    database.jooq().fetch(TEXTS, 0).getValues(0, String.class),
                    database.jooq().fetch("/* a comment */ " + TEXTS, 0).getValues(0, String.class),
                    database.transaction(
                            Transaction.PLAIN.isolated(Transaction.Isolation.REPEATABLE_READ),
                            () -> texts(database)));
        }
    }

    interface NoteMapper {
        @Select("select text from note")
        List<String> texts();
    }

    @Test
    void aSessionOfMyBatisShowsATenantNoRowsFromItsCache() {
        try (var database = openAsOwner()) {
            var configuration =
                    new Configuration(
                            new Environment(
                                    "notes", new JdbcTransactionFactory(), database.dataSource()));
            configuration.addMapper(NoteMapper.class);
            configuration.addInterceptor(new MyBatisPlugin());

            try (var session = new SqlSessionFactoryBuilder().build(configuration).openSession()) {
                var notes = session.getMapper(NoteMapper.class);
                assertThat(Tenant.of("a").call(notes::texts)).containsExactly("of a");
                assertThat(Tenant.of("b").call(notes::texts)).containsExactly("of b");
            }
        }
    }

    @Test
    void aTransactionFollowsTheTenantThroughSavepoints() {
        try (var database = openAsOwner()) {
            database.transaction(() -> {
                assertThat(Tenant.of("a").call(() -> texts(database))).containsExactly("of a");
                assertThatThrownBy(() ->
                                Tenant.of("b")
                                        .run(() ->
                                                database.transaction(() -> {
                                                    assertThat(texts(database))
                                                            .containsExactly("of b");
                                                    database.jooq()
                                                            .execute(
                                                                    "update"
                                                                            + " note"
                                                                            + " set tenant"
                                                                            + " = 'a',"
                                                                            + " code"
                                                                            + " = 'd'");
                                                })))
                        .hasMessageContaining("row-level security");
                assertThat(Tenant.of("b").call(() -> texts(database))).containsExactly("of b");
                assertThat(Tenant.ALL.call(() -> texts(database))).containsExactly("of a", "of b");
                assertThatThrownBy(() -> texts(database))
                        .hasMessageContainingAll("tenant_is_missing", "Tenant.of(id).run");
            });
        }
    }

    @Test
    void aCursorThatIsReadAfterAnotherTenantsStatementShowsNoneOfItsRows() {
        try (var database = openAsOwner()) {
            var query =
                    database.jooq()
                            .resultQuery(
                                    "select text from note union all select text from note union"
                                            + " all select text from note")
                            .fetchSize(1);
            for (var other : List.of(Tenant.of("b"), Tenant.ALL)) {
                database.transaction(() -> {
                    try (var rows = Tenant.of("a").call(query::fetchLazy)) {
                        var seen = new ArrayList<Object>();
                        for (var row : rows) {
                            seen.add(row.get(0));
                            assertThat(other.call(() -> texts(database))).contains("of b");
                        }
                        assertThat(seen).containsExactly("of a", "of a", "of a");
                    }
                });
            }
        }
    }

    @Test
    void aCursorAndABatchKeepTheirTenant() {
        try (var database = openAsOwner()) {
            var a = Tenant.of("a");
            a.run(() ->
                    database.transaction(() -> {
                        var seen = new ArrayList<Object>();
                        try (var rows =
                                database.jooq()
                                        .resultQuery("select text from note")
                                        .fetchSize(1)
                                        .fetchLazy()) {
                            for (var row : rows) {
                                seen.add(row.get(0));
                                Tenant.ALL.call(() -> texts(database));
                            }
                        }
                        assertThat(seen).containsExactly("of a");
                    }));
            database.jdbc(connection -> {
                try (var update = connection.prepareStatement("update note set text = 'new'")) {
                    a.call(() -> add(update));
                    assertThatThrownBy(() -> Tenant.of("b").call(() -> add(update)))
                            .hasMessageContaining("a batch has one tenant");
                    return Tenant.of("b").call(update::executeBatch);
                }
            });
            assertThat(Tenant.ALL.call(() -> texts(database))).containsExactly("new", "of b");
        }
    }

    private static boolean add(PreparedStatement statement) throws SQLException {
        statement.addBatch();
        return true;
    }

    @Test
    void theSchemaToolsSeeAllRowsAndPlanNothingTwice() throws SQLException {
        try (var log = new LogLines("io.doudou.data");
                var _ = openAsOwner();
                var connection =
                        DriverManager.getConnection(url.replace("user=postgres", "user=" + owner));
                var file = Note.class.getResourceAsStream("Note.table.json")) {
            var planner = new Planner(Catalog.of(connection), new Planner.Terms(true, Map.of()));
            var proposal = planner.propose(List.of(RecordDescription.parse(file.readAllBytes())));

            assertThat(proposal.steps()).isEmpty();
            assertThat(proposal.obstacles()).isEmpty();
            assertThat(log.with("plain SQL sees")).isEmpty();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Test
    void aMigrationChangesTheRowsOfAllTenants() throws Exception {
        try (var database = openAsOwner()) {
            Files.writeString(
                    folder.resolve("V2__shout.sql"), "update note set text = upper(text);");
            var flyway =
                    Flyway.configure()
                            .dataSource(url.replace("user=postgres", "user=" + owner), null, null)
                            .locations("filesystem:" + folder)
                            .baselineOnMigrate(true);
            MigrationsOfAllTenants.addTo(flyway, Flyway.class.getClassLoader());

            flyway.load().migrate();

            assertThat(Tenant.ALL.call(() -> texts(database))).containsExactly("OF A", "OF B");
        }
    }

    @Test
    void aMigrationWithoutATransactionLeavesNoSettingInItsSession() throws Exception {
        try (var _ = openAsOwner()) {
            Files.writeString(
                    folder.resolve("V2__shout.sql"), "update note set text = upper(text);");
            Files.writeString(folder.resolve("V2__shout.sql.conf"), "executeInTransaction=false");
            try (var source =
                    new SingleConnectionDataSource(
                            url.replace("user=postgres", "user=" + owner), true)) {
                var flyway =
                        Flyway.configure()
                                .dataSource(source)
                                .locations("filesystem:" + folder)
                                .baselineOnMigrate(true);
                flyway.getConfigurationExtension(PostgreSQLConfigurationExtension.class)
                        .setTransactionalLock(false);
                MigrationsOfAllTenants.addTo(flyway, Flyway.class.getClassLoader());

                assertThat(flyway.load().migrate().migrationsExecuted).isOne();
                assertThatThrownBy(() -> texts(source.getConnection()))
                        .hasMessageContaining("tenant_is_missing");
            }
        }
    }

    @Test
    void aMigrationWithoutATransactionLeavesNoSettingBehindAPooler() throws Exception {
        var migrations = Files.createDirectory(folder.resolve("migrations"));
        Files.writeString(migrations.resolve("V2__index.sql"), "create index on note (text);");
        Files.writeString(migrations.resolve("V2__index.sql.conf"), "executeInTransaction=false");
        try (var _ = openAsOwner();
                var pooler = new PgBouncer(folder, url, owner);
                var other = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0")) {
            var flyway =
                    Flyway.configure()
                            .dataSource(pooler.url() + "&preferQueryMode=simple", null, null)
                            .locations("filesystem:" + migrations)
                            .baselineOnMigrate(true);
            MigrationsOfAllTenants.addTo(flyway, Flyway.class.getClassLoader());

            assertThat(flyway.load().migrate().migrationsExecuted).isOne();
            // The pooler uses its eight sessions in turn.
            for (int i = 0; i < 16; i++) {
                assertThatThrownBy(() -> texts(other)).hasMessageContaining("tenant_is_missing");
            }
        }
    }

    @Test
    void aUserThatBypassesRowSecurityIsRefusedOrWithEarlierDefaultsNamed() throws Exception {
        try (var log = new LogLines("io.doudou.data");
                var _ = openAsOwner();
                var earlier = Databases.withDefaults("0.5.0", url);
                var database = Database.at(url)) {
            assertThat(Tenant.of("a").call(NoteDao.of(earlier)::countAll)).isOne();
            assertThat(log.with("the database user postgres bypasses row security")).hasSize(1);
            var notes = NoteDao.of(database);
            database.ping();
            assertThatThrownBy(() -> checkStart(database))
                    .hasMessageContaining("bypasses row security");
            assertThatThrownBy(() -> Tenant.of("a").call(notes::countAll))
                    .hasMessageContaining("bypasses row security");
        }
    }

    private static void checkStart(Database database) throws InterruptedException {
        new DatabaseInspection(
                        database.statements(), new TablesOfDaos(Settings.none()), database::jooq)
                .checkStart();
    }

    @Test
    void noPolicyOrViewOfATeamShowsOtherTenants() throws Exception {
        try (var _ = openAsOwner();
                var admin = DriverManager.getConnection(url)) {
            Jdbc.execute(
                    admin,
                    """
                    create policy visible on note using (text <> '');
                    create view of_admin as select * from note;
                    create view of_invoker with (security_invoker) as select * from note;
                    create materialized view totals as select count(*) from of_invoker;
                    create function all_notes() returns bigint security definer return (select count(*) from note);
                    create function own_notes() returns bigint return (select count(*) from note);
                    grant select on of_admin, of_invoker, totals to public
                    """);
        }
        try (var log = new LogLines("io.doudou.data");
                var database = Database.at(url.replace("user=postgres", "user=" + owner))) {
            var _ = NoteDao.of(database);
            database.ping();
            checkStart(database);

            assertThat(log.with("bypasses the row security")).hasSize(2);
            assertThat(log.with("is a security definer"))
                    .singleElement()
                    .asString()
                    .contains("all_notes");
            assertThat(log.with("lack the tenant")).isEmpty();
            Tenant.of("a")
                    .run(() -> {
                        assertThat(texts(database)).containsExactly("of a");
                        assertThat(database.jooq().fetch("select * from of_invoker")).hasSize(1);
                        for (var view : List.of("of_admin", "totals")) {
                            assertThatThrownBy(() -> database.jooq().fetch("select * from " + view))
                                    .hasMessageContaining(view + " has tenants");
                        }
                    });
        }
    }

    @Test
    void plainSqlUsesTheIndexOfTheTenant() {
        try (var database = openAsOwner()) {
            var jooq = database.jooq();
            Tables.update(database, Stock.class);
            Tenant.ALL.run(() ->
                    jooq.execute(
                            "insert into note (id, tenant, code, text) select i, i % 100,"
                                    + " i, '' from generate_series(100, 20099) i; insert into"
                                    + " stock select i % 100, i, 0, 0 from generate_series(1,"
                                    + " 20000) i; analyze note, stock"));

            for (var query : List.of("select * from note", "select * from stock")) {
                assertThat(Tenant.of("7").call(() -> jooq.fetch("explain " + query).formatCSV()))
                        .contains("Index Scan")
                        .doesNotContain("Seq Scan");
                assertThat(Tenant.of("7").call(() -> jooq.fetch(query))).hasSize(200);
                assertThat(Tenant.of("07").call(() -> jooq.fetch(query))).isEmpty();
            }
        }
    }

    @Test
    void copyHasTheTenantOfItsWork() {
        try (var database = openAsOwner()) {
            database.transaction(() -> {
                Tenant.ALL.call(() -> texts(database));
                var copied =
                        Tenant.of("a")
                                .call(() ->
                                        database.jdbc(connection -> {
                                            var copy =
                                                    connection
                                                            .unwrap(PGConnection.class)
                                                            .getCopyAPI()
                                                            .copyOut("copy note" + " to stdout");
                                            assertThat(copy.readFromCopy()).isNotNull();
                                            return copy.readFromCopy();
                                        }));
                assertThat(copied).isNull();
            });
        }
    }

    @CacheNamespace
    interface CachedMapper {
        @Select("select text from note")
        List<String> texts();
    }

    @Test
    void theCacheThatSessionsOfMyBatisShareIsRefused() {
        try (var database = openAsOwner()) {
            var configuration =
                    new Configuration(
                            new Environment(
                                    "notes", new JdbcTransactionFactory(), database.dataSource()));
            configuration.addMapper(CachedMapper.class);
            configuration.addInterceptor(new MyBatisPlugin());
            try (var session = new SqlSessionFactoryBuilder().build(configuration).openSession()) {
                assertThatThrownBy(() ->
                                Tenant.of("a").call(session.getMapper(CachedMapper.class)::texts))
                        .hasMessageContaining("set useCache to false");
            }
        }
    }

    @Test
    void myBatisNeedsItsPluginEvenForAllTenants() {
        try (var database = openAsOwner()) {
            var configuration =
                    new Configuration(
                            new Environment(
                                    "notes", new JdbcTransactionFactory(), database.dataSource()));
            configuration.addMapper(CachedMapper.class);
            try (var session = new SqlSessionFactoryBuilder().build(configuration).openSession()) {
                var mapper = session.getMapper(CachedMapper.class);
                for (var tenant : List.of(Tenant.of("a"), Tenant.ALL)) {
                    assertThatThrownBy(() -> tenant.call(mapper::texts))
                            .hasMessageContaining("add a MyBatisPlugin");
                }
            }
        }
    }

    @Entity(name = "note")
    static class NoteEntity {
        @Id long id;
        String text;
    }

    @Test
    void aSessionOfHibernateServesOneTenant() {
        try (var database = openAsOwner()) {
            var configuration =
                    new org.hibernate.cfg.Configuration().addAnnotatedClass(NoteEntity.class);
            configuration
                    .getProperties()
                    .put("hibernate.connection.datasource", database.dataSource());
            try (var factory = configuration.buildSessionFactory();
                    var first = factory.openSession();
                    var second = factory.openSession()) {
                assertThat(Tenant.of("a").call(() -> first.find(NoteEntity.class, 1L)).text)
                        .isEqualTo("of a");
                assertThat(Tenant.of("b").call(() -> second.find(NoteEntity.class, 1L))).isNull();
                assertThatThrownBy(
                                () -> Tenant.of("b").call(() -> first.find(NoteEntity.class, 1L)))
                        .hasMessageContaining("open one for each");
            }
        }
    }

    private static List<String> texts(Database database) {
        return database.jdbc(RowSecurityTest::texts);
    }

    private static List<String> texts(Connection connection) throws SQLException {
        return Jdbc.query(connection, TEXTS, row -> row.getString(1), 0L);
    }
}
