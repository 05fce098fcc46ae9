package io.doudou.data;

import static io.doudou.data.SilentConnectionsTest.open;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.function.Supplier;

/** The limits of the framework's own transactions reach no other, and yield to the URL. */
@Tag("system")
class HousekeepingTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    POSTGRES | ""                                 | current_setting('idle_in_transaction_session_timeout') | 20s
                    POSTGRES | &options=-c%20lock_timeout%3D77s   | current_setting('lock_timeout') | 77s
                    MARIADB  | ""                                 | @@wait_timeout | 20
                    MARIADB  | &sessionVariables=wait_timeout=777 | concat(@@wait_timeout, '/', @@innodb_lock_wait_timeout) | 777/5
                    MYSQL    | ""                                 | concat(@@wait_timeout, '/', @@innodb_lock_wait_timeout) | 20/5
                    """)
    void limitsLastForOneTransaction(
            Dialect dialect, String parameter, String value, String limit) {
        try (var database = open(Databases.create(dialect) + parameter, 1)) {
            Supplier<String> read =
                    () -> String.valueOf(database.jooq().fetchValue("select " + value));
            var before = read.get();
            assertThat(Housekeeping.transaction(database, read)).isEqualTo(limit);
            assertThat(read.get()).isEqualTo(before);
            assertThat(database.transaction(() -> Housekeeping.transaction(database, read)))
                    .isEqualTo(before);
        }
    }
}
