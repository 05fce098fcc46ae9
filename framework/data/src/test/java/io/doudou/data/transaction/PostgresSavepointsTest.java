package io.doudou.data.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.schema.Tables;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;

/** The savepoints with which PostgreSQL goes on after a failure. */
@Tag("system")
class PostgresSavepointsTest {

    /** The server has room for some 12,800 locks. */
    @Test
    void savepointsDoNotPileUpLocks() {
        try (var database = Database.at(Databases.create(Dialect.POSTGRES))) {
            Tables.update(database, Posting.class);
            var postings = PostingDao.of(database);
            var locks =
                    "select count(*) from pg_locks"
                            + " where pid = pg_backend_pid() and locktype = 'transactionid'";
            database.transaction(() -> {
                for (int id = 0; id < 100; id++) {
                    var row = new Posting(id, 0);
                    postings.upsert(row);
                    assertThatExceptionOfType(ConstraintViolated.class)
                            .isThrownBy(() -> database.transaction(() -> postings.insert(row)));
                }
                assertThat(database.jooq().fetchValue(locks)).isEqualTo(1L);
            });
        }
    }

    @Test
    void withoutThemACaughtFailureFailsItsTransaction() {
        try (var database = Database.at(Databases.create(Dialect.POSTGRES) + "&autosave=never")) {
            Tables.update(database, Posting.class);
            var postings = PostingDao.of(database);
            var actions = new ArrayList<String>();
            Database.Action<RuntimeException> catching =
                    () -> {
                        database.afterCommit(() -> actions.add("ran"));
                        postings.insert(new Posting(1, 0));
                        assertThatExceptionOfType(ConstraintViolated.class)
                                .isThrownBy(() -> postings.insert(new Posting(1, 0)));
                    };
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> database.transaction(catching))
                    .withMessageContaining("nested transaction");
            database.transaction(() -> {
                postings.insert(new Posting(2, 0));
                assertThatExceptionOfType(StatementRefused.class)
                        .isThrownBy(() -> database.transaction(catching));
            });
            assertThat(postings.select(noCondition())).containsExactly(new Posting(2, 0));
            assertThat(actions).isEmpty();
        }
    }
}
