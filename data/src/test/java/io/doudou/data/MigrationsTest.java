package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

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
    @EnumSource(Dialect.class)
    void programsThatStartTogetherApplyEachMigrationOnce(Dialect dialect) throws Exception {
        var settings = settings(Databases.create(dialect));
        Callable<Long> start = () -> rows(settings);
        try (var programs = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var rows : programs.invokeAll(Stream.generate(() -> start).limit(3).toList())) {
                assertThat(rows.get()).isEqualTo(1);
            }
        }
    }

    private static long rows(Settings settings) {
        try (var database = Database.of(settings)) {
            return database.jdbc(
                    connection -> {
                        try (var statement = connection.createStatement();
                                var count = statement.executeQuery("select count(*) from shelf")) {
                            count.next();
                            return count.getLong(1);
                        }
                    });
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
