package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.engine.Backend;
import io.doudou.data.engine.ServerEngine;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.DriverManager;
import java.sql.SQLException;

/** A session is ended only if it is surely that of the closed connection. */
@Tag("system")
class OrphansTest {

    private final Orphans orphans = new Orphans();

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aLaterSessionWithTheSameIdStaysAndAFailureForgetsNone(Dialect dialect) throws Exception {
        var url = Databases.create(dialect);
        try (var idle = DriverManager.getConnection(url);
                var other = DriverManager.getConnection(url)) {
            var own = Backend.of(idle, (ServerEngine) dialect.engine()).orElseThrow();
            long yesterday = own.since() - 86_400;
            orphans.add(
                    new Backend(
                            own.engine(),
                            own.server(),
                            own.user(),
                            own.id(),
                            own.client(),
                            false,
                            yesterday,
                            false));
            orphans.review(other);
            assertThat(orphans.count()).isZero();
            assertThat(idle.isValid(0)).isTrue();

            orphans.add(own);
            var lost = DriverManager.getConnection(url);
            lost.close();
            assertThatThrownBy(() -> orphans.review(lost)).isInstanceOf(SQLException.class);
            assertThat(orphans.count()).isOne();
            eventually(() -> {
                orphans.review(other);
                return orphans.count() == 0;
            });
            eventually(() -> !idle.isValid(0));
        }
    }

    @Test
    void aLossAfterAnImplicitCommitHasAnUnknownOutcome() throws Exception {
        try (var relay = new Relay(Databases.create(Dialect.MARIADB));
                var database = Database.at(relay.url())) {
            assertThatThrownBy(() ->
                            database.transaction(() -> {
                                database.jooq().execute("create table seat (id int)");
                                relay.cutOpen();
                                database.jooq().execute("insert into seat values (1)");
                            }))
                    .isInstanceOf(OutcomeUnknown.class);
        }
    }
}
