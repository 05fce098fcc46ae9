package io.doudou.data;

import static io.doudou.data.SilentConnectionsTest.execute;
import static io.doudou.data.SilentConnectionsTest.open;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** A read-only server is an outage for a program that writes, and none for one that reads. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class FailoverTest {

    private static final String WRITE = "insert into seat values (1)";

    @Test
    void thePoolFollowsTheAddressToAPromotedStandby() throws Exception {
        try (var primary = DatabaseServer.postgres();
                var relay = new Relay(primary.newDatabase());
                var database = open(relay.url(), 2)) {
            execute(database, "create table seat (id int)");
            try (var standby = new PostgresStandby(primary.port())) {
                aReplicaIsHealthy(relay.url().replaceFirst(":\\d+/", ":" + standby.port() + "/"));
                primary.execute("alter system set default_transaction_read_only = on");
                primary.execute("select pg_reload_conf()");
                eventually(() -> !writes(database));
                standby.promote();
                assertOutageUntil(() -> relay.leadTo(standby.port()), database);
            }
        }
    }

    private static void aReplicaIsHealthy(String url) throws SQLException {
        try (var replica = open(url, 1);
                var declared = open(url + "&readOnly=true", 1)) {
            execute(replica, "select * from seat");
            assertThatExceptionOfType(DatabaseUnavailable.class)
                    .isThrownBy(() -> execute(replica, WRITE));
            eventually(
                    () -> replica.workers().stream().anyMatch(it -> it.failingSince().isPresent()));
            replica.ping();
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> execute(declared, WRITE));
        }
    }

    @Test
    void aReadOnlyMariaDbIsAnOutage() {
        try (var server = DatabaseServer.mariaDb()) {
            aReadOnlyServerIsAnOutage(server);
        }
    }

    @Test
    @Tag("long")
    void aReadOnlyMySqlIsAnOutage() {
        try (var server = DatabaseServer.mySql()) {
            aReadOnlyServerIsAnOutage(server);
        }
    }

    private static void aReadOnlyServerIsAnOutage(DatabaseServer server) {
        try (var database = open(Databases.ofPlainUser(server), 2)) {
            execute(database, "create table seat (id int)");
            assertThatExceptionOfType(DatabaseUnavailable.class)
                    .as("the commit")
                    .isThrownBy(() ->
                            database.transaction(() -> {
                                execute(database, WRITE);
                                server.execute("set global read_only = 1");
                            }));
            assertOutageUntil(() -> server.execute("set global read_only = 0"), database);
        }
    }

    private static void assertOutageUntil(Runnable mend, Database database) {
        assertThatExceptionOfType(DatabaseUnavailable.class)
                .isThrownBy(() -> database.jooq().execute(WRITE));
        assertThatExceptionOfType(DatabaseUnavailable.class)
                .isThrownBy(() -> database.transaction(() -> execute(database, WRITE)));
        execute(database, "select * from seat");
        eventually(() -> catchThrowable(database::ping) != null);
        assertThatThrownBy(database::ping).hasMessageContaining("read-only");
        mend.run();
        eventually(() -> catchThrowable(database::ping) == null);
        eventually(() -> writes(database));
    }

    private static boolean writes(Database database) {
        return catchThrowable(() -> execute(database, WRITE)) == null;
    }

    @Test
    void aReadOnlyModeThatTheProgramAskedForIsNoOutage() {
        try (var database = open(Databases.create(Dialect.POSTGRES), 1)) {
            execute(database, "create table seat (id int)");
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() ->
                            database.transaction(() ->
                                    execute(database, "set transaction read only; " + WRITE)));
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() ->
                            database.jdbc(connection -> {
                                connection.setReadOnly(true);
                                connection.setAutoCommit(false);
                                return database.jooq().execute(WRITE);
                            }));
        }
    }
}
