package io.doudou.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the start and the requests of a service on Doudou and on three other frameworks.
 *
 * <p>Each is written as its manual shows, on virtual threads. The service whose start is measured
 * has only {@code GET /greeting?name=Ada}. For requests it also gets its framework's connection
 * pool, with ten connections, and HTTP client.
 */
record FrameworksBench(Plan plan, Report report) {

    private static final List<String> PARTS = List.of("start", "requests");
    private static final BenchRequest GREETING = BenchRequest.get("/greeting?name=Ada");

    private static final List<Framework> FRAMEWORKS =
            List.of(
                    new Framework(
                            "doudou",
                            List.of(
                                    "-jar",
                                    "examples/hello/target/example-hello-0.8.0-SNAPSHOT.jar"),
                            List.of("-cp", PostgresProcess.DATA_JAR, "databench.Requests")),
                    Framework.peer("quarkus", "quarkus-app/quarkus-run.jar"),
                    Framework.peer("micronaut", "hello.jar"),
                    Framework.peer("spring", "hello.jar"));

    static void run(List<String> arguments) throws IOException {
        var bench = new FrameworksBench(Plan.of(arguments), new Report());
        var parts = Parts.selected(arguments, PARTS);
        if (parts.contains("start")) {
            FRAMEWORKS.forEach(bench::starts);
        }
        if (parts.contains("requests")) {
            bench.requests();
        }
        bench.report.end(arguments);
    }

    private void starts(Framework framework) {
        report.progress("starts " + framework.name());
        var millis = new ArrayList<Double>();
        var seconds = new ArrayList<Double>();
        var megabytes = new ArrayList<Double>();
        for (int i = 0; i < plan.starts(); i++) {
            try (var server =
                    framework.start(framework.minimal(), Map.of("GDD_HOST", "127.0.0.1"))) {
                millis.add(server.startTime().toNanos() / 1e6);
                seconds.add(server.cpu().toMillis() / 1e3);
                megabytes.add(server.residentMb());
            }
        }
        report.result("start." + framework.name() + ".ms", ServerResults.median(millis));
        report.result("start." + framework.name() + ".cpu.s", ServerResults.median(seconds));
        report.result("start." + framework.name() + ".mb", ServerResults.median(megabytes));
    }

    private void requests() throws IOException {
        var postgres = PostgresProcess.start();
        var sides = new ArrayList<Comparison.Side>();
        try (var users = ServerProcess.start("baseline", Map.of())) {
            var settings = settings(postgres.url(), "http://" + users.address());
            for (var each : FRAMEWORKS) {
                sides.add(new Comparison.Side(each.name(), each.start(each.full(), settings)));
            }
            compare("json", GREETING, sides);
            compare("row", BenchRequest.get("/row?id=7"), sides);
            compare("call", BenchRequest.get("/forwarded?id=7"), sides);
        } finally {
            sides.forEach(side -> side.server().close());
            postgres.close();
        }
    }

    /** The same two addresses under the names that each framework has for them. */
    private static Map<String, String> settings(String database, String users) {
        return Map.ofEntries(
                Map.entry("GDD_HOST", "127.0.0.1"),
                Map.entry("GDD_DB_URL", database),
                Map.entry("USERSVC", users),
                Map.entry("QUARKUS_DATASOURCE_JDBC_URL", database),
                Map.entry("QUARKUS_DATASOURCE_JDBC_MAX_SIZE", "10"),
                Map.entry("QUARKUS_REST_CLIENT_USERS_URL", users),
                Map.entry("DATASOURCES_DEFAULT_URL", database),
                Map.entry("DATASOURCES_DEFAULT_DRIVER_CLASS_NAME", "org.postgresql.Driver"),
                Map.entry("SPRING_DATASOURCE_URL", database),
                Map.entry("USERS_URL", users));
    }

    private void compare(String scenario, BenchRequest request, List<Comparison.Side> sides) {
        report.progress("sends requests: " + scenario);
        for (var results : new Comparison(LoadGenerator.best(), request).measure(sides, plan)) {
            var name = "requests." + scenario + "." + results.name();
            report.line("%-5s %s", scenario, results.line());
            report.result(name + ".us", results.cpuMicrosPerRequest());
            report.result(name + ".p99.ms", results.p99Ms());
        }
    }

    /**
     * A framework to compare. Both programs run from the root of the source tree.
     *
     * @param minimal the arguments of {@code java} for the service with one route
     * @param full those for the service with a database and a client
     */
    private record Framework(String name, List<String> minimal, List<String> full) {

        static Framework peer(String name, String jar) {
            var target = "verification/benchmarks/frameworks/" + name + "/target/";
            return new Framework(
                    name,
                    List.of("-jar", target + jar),
                    List.of("-jar", target + "requests/" + jar));
        }

        ServerProcess start(List<String> program, Map<String, String> settings) {
            var command = ServerProcess.java(ServerProcess.JVM, program);
            return ServerProcess.program(name, command, settings, GREETING);
        }
    }
}
