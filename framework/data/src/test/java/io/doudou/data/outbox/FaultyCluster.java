package io.doudou.data.outbox;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.toSet;

import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.PostgresStandby;
import io.doudou.data.Relay;
import io.doudou.data.outbox.CountingNode.Release;
import io.doudou.testkit.DatabaseServer;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * {@link CountingNode}s that reach one database through a relay, and the faults that befall them.
 */
final class FaultyCluster implements AutoCloseable {

    /** The faults, with the seconds after which an idle machine must have got over each. */
    enum Trouble {
        /** Until each node writes again. */
        SILENCE(30),
        /** Until the other nodes handle new events. */
        FROZEN_NODE(30),
        /** From the address leading to a writable server, until each node writes again. */
        FAILOVER(15);

        final int seconds;

        Trouble(int seconds) {
            this.seconds = seconds;
        }
    }

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Dialect dialect;
    private final long seed;
    private final DatabaseServer server;
    private final Relay relay;
    private final List<CountingNode> nodes = new ArrayList<>();
    private final List<PostgresStandby> standbys = new ArrayList<>();

    FaultyCluster(Dialect dialect, long seed) throws IOException {
        this.dialect = dialect;
        this.seed = seed;
        boolean isPostgres = dialect == Dialect.POSTGRES;
        this.server = isPostgres ? DatabaseServer.postgres() : DatabaseServer.mariaDb();
        this.relay = new Relay(isPostgres ? server.newDatabase() : Databases.ofPlainUser(server));
        execute("create table seen (event varchar(40))");
    }

    /** Returns when an event of the new node was handled. */
    void add(String name, String topic, Release release) {
        var node = new CountingNode(name, topic, relay.url(), release, seed + nodes.size());
        nodes.add(node);
        awaitHandling(List.of(node));
    }

    /** Returns when all nodes work again, with the time that {@link Trouble} limits. */
    Duration suffer(Trouble trouble) throws Exception {
        var time =
                switch (trouble) {
                    case SILENCE -> fallSilent();
                    case FROZEN_NODE -> freeze();
                    case FAILOVER -> dialect == Dialect.POSTGRES ? promote() : refuseWrites();
                };
        awaitHandling(nodes);
        // The nodes have got over it. Repeated silences would use up the server's connections.
        relay.cutSilent();
        return time;
    }

    private Duration fallSilent() {
        relay.silenceOpen();
        return awaitNew("accepted");
    }

    private Duration freeze() throws IOException, InterruptedException {
        nodes.getFirst().freeze();
        var time = awaitHandling(nodes.subList(1, nodes.size()));
        nodes.getFirst().thaw();
        return time;
    }

    /** The former primary stays up and keeps its connections, as after a switchover. */
    private Duration promote() throws Exception {
        var standby =
                new PostgresStandby(standbys.isEmpty() ? server.port() : standbys.getLast().port());
        standbys.add(standby);
        execute("alter system set default_transaction_read_only = on", "select pg_reload_conf()");
        awaitNew("failed");
        standby.promote();
        relay.leadTo(standby.port());
        return awaitNew("accepted");
    }

    private Duration refuseWrites() {
        server.execute("set global read_only = 1");
        awaitNew("failed");
        server.execute("set global read_only = 0");
        return awaitNew("accepted");
    }

    /** Asserts that each accepted event is handled, and returns their number. */
    int accountForEveryEvent() throws IOException {
        for (var node : nodes) {
            node.stopPublishing();
        }
        var accepted = said("accepted");
        await("each accepted event is handled", () -> said("handled").containsAll(accepted));
        assertThat(said("refused")).as("errors that advise against a retry").isEmpty();
        try (var database = Database.at(relay.url())) {
            var sql = new OutboxSql(database);
            assertThat(sql.query("select event from seen", row -> row.getString(1)))
                    .containsAll(accepted);
            await(
                    "no delivery or dead letter is left",
                    () -> sql.number("select 1 from doudou_outbox_delivery").isEmpty());
        }
        return accepted.size();
    }

    /** Waits for two lines of each node, because the first may be about an earlier moment. */
    private Duration awaitNew(String word) {
        var before = nodes.stream().map(node -> node.said(word).size()).toList();
        return await(
                "each node has " + word + " an event",
                () ->
                        IntStream.range(0, nodes.size())
                                .allMatch(i -> nodes.get(i).said(word).size() > before.get(i) + 1));
    }

    private Duration awaitHandling(List<CountingNode> publishers) {
        var earlier = said("accepted");
        return await(
                "new events are handled",
                () -> {
                    var handled = new HashSet<>(said("handled"));
                    handled.removeAll(earlier);
                    return publishers.stream()
                            .noneMatch(
                                    node -> Collections.disjoint(node.said("accepted"), handled));
                });
    }

    private Duration await(String what, BooleanSupplier condition) {
        var ticker = Ticker.system();
        long start = ticker.nanos();
        try {
            eventually(
                    PATIENCE,
                    () -> {
                        // Reading all logs takes the processor from the nodes.
                        ticker.sleep(Duration.ofMillis(200));
                        return condition.getAsBoolean();
                    });
        } catch (AssertionError | InterruptedException late) {
            throw new AssertionError(
                    "%s, seed %s: not true that %s\n%s".formatted(dialect, seed, what, nodes),
                    late);
        }
        return Duration.ofNanos(ticker.nanos() - start);
    }

    private Set<String> said(String word) {
        return nodes.stream().flatMap(node -> node.said(word).stream()).collect(toSet());
    }

    private void execute(String... statements) {
        try (var connection = DriverManager.getConnection(relay.url());
                var statement = connection.createStatement()) {
            for (var sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException failure) {
            throw new AssertionError(failure);
        }
    }

    @Override
    public void close() throws IOException {
        try (server;
                relay) {
            nodes.forEach(CountingNode::close);
            for (var standby : standbys) {
                standby.close();
            }
        }
    }
}
