package io.doudou.data.context;

import static io.doudou.data.context.TillNode.status;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.CallScope;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Callers hang up at random during transfers that have no transaction. */
class TransfersTest {

    private static final long SEED = Long.getLong("seed", new Random().nextLong());
    private static final int ACCOUNTS = 10;
    private static final int BALANCE = 100;
    private static final int CALLERS = 4;
    private static final int HANG_UPS_MIN = 50;
    private static final int PAUSE_NANOS = 3_000_000;

    private final AtomicInteger abandoned = new AtomicInteger();

    @Test
    void theSumOfTheAccountsStays() throws Exception {
        hangUp(Dialect.H2, Duration.ZERO);
    }

    /** The part {@code transfers} of {@code dev/soak}, which sets the property. */
    @Test
    @Tag("long")
    @Timeout(86_400)
    void theSameHoldsOnPostgres() throws Exception {
        double minutes = Double.parseDouble(System.getProperty("soak.minutes", "0"));
        hangUp(Dialect.POSTGRES, Duration.ofSeconds(Math.round(minutes * 60)));
    }

    private void hangUp(Dialect dialect, Duration time) throws Exception {
        var url = Databases.create(dialect);
        try (var witness = Database.at(url)) {
            Tables.update(witness, Posting.class);
            var accounts = PostingDao.of(witness);
            IntStream.range(0, ACCOUNTS).forEach(id -> accounts.insert(new Posting(id, BALANCE)));
            // Closing the node waits for the transfers that have lost their callers.
            try (var node = new TillNode(url, Map.of(), this::transfer)) {
                var random = new Random(SEED);
                var end = Ticker.system().now().plus(time);
                eventually(() -> round(node, random) >= HANG_UPS_MIN);
                while (Ticker.system().now().isBefore(end)) {
                    round(node, random);
                }
            }
            assertThat(accounts.selectAll().stream().mapToInt(Posting::amount).sum())
                    .as("seed %d", SEED)
                    .isEqualTo(ACCOUNTS * BALANCE);
        }
        System.out.printf(
                "TRANSFERS: the sum stayed, although %s callers left before their credit%n",
                abandoned);
    }

    private int round(TillNode node, Random random) throws Exception {
        Callable<Boolean> caller =
                () -> {
                    try (var _ = node.send("POST /write", random.nextInt(ACCOUNTS * ACCOUNTS))) {
                        LockSupport.parkNanos(random.nextInt(3 * PAUSE_NANOS));
                    }
                    return true;
                };
        Bounded.all(Collections.nCopies(CALLERS, caller));
        // A caller that waits keeps the load below the capacity.
        status(node.send("POST /write", 1));
        return abandoned.get();
    }

    private void transfer(TillNode node, int number) {
        var add = "update posting set amount = amount + ? where id = ?";
        node.database.jooq().execute(add, -1, number / ACCOUNTS);
        LockSupport.parkNanos(PAUSE_NANOS);
        abandoned.addAndGet(CallScope.current().hasCallerLeft() ? 1 : 0);
        node.database.jooq().execute(add, 1, number % ACCOUNTS);
    }
}
