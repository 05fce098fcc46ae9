package io.doudou.data.context;

import static io.doudou.data.context.TillNode.status;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.data.Bounded;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.fault.Fault;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/**
 * Crosses each guarantee with each {@link Way} to leave the thread, and each way for a call to end.
 * The caller then repeats its call at another node.
 */
class GuaranteesTest {

    private static final List<Way> WAYS = List.of(Way.values());
    private static final int OWN_ROW = 100;

    private final Queue<Way> charges = new ConcurrentLinkedQueue<>();
    private final Set<Way> begun = ConcurrentHashMap.newKeySet();
    private final Set<Way> refused = ConcurrentHashMap.newKeySet();
    private final Set<Way> runAgain = ConcurrentHashMap.newKeySet();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final CountDownLatch waiting = new CountDownLatch(WAYS.size());

    enum End {
        RETURN(true),
        HANG_UP(true),
        DEADLINE(true),
        FAULT(false),
        TIME_LIMIT(false),
        SHUTDOWN(false);

        final boolean commits;

        End(boolean commits) {
            this.commits = commits;
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachCellIsRightOrRefused(End end) throws Exception {
        check(end, Databases.create(Dialect.H2));
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource
    void eachCellIsRightOrRefusedOnPostgres(End end) throws Exception {
        check(end, Databases.create(Dialect.POSTGRES));
    }

    private void check(End end, String url) throws Exception {
        try (var bank = new TillNode(Databases.create(Dialect.H2), Map.of(), this::charge);
                var second = new TillNode(url, Map.of("BANK", bank.app.address()), this::again);
                var first =
                        new TillNode(
                                url, settings(end, bank), (node, way) -> handle(end, node, way))) {
            // Cold code could use up the short time limits.
            second.bank().read(-1);
            assertThat(status(first.send("GET /unknown", 0))).isEqualTo(404);
            callAndEnd(first, end);
            for (var way : WAYS) {
                eventually(() -> status(second.send("POST /once", way.ordinal())) < 300);
                checkCell(way, end, second.stored());
            }
        }
    }

    private void checkCell(Way way, End end, List<Long> rows) {
        assertThat(seen)
                .as("caller, tenant and trace")
                .filteredOn(it -> it.startsWith(way + " "))
                .containsExactly(way + " ada acme " + TillNode.TRACE);
        assertThat(charges).as("@Once").containsOnlyOnce(way);
        assertThat(rows).contains((long) OWN_ROW + way.ordinal());
        assertThat(rows.contains((long) way.ordinal())).as("%s joins", way).isEqualTo(way.joins);
        assertThat(refused.contains(way)).as("%s is refused", way).isEqualTo(!way.joins);
        assertThat(runAgain.contains(way))
                .as("%s runs again", way)
                .isEqualTo(!end.commits || !begun.contains(way));
    }

    private static Map<String, String> settings(End end, TillNode bank) {
        return Map.of(
                "BANK",
                bank.app.address(),
                DatabaseOptions.CONNECTIONS_MAX.key(),
                "30",
                "GDD_HTTP_LOAD_SHEDDING",
                "false",
                "GDD_GRACE_TIMEOUT",
                "50ms",
                "GDD_HTTP_REQUEST_TIMEOUT",
                end == End.TIME_LIMIT ? "1s" : "2m");
    }

    private void callAndEnd(TillNode node, End end) throws Exception {
        var timeout = end == End.DEADLINE ? "X-Request-Timeout: 500" : "";
        var requests = new ArrayList<Socket>();
        for (var way : WAYS) {
            requests.add(node.send("POST /once", way.ordinal(), timeout));
        }
        if (end == End.HANG_UP || end == End.SHUTDOWN) {
            Bounded.await(waiting);
        }
        if (end == End.SHUTDOWN) {
            node.close();
        }
        for (var request : requests) {
            switch (end) {
                case RETURN -> assertThat(status(request)).isLessThan(300);
                case FAULT -> assertThat(status(request)).isEqualTo(418);
                case DEADLINE, TIME_LIMIT ->
                        assertThat(status(request)).isGreaterThanOrEqualTo(500);
                case HANG_UP, SHUTDOWN -> request.close();
            }
        }
    }

    private void handle(End end, TillNode node, int number) throws InterruptedException {
        begun.add(WAYS.get(number));
        if (end == End.HANG_UP || end == End.DEADLINE) {
            waiting.countDown();
            TillNode.awaitLeaving();
        }
        work(node, WAYS.get(number));
        if (end == End.FAULT) {
            throw new Fault(418, "till.closed", "The till is closed.");
        }
        if (!end.commits) {
            waiting.countDown();
            TillNode.awaitInterrupt();
        }
    }

    private void again(TillNode node, int number) {
        runAgain.add(WAYS.get(number));
        work(node, WAYS.get(number));
    }

    /** A row that had escaped the rollback would make the second attempt fail for its key. */
    private void work(TillNode node, Way way) {
        node.store(OWN_ROW + way.ordinal());
        way.run(() -> {
            var trace = CallScope.current().traceParent().orElseThrow().split("-")[1];
            seen.add(way + " " + Caller.current().name() + " " + Tenant.current() + " " + trace);
            node.bank().once(way.ordinal());
            try {
                node.store(way.ordinal());
            } catch (StatementRefused refusal) {
                assertThat(refusal).hasMessageContaining("another thread than the transaction");
                refused.add(way);
            }
        });
    }

    private void charge(TillNode bank, int number) {
        if (number >= 0) {
            bank.database.afterCommit(() -> charges.add(WAYS.get(number)));
        }
    }
}
