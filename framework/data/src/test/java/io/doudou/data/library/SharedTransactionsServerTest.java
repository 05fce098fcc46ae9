package io.doudou.data.library;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Dialect;
import io.doudou.fault.Cancelled;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Runs the contract on database servers. */
@Tag("system")
@ParameterizedClass
@EnumSource(names = {"MARIADB", "POSTGRES"})
class SharedTransactionsServerTest extends SharedTransactionsContract {

    @Test
    void anInterruptedStatementHasTheCancellationAsItsCause() {
        boolean isPostgres = dialect == Dialect.POSTGRES;
        var sleep = isPostgres ? "select pg_sleep(100)" : "select sleep(100)";
        var running =
                isPostgres
                        ? "select 1 from pg_stat_activity where query = ?"
                        : "select 1 from information_schema.processlist where info = ?";
        var call = new FutureTask<>(() -> jdbc.queryForList(sleep));
        var thread = Thread.startVirtualThread(call);
        eventually(() -> !jdbc.queryForList(running, sleep).isEmpty());
        thread.interrupt();
        assertThatThrownBy(() -> call.get(1, TimeUnit.MINUTES))
                .cause()
                .cause()
                .hasCauseInstanceOf(Cancelled.class);
    }
}
