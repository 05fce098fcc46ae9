package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;

/** A DAO that is created after startup is compared with the database too. */
class LaterDaoTest {

    @Test
    void itsMissingColumnIsNamedAndTheNodeStaysReady() {
        try (var database = Database.at(Databases.create(Dialect.H2));
                var log = new LogLines(Dao.class)) {
            database.jooq().execute("create table label (code varchar(3), version int)");
            database.tables().require(database.statements());

            var _ = LabelDao.of(database);
            database.tables().require(database.statements());

            assertThat(log.with("lacks the column label.text: write a migration")).hasSize(1);
        }
    }
}
