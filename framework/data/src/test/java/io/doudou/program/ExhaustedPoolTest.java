package io.doudou.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Leaked connections are traced to the program's lines, so this test is in a package of its own.
 */
class ExhaustedPoolTest {

    @AutoClose
    private final Database database =
            Database.of(
                    Settings.ofProperties(
                            Map.of(
                                    "GDD_DB_URL",
                                    Databases.create(Dialect.H2),
                                    DatabaseOptions.CONNECTIONS_MAX.key(),
                                    "3",
                                    DatabaseOptions.CONNECTION_TIMEOUT.key(),
                                    "3s")));

    private final PostingDao postings = PostingDao.of(database);

    @BeforeEach
    void fill() {
        Tables.update(database, Posting.class);
        postings.insert(new Posting(1, 0));
    }

    @Test
    void aStreamThatWasReadToItsEndGivesItsConnectionBack() {
        var rows = new ArrayList<Posting>();
        for (int i = 0; i < 10; i++) {
            var stream = postings.stream(noCondition());
            stream.forEach(rows::add);
            assertThat(stream.next()).isNull();
        }
        assertThat(rows).hasSize(10);
    }

    @Test
    void streamsThatAreNotReadCannotKeepTheWholePool() {
        try (var oldest = postings.stream(noCondition());
                var _ = postings.stream(noCondition());
                var newest = postings.stream(noCondition())) {
            assertThatThrownBy(() -> postings.get(1L)).hasMessageContaining("by a stream");

            assertThatCode(() -> postings.get(1L)).doesNotThrowAnyException();
            assertThat(oldest.next()).isNotNull();
            assertThatThrownBy(newest::next)
                    .isInstanceOf(DatabaseUnavailable.class)
                    .hasMessageContaining(DatabaseOptions.CONNECTIONS_MAX.key());
        }
    }

    @Test
    void theErrorNamesTheLineOfJdbcCode() {
        assertThatThrownBy(() -> holdConnections(4))
                .hasMessageContaining("3 by database.jdbc running at " + getClass().getName());
    }

    private int holdConnections(int count) {
        return count == 0 ? 0 : database.jdbc(_ -> holdConnections(count - 1));
    }

    @Test
    void theErrorAndTheStatusNameTheLinesThatHoldTheConnections() throws SQLException {
        var here = " at " + getClass().getName();
        try (var _ = postings.stream(noCondition());
                var _ = database.dataSource().getConnection()) {
            database.transaction(() -> {
                var other = CompletableFuture.runAsync(() -> postings.get(1L));
                assertThat(
                                other.handle((_, failure) -> failure.getCause())
                                        .orTimeout(1, TimeUnit.MINUTES)
                                        .join())
                        .isInstanceOf(DatabaseUnavailable.class)
                        .hasMessageContainingAll(
                                "the pool is exhausted",
                                "1 by a stream opened" + here,
                                "1 by a library's session opened" + here,
                                "1 by a transaction running" + here)
                        .cause()
                        .hasFieldOrPropertyWithValue("SQLState", "PX001");
                assertThat(database.workers().toString()).contains("a stream opened" + here);
            });
        }
        assertThat(database.workers()).allMatch(each -> each.failingSince().isEmpty());
    }
}
