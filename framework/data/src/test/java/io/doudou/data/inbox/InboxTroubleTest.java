package io.doudou.data.inbox;

import static io.doudou.data.inbox.Keys.call;
import static io.doudou.data.inbox.Keys.event;
import static io.doudou.data.inbox.Keys.run;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.once.OnceScope;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.StatementRefused;
import io.doudou.data.Transaction;
import io.doudou.data.TransactionConflict;
import io.doudou.data.sql.Jdbc;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/** The inbox with wrong settings, careless handlers, and databases that do not let it work. */
@Isolated("counts the lines of a logger that all tests share")
class InboxTroubleTest {

    @TempDir private Path folder;
    @AutoClose private final Database database = Database.at(Databases.create(Dialect.H2));

    @Test
    void readOnlyTransactionsAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Inbox.of(database, Transaction.PLAIN.readOnly()))
                .withMessageContaining("read-only");
    }

    @Test
    void aWriteThroughAnotherDatabaseIsReportedButAReadIsNot() throws Exception {
        try (var other = Database.at(Databases.create(Dialect.H2));
                var inbox = Inbox.of(database);
                var log = new LogLines("io.doudou.data")) {
            execute(other, "create table audit (n int)");
            run(inbox, call("read"), () -> execute(other, "select * from audit"));
            assertThat(log.with("another Database")).isEmpty();
            run(inbox, call("write"), () -> execute(other, "insert into audit values (1)"));
            assertThat(log.with("another Database")).hasSize(1);
        }
    }

    @Test
    void anH2FileThatNeedsQuotesIsNamedWithItsCure() {
        var url = "jdbc:h2:" + folder.resolve("own");
        try (var own = Database.at(url);
                var inbox = Inbox.of(own)) {
            assertThatThrownBy(() -> run(inbox, call("a"), () -> "ok"))
                    .hasMessageContaining("DATABASE_TO_LOWER=TRUE");
        }
    }

    @Test
    void aHandlerMayChooseAnotherSchema() throws Exception {
        execute(database, "create schema tenant");
        try (var inbox = Inbox.of(database)) {
            Callable<String> handler = () -> execute(database, "set schema tenant");
            assertThat(run(inbox, call("a"), handler)).isEqualTo("done ok");
            assertThat(run(inbox, call("a"), handler)).isEqualTo("repeated ok");
        }
    }

    @Test
    void aHandlerThatDeletesItsKeyIsRolledBack() {
        try (var inbox = Inbox.of(database)) {
            Callable<String> handler = () -> execute(database, "delete from doudou_inbox");
            assertThatThrownBy(() -> run(inbox, call("a"), handler))
                    .hasMessageContaining("vanished from doudou_inbox");
        }
    }

    @Test
    void anUnknownOutcomeInTheHandlerIsItsOwnFailure() {
        var failure = new OutcomeUnknown("of another database", null);
        Callable<String> handler =
                () -> {
                    throw failure;
                };
        try (var inbox = Inbox.of(database)) {
            assertThatThrownBy(() -> run(inbox, call("a"), handler)).isSameAs(failure);
        }
    }

    @Test
    void theSettingsChooseHowLongKeysAreKept() throws Exception {
        var settings =
                Settings.none()
                        .with(DatabaseOptions.URL, Databases.create(Dialect.H2))
                        .with(DatabaseOptions.INBOX_CALL_TTL, Duration.ofHours(100))
                        .with(DatabaseOptions.INBOX_EVENT_TTL, Duration.ofHours(1));
        try (var own = Database.of(settings);
                var inbox = Inbox.of(own)) {
            run(inbox, event("a"), () -> "");
            run(inbox, call("a"), () -> "");
            var hours = "select (max(expires_at) - min(expires_at)) / 3600000 from doudou_inbox";
            assertThat(own.<Long>jdbc(on -> Jdbc.number(on, hours))).isEqualTo(99);
        }
    }

    @Test
    void theKeyOfAReceiversCallIsKeptAsLongAsItsEventAndARandomOneIsNot() throws Exception {
        try (var own = Database.at(Databases.create(Dialect.H2));
                var inbox = Inbox.of(own)) {
            var derived = new AtomicReference<>("");
            run(
                    inbox,
                    event("a"),
                    () ->
                            OnceScope.current()
                                    .orElseThrow()
                                    .slots("POST /pay")
                                    .orElseThrow()
                                    .call(derived::getAndSet, _ -> false));
            var days =
                    "select round((max(expires_at) - min(expires_at)) / 86400000.0) from"
                            + " doudou_inbox";

            run(inbox, call(derived.get()), () -> "");
            assertThat(own.<Long>jdbc(on -> Jdbc.number(on, days))).isZero();
            run(inbox, call(UUID.randomUUID().toString()), () -> "");
            assertThat(own.<Long>jdbc(on -> Jdbc.number(on, days))).isEqualTo(13);
        }
    }

    @Test
    void aTableThatCannotBeCreatedFailsCallsAndHealthWithAdvice() throws Exception {
        var file = Files.createFile(folder.resolve("shop.db"));
        try (var readOnly = Database.at("jdbc:sqlite:file:" + file + "?mode=ro");
                var inbox = Inbox.of(readOnly)) {
            assertThatThrownBy(() -> run(inbox, call("a"), () -> ""))
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContainingAll("doudou_inbox", "by a migration");
            var check = inbox.checks().getFirst();
            assertThat(check.critical()).isTrue();
            assertThatThrownBy(() -> check.inspection().look(null))
                    .hasMessageContaining("by a migration");
            eventually(() -> inbox.workers().getFirst().failingSince().isPresent());
        }
    }

    @Test
    void aLockedSqliteDelaysTheTableAndIsNotTakenForARepeat() throws Exception {
        var url = "jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=50";
        try (var sqlite = Database.at(url);
                var writer = DriverManager.getConnection(url)) {
            execute(sqlite, "create table orders (id integer)");
            Jdbc.execute(writer, "begin immediate");
            try (var inbox = Inbox.of(sqlite)) {
                assertThatThrownBy(() -> run(inbox, call("a"), () -> ""))
                        .isInstanceOf(DatabaseUnavailable.class);
                eventually(() -> inbox.workers().getFirst().failingSince().isPresent());
                Jdbc.execute(writer, "rollback");
                eventually(() -> inbox.workers().getFirst().failingSince().isEmpty());
                Jdbc.execute(writer, "begin immediate");
                assertThatThrownBy(() -> run(inbox, call("a"), () -> ""))
                        .isInstanceOf(TransactionConflict.class);
            }
        }
    }

    private static String execute(Database database, String sql) {
        database.jdbc(connection -> Jdbc.execute(connection, sql));
        return "ok";
    }
}
