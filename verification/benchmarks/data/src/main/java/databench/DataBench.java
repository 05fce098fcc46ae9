package databench;

import com.zaxxer.hikari.HikariDataSource;

import databench.Measurement.Cleaning;
import databench.Measurement.Work;

import io.doudou.data.Database;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.DatabaseServer;

import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Benchmarks several data access libraries in turn, relative to hand-written JDBC. Prints thread
 * CPU time, wall-clock time and allocated bytes as medians of all rounds, and the p99 latency.
 *
 * <pre>{@code
 * dev/bench data [ROUNDS] [--only h2,postgres,insert,batch,get,select,page,service,outbox,once,orders,wrapped,tenant] [--alone] [--record]
 * }</pre>
 *
 * <p>{@code --alone} leaves out jOOQ and Hibernate.
 */
public final class DataBench {

    private static final int ROWS = 10_000;
    private static final int BACKLOG = 20_000;
    private static final int ROUNDS = 25;

    private static final List<String> SYSTEMS = List.of("h2", "postgres");
    private static final List<String> SCENARIOS =
            List.of(
                    "insert", "batch", "get", "select", "page", "service", "outbox", "once",
                    "orders", "wrapped", "tenant");
    private static final List<String> WRITING = List.of("insert", "batch");

    private final int rounds;
    private final List<String> only;
    private final boolean isDaoOnly;

    /** The results that {@code --record} writes. */
    private final List<String> results = new ArrayList<>();

    private long firstId;

    private DataBench(int rounds, List<String> only, boolean isDaoOnly) {
        this.rounds = rounds;
        this.only = only;
        this.isDaoOnly = isDaoOnly;
    }

    public static void main(String[] arguments) throws Exception {
        var all = Arrays.asList(arguments);
        int only = all.indexOf("--only");
        boolean hasRounds = !all.isEmpty() && Character.isDigit(all.getFirst().charAt(0));
        var bench =
                new DataBench(
                        hasRounds ? Integer.parseInt(all.getFirst()) : ROUNDS,
                        only < 0 ? List.of() : List.of(all.get(only + 1).split(",")),
                        all.contains("--alone"));
        if (all.contains("--record")) {
            record(List.of());
        }
        bench.run();
        if (all.contains("--record")) {
            record(bench.results);
        }
    }

