package io.doudou.data;

import static io.doudou.data.SilentConnectionsTest.execute;
import static io.doudou.data.SilentConnectionsTest.open;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.data.outbox.Outbox;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A connection goes back to the pool as it came. */
class ConnectionChangesTest {

    @ParameterizedTest
    @EnumSource(names = "H2")
    void aTenantsSchemaDoesNotReachTheNextCall(Dialect dialect) {
        try (var database = open(Databases.create(dialect), 1)) {
            var tenant = createTenant(database);
            var use =
                    (dialect == Dialect.POSTGRES ? "/* why */ SET search_path to " : "use ")
                            + tenant;
            List<Runnable> ways =
                    List.of(() -> choose(database, tenant), () -> execute(database, use));
            for (var way : ways) {
                way.run();
                assertThat(owner(database)).isEqualTo("main");
                database.transaction(() -> {
                    way.run();
                    assertThat(owner(database)).isEqualTo("tenant");
                });
                assertThat(owner(database)).isEqualTo("main");
                assertThatExceptionOfType(StatementRefused.class)
                        .isThrownBy(() ->
                                database.transaction(() -> {
                                    way.run();
                                    execute(database, "select * from missing");
                                }));
                assertThat(owner(database)).isEqualTo("main");
            }
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aTenantsSchemaDoesNotReachTheNextCallOnAServer(Dialect dialect) {
        aTenantsSchemaDoesNotReachTheNextCall(dialect);
    }

    @Tag("system")
    @Test
    void aTenantsSchemaDoesNotStayInPgBouncer(@TempDir Path folder) throws Exception {
        try (var pooler = new PgBouncer(folder);
                var database = open(pooler.url(), 1)) {
            var tenant = createTenant(database);
            database.transaction(() -> choose(database, tenant));
            assertThat(Stream.generate(() -> owner(database)).limit(20)).containsOnly("main");
        }
    }

    @Tag("system")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    POSTGRES | set role pg_monitor                          | current_user
                    POSTGRES | set session authorization pg_monitor         | current_user
                    POSTGRES | set time zone 'Pacific/Niue'                 | current_setting('timezone')
                    POSTGRES | select set_config('app.tenant', 'a', false)  | concat(current_setting('app.tenant', true))
                    MARIADB  | set foreign_key_checks = 0                   | @@foreign_key_checks
                    MYSQL    | set @@session.time_zone = '+03:00'           | @@time_zone
                    POSTGRES | do $$ begin set role pg_monitor; end $$      | current_user
                    POSTGRES | do $$ begin execute format('set role %I', 'pg_monitor'); end $$ | current_user
                    POSTGRES | select "set_config"('app.t', 'a', false)     | concat(current_setting('app.t', true))
                    MARIADB  | set @a = if(1, 2, 3), foreign_key_checks = 0 | @@foreign_key_checks
                    MARIADB  | /*!40014 SET FOREIGN_KEY_CHECKS=0 */;        | @@foreign_key_checks
                    """)
    void otherSettingsEndWithTheirTransaction(Dialect dialect, String change, String value) {
        try (var database = open(Databases.create(dialect), 1)) {
            Supplier<Object> read = () -> database.jooq().fetchSingle("select " + value).intoList();
            var before = read.get();
            database.transaction(() -> {
                execute(database, change);
                assertThat(read.get()).isNotEqualTo(before);
            });
            assertThat(read.get()).isEqualTo(before);
        }
    }

    @Test
    void onlyAssignmentsToSettingsCount() {
        assertThat(
                        SessionSettings.changedBy(
                                "# why\nset @a = if(1, b, c), @d = ', e', sql_mode = ''",
                                Dialect.MARIADB))
                .containsExactly("sql_mode");
        assertThat(
                        SessionSettings.changedBy(
                                "do $$ begin update t set role = 1; set local a.b = 2; set"
                                        + " \"a\".\"c\" = 3; end $$",
                                Dialect.POSTGRES))
                .containsExactly("a.c");
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void tableLocksEndWithACallThatFails(Dialect dialect) {
        try (var database = open(Databases.create(dialect), 1)) {
            var tenant = createTenant(database);
            Database.Statement<Boolean> failing =
                    connection -> {
                        try (var statement = connection.createStatement()) {
                            statement.execute("lock tables " + tenant + ".note write");
                            return statement.execute("select * from missing");
                        }
                    };
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> database.jdbc(failing));
            assertThat(owner(database)).isEqualTo("main");
        }
    }

    @ParameterizedTest
    @EnumSource(names = "H2")
    void eventsFromATenantsSchemaAreDelivered(Dialect dialect) throws InterruptedException {
        var received = new Semaphore(0);
        var event = Message.of("placed");
        try (var database = open(Databases.create(dialect), 3);
                var broker = Broker.inMemory(Ticker.system(), new Random(1));
                var _ =
                        broker.subscribe(
                                "orders",
                                _ -> received.release(),
                                SubscriptionOptions.queue("billing"));
                var outbox = Outbox.of(database, broker)) {
            outbox.publish("orders", event);
            assertThat(received.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
            var tenant = createTenant(database);
            execute(
                    database,
                    "create table " + tenant + ".doudou_outbox as select * from doudou_outbox");
            database.transaction(() -> {
                choose(database, tenant);
                outbox.publish("orders", event);
                outbox.after(Duration.ofMillis(1)).publish("orders", event);
            });
            assertThat(received.tryAcquire(2, 1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void eventsFromATenantsSchemaAreDeliveredOnAServer(Dialect dialect)
            throws InterruptedException {
        eventsFromATenantsSchemaAreDelivered(dialect);
    }

    private static String createTenant(Database database) {
        var tenant = "t" + UUID.randomUUID().toString().replace("-", "");
        execute(database, "create schema " + tenant);
        execute(database, "create table note as select 'main' as owner");
        execute(database, "create table " + tenant + ".note as select 'tenant' as owner");
        return tenant;
    }

    private static void choose(Database database, String tenant) {
        database.jdbc(connection -> {
            connection.setCatalog(tenant);
            connection.setSchema(tenant);
            return true;
        });
    }

    private static String owner(Database database) {
        return String.valueOf(database.jooq().fetchValue("select owner from note"));
    }
}
