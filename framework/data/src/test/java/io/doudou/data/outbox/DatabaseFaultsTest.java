package io.doudou.data.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Dialect;
import io.doudou.data.outbox.CountingNode.Release;
import io.doudou.data.outbox.FaultyCluster.Trouble;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Every accepted event is handled, although the database or a node fails without a sign. */
class DatabaseFaultsTest {

    /** The commit of release 0.2.0. */
    private static final String PREVIOUS_RELEASE = "991f2194";

    private final long seed = Long.getLong("seed", 49);

    /** Each fault once; the soak has all of them on both servers. */
    @Test
    @Tag("system")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void everyEventIsAccountedFor() throws Exception {
        together(
                () -> run(Dialect.POSTGRES, Trouble.SILENCE, Trouble.FAILOVER),
                () -> run(Dialect.MARIADB, Trouble.FROZEN_NODE, Trouble.FAILOVER));
    }

    private int run(Dialect dialect, Trouble... troubles) throws Exception {
        try (var cluster = new FaultyCluster(dialect, seed)) {
            cluster.add("a", "orders", Release.TODAY);
            cluster.add("b", "orders", Release.TODAY);
            for (var trouble : shuffled(troubles, new Random(seed))) {
                cluster.suffer(trouble);
            }
            return cluster.accountForEveryEvent();
        }
    }

    /** The part {@code database} of {@code dev/soak}, which sets the properties. */
    @Test
    @Tag("long")
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void alsoBesideAnotherProgramAndThePreviousRelease(@TempDir Path earlier) throws Exception {
        EarlierOutbox.compile(PREVIOUS_RELEASE, earlier).close();
        together(() -> soak(Dialect.POSTGRES, earlier), () -> soak(Dialect.MARIADB, earlier));
    }

    private int soak(Dialect dialect, Path earlier) throws Exception {
        double minutes = Double.parseDouble(System.getProperty("soak.minutes", "0"));
        var end = Ticker.system().now().plusSeconds(Math.round(minutes * 60));
        var random = new Random(seed);
        try (var cluster = new FaultyCluster(dialect, seed)) {
            cluster.add("a", "orders", Release.TODAY);
            cluster.add("b", "orders", Release.TODAY);
            cluster.add("previous", "orders", Release.earlier("0.2.0", earlier));
            cluster.add("other", "mails", Release.TODAY);
            do {
                for (var trouble : shuffled(Trouble.values(), random)) {
                    report(dialect, trouble, cluster.suffer(trouble));
                }
            } while (Ticker.system().now().isBefore(end));
            int events = cluster.accountForEveryEvent();
            System.out.printf("%s, seed %d: all %d events were handled%n", dialect, seed, events);
            return events;
        }
    }

    private static void report(Dialect dialect, Trouble trouble, Duration time) {
        boolean isSlow = time.toSeconds() >= trouble.seconds;
        var line =
                "%s%s got over %s in %d ms"
                        .formatted(isSlow ? "SLOW: " : "", dialect, trouble, time.toMillis());
        System.out.println(line);
        assertThat(isSlow && Boolean.getBoolean("soak.timed")).as(line).isFalse();
    }

    private static List<Trouble> shuffled(Trouble[] troubles, Random random) {
        var order = new ArrayList<>(List.of(troubles));
        Collections.shuffle(order, random);
        return order;
    }

    /** Both mostly wait, each time with a limit; both have closed their servers at the end. */
    private static void together(Callable<Integer> first, Callable<Integer> second)
            throws Exception {
        try (var threads = Executors.newFixedThreadPool(2)) {
            for (var events : threads.invokeAll(List.of(first, second))) {
                assertThat(events.get()).isPositive();
            }
        }
    }
}
