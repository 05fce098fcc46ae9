package io.doudou.data;

import static io.doudou.data.SilentConnectionsTest.execute;
import static io.doudou.data.SilentConnectionsTest.open;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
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
                database.transaction(
                        () -> {
                            way.run();
                            assertThat(owner(database)).isEqualTo("tenant");
                        });
                assertThat(owner(database)).isEqualTo("main");
                assertThatExceptionOfType(StatementRefused.class)
                        .isThrownBy(
                                () ->
                                        database.transaction(
                                                () -> {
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
                    """)
    void otherSettingsEndWithTheirTransaction(Dialect dialect, String change, String value) {
        try (var database = open(Databases.create(dialect), 1)) {
            Supplier<Object> read = () -> database.jooq().fetchSingle("select " + value).intoList();
            var before = read.get();
            database.transaction(
                    () -> {
                        execute(database, change);
                        assertThat(read.get()).isNotEqualTo(before);
                    });
            assertThat(read.get()).isEqualTo(before);
        }
    }

    private static String createTenant(Database database) {
        var tenant = "t" + UUID.randomUUID().toString().replace("-", "");
        execute(database, "create schema " + tenant);
        execute(database, "create table note as select 'main' as owner");
        execute(database, "create table " + tenant + ".note as select 'tenant' as owner");
        return tenant;
    }

    private static void choose(Database database, String tenant) {
        database.jdbc(
                connection -> {
                    connection.setCatalog(tenant);
                    connection.setSchema(tenant);
                    return true;
                });
    }

    private static String owner(Database database) {
        return String.valueOf(database.jooq().fetchValue("select owner from note"));
    }
}