    /** Fails on a busy machine, also without results. */
    private static void record(List<String> results) throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var table = "verification/benchmarks/src/main/java/io/doudou/benchmarks/Results.java";
        var command = new ArrayList<>(List.of(java, table));
        command.addAll(results);
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("the results cannot be recorded; see above");
        }
    }

    private void run() throws Exception {
        System.setProperty("org.jooq.no-logo", "true");
        System.setProperty("org.jooq.no-tips", "true");
        if (isWanted("h2", SYSTEMS)) {
            run("h2", "jdbc:h2:mem:bench;DB_CLOSE_DELAY=-1;DATABASE_TO_LOWER=TRUE", SQLDialect.H2);
        }
        if (isWanted("postgres", SYSTEMS)) {
            try (var server = DatabaseServer.postgres()) {
                run("postgres", server.newDatabase(), SQLDialect.POSTGRES);
            }
        }
    }

    /** Whether the name was selected, or no name of its kind was. */
    private boolean isWanted(String name, List<String> kind) {
        return only.contains(name) || kind.stream().noneMatch(only::contains);
    }

    private void run(String system, String url, SQLDialect dialect) throws Exception {
        firstId = 0;
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        try (var database = Database.at(url);
                pool) {
            Tables.update(database, Item.class);
            var jdbc = new JdbcAccess(pool);
            var libraries = new LinkedHashMap<String, DataAccess>();
            libraries.put("jdbc", jdbc);
            libraries.put("doudou", new DaoAccess(database));
            if (!isDaoOnly) {
                libraries.put("jooq", new JooqAccess(DSL.using(pool, dialect)));
                libraries.put("hibernate", new HibernateAccess(url));
            }
            for (var scenario : scenarios().entrySet()) {
                boolean isWriting = WRITING.contains(scenario.getKey());
                Cleaning cleaning =
                        isWriting ? () -> database.jooq().truncate("item").execute() : () -> {};
                if (!isWriting && database.jooq().fetchCount(DSL.table("item")) == 0) {
                    fill(jdbc);
                }
                print(
                        system,
                        scenario.getKey(),
                        scenario.getValue().calls(),
                        Measurement.compare(libraries, scenario.getValue(), cleaning, rounds));
            }
            if (isWanted("service", SCENARIOS)) {
                service(system, database, jdbc);
            }
            if (isWanted("wrapped", SCENARIOS)) {
                wrapped(system, database, jdbc);
            }
            if (isWanted("tenant", SCENARIOS)) {
                new TenantCost(url, rounds)
                        .measure()
                        .forEach((scenario, ratio) ->
                                printResult(
                                        "data.%s.tenant.%s=%.2f"
                                                .formatted(system, scenario, ratio)));
            }
            if (isWanted("outbox", SCENARIOS)) {
                outbox(system, database);
            }
            if (isWanted("orders", SCENARIOS) && dialect == SQLDialect.POSTGRES) {
                new OrdersCost(database, rounds, this::printResult).measure(url, pool);
            }
            if (isWanted("once", SCENARIOS) && dialect == SQLDialect.POSTGRES) {
                new OnceCost(database, pool, rounds, this::printResult).measure();
            }
            libraries.values().forEach(DataAccess::close);
        }
    }

    private void service(String system, Database database, JdbcAccess jdbc) throws Exception {
        if (firstId == 0) {
            fill(jdbc);
        }
        var cost = new ServiceCost(ItemDao.of(database), jdbc, firstId).measure(rounds);
        System.out.printf("data.%s.service.us=%.2f%n", system, cost[1]);
        printResult("data.%s.service.ratio=%.2f".formatted(system, cost[1] / cost[0]));
    }

    private void wrapped(String system, Database database, JdbcAccess jdbc) throws Exception {
        if (firstId == 0) {
            fill(jdbc);
        }
        new WrappedKeyCost(database, firstId, rounds)
                .measure()
                .forEach((scenario, ratio) ->
                        printResult("data.%s.wrapped.%s=%.2f".formatted(system, scenario, ratio)));
    }

    /** The two rates are alike if the time is linear. */
    private void outbox(String system, Database database) throws InterruptedException {
        printResult(
                "data.%s.outbox=%.0f".formatted(system, new OutboxDrain(BACKLOG).rate(database)));
        printResult(
                "data.%s.outbox.large=%.0f"
                        .formatted(system, new OutboxDrain(10 * BACKLOG).rate(database)));
    }

    private void fill(JdbcAccess jdbc) throws Exception {
        jdbc.insertAll(items());
        firstId = jdbc.select(1).getFirst().id();
    }

    private static List<Item> items() {
        return IntStream.range(0, ROWS).mapToObj(Item::number).toList();
    }

    private Map<String, Work<DataAccess>> scenarios() {
        var items = items();
        var all = new LinkedHashMap<String, Work<DataAccess>>();
        all.put("insert", new Work<>(1000, (library, i) -> library.insert(items.get(i))));
        all.put("batch", new Work<>(1, (library, _) -> library.insertAll(items)));
        all.put("get", new Work<>(1000, (library, i) -> library.get(firstId + i * 7 % ROWS)));
        all.put("select", new Work<>(20, (library, _) -> library.select(1000)));
        all.put("page", new Work<>(200, (library, i) -> library.page(1000, 1 + i % 50)));
        all.keySet().removeIf(name -> !isWanted(name, SCENARIOS));
        return all;
    }

    private void print(
            String system, String scenario, int calls, Map<String, Measurement> medians) {
        var jdbc = medians.get("jdbc");
        medians.forEach((name, measured) -> {
            if (measured != jdbc) {
                var key = "data.%s.%s.%s".formatted(system, scenario, name);
                System.out.printf("%s.time=%.2f%n", key, measured.time() / jdbc.time());
                System.out.printf("%s.p99=%.2f%n", key, measured.p99() / jdbc.p99());
                System.out.printf("%s.bytes=%.2f%n", key, measured.bytes() / jdbc.bytes());
                printResult("%s.cpu=%.2f".formatted(key, measured.cpu() / jdbc.cpu()));
            }
        });
        printResult(
                "data.%s.%s.jdbc.us=%.1f".formatted(system, scenario, jdbc.cpu() / 1e3 / calls));
    }

    /** Prints a result for the table. */
    private void printResult(String result) {
        System.out.println(result);
        results.add(result);
    }
}
