package shop.ledger;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.data.Database;
import io.doudou.fault.Unreachable;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** PostgreSQL, Redis as registry and broker, and the nodes of the {@link Ledger} on them. */
final class LedgerCluster implements AutoCloseable {

    private static final String STREAM = "doudou:topic:ledger.paid";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final DatabaseServer postgres = DatabaseServer.postgres();
    private final ServerProcess redis = new ServerProcess("redis");
    private final int redisPort = FreePort.find();
    private final String url = postgres.newDatabase();
    private final Database database = Database.at(url);
    private final List<String> settings = new ArrayList<>();
    private final List<LedgerNode> nodes = new ArrayList<>();
    private final Application caller;

    LedgerCluster() {
        for (var table : List.of("payment", "booking")) {
            database.jooq().execute("create table " + table + " (id bigserial, number bigint)");
        }
        settings.addAll(List.of("GDD_REGISTRY=redis", "GDD_REDIS_ADDRESS=" + startRedis()));
        // A busy machine must make no wait too long, and no node seem dead or overloaded.
        settings.addAll(List.of("GDD_REDIS_TIMEOUT=1m", "GDD_CLIENT_CONNECT_TIMEOUT=1m"));
        caller =
                Application.from(settings.stream().map(LedgerCluster::flag).toArray(String[]::new));
        settings.addAll(List.of("GDD_REGISTER_TTL=5m", "GDD_HTTP_LOAD_SHEDDING=false"));
        settings.addAll(List.of("GDD_DB_CONNECTION_TIMEOUT=1m", "GDD_HTTP_FIRST_BYTE_TIMEOUT=1m"));
        settings.addAll(List.of("GDD_BROKER=redis", "GDD_DB_URL=" + url));
    }

    private String startRedis() {
        var program = new RequiredTool("redis-server", "dev/tools").require().toString();
        redis.begin(
                List.of(program, "--bind", "127.0.0.1", "--port", "" + redisPort, "--save", ""));
        redis.awaitPort(redisPort);
        return "127.0.0.1:" + redisPort;
    }

    static String flag(String setting) {
        return setting.replace("GDD_", "--").replace('_', '-').toLowerCase(Locale.ROOT);
    }

    /** Starts a node, without waiting for it. */
    LedgerNode add(List<String> program, String... more) throws IOException {
        var all = new ArrayList<>(settings);
        all.addAll(List.of(more));
        nodes.add(new LedgerNode(program, all));
        return nodes.getLast();
    }

    void awaitNodes() {
        nodes.forEach(LedgerNode::awaitStart);
    }

    /** Forgets a node that has ended, as the registry would after its time to live. */
    void remove(LedgerNode node) throws IOException, InterruptedException {
        nodes.remove(node);
        node.close();
        var entries = askRedis("hgetall", "gosd");
        for (int i = 1; i < entries.size(); i += 2) {
            if (entries.get(i).endsWith(node.address())) {
                askRedis("hdel", "gosd", entries.get(i - 1));
            }
        }
    }

    private List<String> askRedis(String... command) throws IOException, InterruptedException {
        var program = new RequiredTool("redis-cli", "dev/tools").require().toString();
        var client = new ProcessBuilder(program, "-h", "127.0.0.1", "-p", "" + redisPort);
        client.command().addAll(List.of(command));
        return Processes.run(client).successfulOutput().lines().toList();
    }

    /** Starts them once the caller has found a node. */
    Writers startWriters() {
        var ledger = LedgerServiceClient.of(caller);
        eventually(() -> isReached(ledger));
        return new Writers(ledger);
    }

    private static boolean isReached(LedgerService ledger) {
        try {
            return ledger.postPayment(new LedgerService.Payment(0)).id() > 0;
        } catch (Unreachable notYet) {
            return false;
        }
    }

    /** Each receipt names the only row of its payment, and each payment is booked once. */
    void assertAllTookEffectOnce(Writers writers) throws Exception {
        assertThat(doubled("payment")).as("doubled payments").isEmpty();
        var rows = database.jooq().fetch("select number, id from payment");
        assertThat(rows.intoMap(row -> row.get(0), row -> row.get(1)))
                .containsAllEntriesOf(writers.receipts());
        eventually(PATIENCE, () -> numbers("select id from doudou_outbox").isEmpty());
        eventually(PATIENCE, this::isQueueEmpty);
        assertThat(doubled("booking")).as("doubled bookings").isEmpty();
        assertThat(numbers("select number from booking order by 1"))
                .isEqualTo(numbers("select number from payment order by 1"));
    }

    /** Whether every event has been delivered and acknowledged, those of killed nodes too. */
    private boolean isQueueEmpty() throws IOException, InterruptedException {
        var last = field(askRedis("xinfo", "stream", STREAM), "last-generated-id");
        var group = askRedis("xinfo", "groups", STREAM);
        return field(group, "last-delivered-id").equals(last)
                && field(group, "pending").equals("0");
    }

    private static String field(List<String> reply, String name) {
        return reply.get(reply.indexOf(name) + 1);
    }

    private List<Long> doubled(String table) {
        return numbers("select number from " + table + " group by 1 having count(*) > 1");
    }

    private List<Long> numbers(String query) {
        return database.jooq().fetch(query).getValues(0, Long.class);
    }

    @Override
    public void close() throws IOException {
        try (postgres;
                redis;
                database;
                caller) {
            for (var node : nodes) {
                node.close();
            }
        }
    }
}
