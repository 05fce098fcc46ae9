package io.doudou.data;

import static io.doudou.data.Dialect.POSTGRES;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.doudou.data.engine.ServerEngine;
import io.doudou.option.Settings;
import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Each wait for a silent server ends, and none for a server that works. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SilentConnectionsTest {

    /** Longer than the limit of a login, and than a silent connection lasts. */
    private static final int LONG_SECONDS = 12;

    /** These only wait, so they run together. */
    @Test
    void silenceEndsAWaitAndALongStatementDoesNot() throws Exception {
        var cases = new ArrayList<Callable<Boolean>>();
        for (var dialect : List.of(POSTGRES, Dialect.MARIADB, Dialect.MYSQL)) {
            cases.add(
                    on(dialect, "", SilentConnectionsTest::aSilentTransactionEndsAndFreesItsLocks));
            cases.add(on(dialect, "", SilentConnectionsTest::aLongStatementGoesOn));
            cases.add(on(dialect, "", SilentConnectionsTest::aSilentLoginIsRepeated));
            cases.add(on(dialect, "", SilentConnectionsTest::aSilentLoginOfMigrationsEnds));
            cases.add(on(dialect, "", SilentConnectionsTest::aLongMigrationGoesOn));
            cases.add(on(dialect, "&socketTimeout=0", SilentConnectionsTest::aTimeoutHolds));
        }
        cases.add(() -> aSilentSetUpIsRepeated(Dialect.MARIADB, ""));
        cases.add(() -> aSilentSetUpIsRepeated(POSTGRES, ""));
        cases.add(() -> aSilentSetUpIsRepeated(POSTGRES, "&loginTimeout=60"));
        cases.add(on(POSTGRES, "", SilentConnectionsTest::aListenerGoesOn));
        cases.add(on(POSTGRES, "&loginTimeout=60", SilentConnectionsTest::aLargeWriteEnds));
        cases.add(
                on(
                        POSTGRES,
                        "&socketTimeout=77",
                        (_, database) ->
                                assertThat(database.<Integer>jdbc(Connection::getNetworkTimeout))
                                        .isEqualTo(77_000)));
        Bounded.all(cases);
    }

    private static void aSilentTransactionEndsAndFreesItsLocks(Relay relay, Database database) {
        assertThatExceptionOfType(DatabaseUnavailable.class)
                .isThrownBy(() -> fallSilentIn(Transaction.PLAIN, relay, database))
                .withStackTraceContaining("of silence");
        execute(database, "insert into seat values (1)");
    }

    private static void aTimeoutHolds(Relay relay, Database database) {
        var terms = Transaction.PLAIN.within(Duration.ofSeconds(2));
        assertThatExceptionOfType(TransactionTimedOut.class)
                .isThrownBy(() -> fallSilentIn(terms, relay, database));
        execute(database, "insert into seat values (1)");
    }

    private static void fallSilentIn(Transaction terms, Relay relay, Database database) {
        execute(database, "create table seat (id int primary key)");
        database.transaction(
                terms,
                () -> {
                    execute(database, "insert into seat values (1)");
                    relay.silenceOpen();
                    execute(database, "insert into seat values (2)");
                });
    }

    private static void aLargeWriteEnds(Relay relay, Database database) {
        assertThatExceptionOfType(OutcomeUnknown.class)
                .isThrownBy(() ->
                        database.jdbc(connection -> {
                            try (var query = connection.prepareStatement("select length(?)")) {
                                query.setBytes(1, new byte[16 << 20]);
                                relay.silenceOpen();
                                return query.execute();
                            }
                        }));
    }

    private static void aLongStatementGoesOn(Relay relay, Database database) {
        sleep(database, LONG_SECONDS);
        assertThat(relay.accepted()).as("the server was asked").isGreaterThan(1);
    }

    private static void aListenerGoesOn(Relay relay, Database database) {
        var notifications =
                database.jdbc(connection ->
                        connection
                                .unwrap(PGConnection.class)
                                .getNotifications(LONG_SECONDS * 1000));
        assertThat(notifications).isNullOrEmpty();
    }

    private static void aSilentLoginIsRepeated(Relay relay, Database first) {
        execute(first, "create table seat (id int)");
        int before = relay.accepted();
        var mend = relay.silenceNew();
        try (var second = open(relay.url(), 1)) {
            eventually(() -> relay.accepted() > before);
            mend.run();
            execute(second, "select * from seat");
        }
    }

    /** The pool opens its connections on one thread, so this wait would hold up all later ones. */
    private static boolean aSilentSetUpIsRepeated(Dialect dialect, String parameters)
            throws Exception {
        try (var relay = new Relay(Databases.create(dialect) + parameters)) {
            relay.silenceAt(((ServerEngine) dialect.engine()).identityQuery());
            try (var database = open(relay.url(), 1)) {
                execute(database, "create table seat (id int)");
                assertThat(relay.hasSilent()).isTrue();
                assertThat(database.<Integer>jdbc(Connection::getNetworkTimeout)).isZero();
            }
        }
        return true;
    }

    private static void aSilentLoginOfMigrationsEnds(Relay relay, Database database) {
        execute(database, "select 1");
        relay.leadTo();
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> connectAsFlyway(relay).close());
    }

    private static void aLongMigrationGoesOn(Relay relay, Database database) {
        try (var connection = connectAsFlyway(relay);
                var statement = connection.createStatement()) {
            statement.execute(sleeping(database, LONG_SECONDS));
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }

    private static Connection connectAsFlyway(Relay relay) throws SQLException {
        return DriverManager.getConnection(
                DriverLimits.withLoginLimit(new DatabaseAddress(relay.url(), "", "")).url());
    }

    @Test
    @Tag("long")
    void aLongStatementGoesOnBehindALoadBalancer() throws Exception {
        try (var first = DatabaseServer.postgres();
                var second = DatabaseServer.postgres();
                var relay = new Relay(first.newDatabase())) {
            second.newDatabase();
            relay.leadTo(first.port(), second.port());
            try (var database = open(relay.url(), 4)) {
                eventually(() -> relay.accepted() >= 4);
                relay.leadTo(second.port());
                Callable<Integer> statement =
                        () -> database.jooq().fetch(sleeping(database, LONG_SECONDS)).size();
                assertThat(Bounded.all(Collections.nCopies(4, statement))).containsOnly(1);
            }
        }
    }

    @Test
    @Tag("long")
    void theSameHoldsWithWeakerEvidence(@TempDir Path first, @TempDir Path second)
            throws Exception {
        try (var busy = new PgBouncer(first);
                var idle = new PgBouncer(second);
                var other = DatabaseServer.postgres()) {
            Bounded.all(
                    List.of(
                            on(busy.url(), 1, (_, database) -> sleep(database, 40)),
                            on(idle.url(), 1, SilentConnectionsTest::aTransactionEnds),
                            on(
                                    POSTGRES,
                                    "",
                                    (relay, database) -> {
                                        execute(database, "select 1");
                                        relay.leadTo();
                                        aTransactionEnds(relay, database);
                                    }),
                            on(
                                    Databases.create(POSTGRES)
                                            .replaceFirst("test_\\d+", "postgres"),
                                    1,
                                    (relay, database) -> {
                                        execute(database, "select 1");
                                        relay.leadTo(other.port());
                                        aTransactionEnds(relay, database);
                                    }),
                            on(
                                    Databases.create(POSTGRES),
                                    20,
                                    SilentConnectionsTest::idleConnectionsAreReplacedTogether)));
        }
    }

    private static void aTransactionEnds(Relay relay, Database database) {
        assertThatExceptionOfType(DatabaseUnavailable.class)
                .isThrownBy(() ->
                        database.transaction(() -> {
                            relay.silenceOpen();
                            execute(database, "select 1");
                        }))
                .withStackTraceContaining("of silence");
    }

    /** To test each for five seconds would take longer than a call waits. */
    private static void idleConnectionsAreReplacedTogether(Relay relay, Database database) {
        eventually(() -> relay.accepted() >= 20);
        database.transaction(() -> sleep(database, 2));
        database.jdbc(_ -> {
            relay.silenceOpen();
            execute(database, "select 1");
            return true;
        });
    }

    private static void sleep(Database database, int seconds) {
        execute(database, sleeping(database, seconds));
    }

    private static String sleeping(Database database, int seconds) {
        return "select %ssleep(%s)".formatted(database.dialect() == POSTGRES ? "pg_" : "", seconds);
    }

    static void execute(Database database, String sql) {
        database.jdbc(connection -> {
            try (var statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    static Database open(String url, int connections) {
        return Database.of(
                Settings.none()
                        .with(DatabaseOptions.URL, url)
                        .with(DatabaseOptions.CONNECTIONS_MAX, connections)
                        .with(DatabaseOptions.CONNECTION_TIMEOUT, Duration.ofMinutes(1)));
    }

    private static Callable<Boolean> on(
            Dialect dialect, String parameters, BiConsumer<Relay, Database> steps) {
        return on(Databases.create(dialect) + parameters, 1, steps);
    }

    private static Callable<Boolean> on(
            String url, int connections, BiConsumer<Relay, Database> steps) {
        return () -> {
            try (var relay = new Relay(url);
                    var database = open(relay.url(), connections)) {
                steps.accept(relay, database);
                return true;
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(url, failure);
            }
        };
    }
}
