package io.doudou.data.inbox;

import static io.doudou.data.inbox.Keys.call;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Relay;
import io.doudou.data.sql.Jdbc;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Future;

/** The connection to PostgreSQL breaks during a commit, which a trigger holds up. */
@Tag("system")
class LostCommitTest {

    private static final String TABLES =
            """
            create table payment (n int);
            create function hold() returns trigger language plpgsql as
                'begin perform pg_advisory_xact_lock(1); return null; end';
            create constraint trigger hold after insert on payment initially deferred
                for each row execute function hold();
            select pg_advisory_lock(1)\
            """;

    private static final String WAITERS =
            "select count(*) from pg_stat_activity where wait_event = 'advisory' and datname ="
                    + " current_database()";

    @AutoClose private Connection observer;
    @AutoClose private Relay relay;
    @AutoClose private Database database;
    @AutoClose private Inbox inbox;
    private Future<String> first;

    @Test
    void aCommitThatHasSucceededYieldsItsResult() throws Exception {
        beginCommit(10);
        // Leaves an idle connection, which breaks too.
        database.jdbc(on -> Jdbc.number(on, "select 1"));
        relay.silenceOpen();
        finishCommit();
        relay.cutOpen();
        assertThat(Bounded.result(first)).isEqualTo("repeated paid");
    }

    @Test
    void oneThatIsUnderWayIsLeftToTheNextAttempt() throws Exception {
        // The next attempt must not borrow an idle connection that the relay has cut too.
        beginCommit(1);
        relay.cutOpen();
        assertThat(Bounded.result(first)).isEqualTo("still running");
        finishCommit();
        assertThat(pay()).isEqualTo("repeated paid");
    }

    private void beginCommit(int connections) throws Exception {
        var url = Databases.create(Dialect.POSTGRES);
        observer = DriverManager.getConnection(url);
        Jdbc.execute(observer, TABLES);
        relay = new Relay(url);
        database =
                Database.of(
                        Settings.none()
                                .with(DatabaseOptions.URL, relay.url())
                                .with(DatabaseOptions.CONNECTIONS_MAX, connections));
        inbox = Inbox.of(database);
        first = Bounded.started(this::pay);
        eventually(() -> Jdbc.number(observer, WAITERS) == 1);
    }

    private String pay() throws Exception {
        return Keys.run(
                inbox,
                call("a"),
                () -> {
                    database.jdbc(on -> Jdbc.update(on, "insert into payment values (1)"));
                    return "paid";
                });
    }

    private void finishCommit() throws SQLException {
        Jdbc.execute(observer, "select pg_advisory_unlock(1)");
        eventually(() -> Jdbc.number(observer, "select count(*) from payment") == 1);
    }
}
