package io.doudou.benchmarks;

import io.doudou.benchmarks.Comparison.Side;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures each {@link Shape} of traffic beside Vert.x Web on event loops and Quarkus, and the
 * gateway with TLS beside HAProxy: warm, in alternating turns, and with the recorder on.
 *
 * @param folder holds the certificate and the files of h2load
 */
record ShapesBench(Plan plan, List<String> wanted, Path folder, Report report) {
    private static final List<String> JVM = List.of("-Xmx512m");
    private static final String VERTX = "verification/benchmarks/peer/target/peer.jar";
    private static final String QUARKUS =
            "verification/benchmarks/frameworks/quarkus/target/shapes/quarkus-app/quarkus-run.jar";

    static void run(List<String> arguments) throws IOException {
        var names =
                Stream.of(Shape.PLAIN, Shape.ENCRYPTED, Shape.PROXIED)
                        .flatMap(List::stream)
                        .map(Shape::name)
                        .toList();
        var plan =
                arguments.contains("--quick")
                        ? new Plan(Duration.ofSeconds(30), Duration.ofSeconds(1), 5, 0)
                        : new Plan(Duration.ofSeconds(60), Duration.ofSeconds(3), 5, 0);
        var bench =
                new ShapesBench(
                        plan,
                        Parts.selected(arguments, names),
                        Files.createTempDirectory("bench-shapes"),
                        new Report());
        try {
            writeCertificate(bench.folder);
            bench.services(bench.chosen(Shape.PLAIN), "http");
            bench.services(bench.chosen(Shape.ENCRYPTED), "https");
            bench.gateways(bench.chosen(Shape.PROXIED));
        } finally {
            Programs.delete(bench.folder);
        }
        bench.report.end(arguments);
    }

    private List<Shape> chosen(List<Shape> shapes) {
        return shapes.stream().filter(shape -> wanted.contains(shape.name())).toList();
    }

    /** Writes a self-signed {@code tls.pem} and its {@code tls.pem.key}. */
    static void writeCertificate(Path folder) {
        var command =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj"
                        + " /CN=localhost -out tls.pem -keyout tls.pem.key";
        Programs.output(new ProcessBuilder(command.split(" ")).directory(folder.toFile()));
    }

    private void services(List<Shape> shapes, String scheme) throws IOException {
        if (shapes.isEmpty()) {
            return;
        }
        var settings = settings(scheme);
        try (var ours = ServerProcess.start("shapes", JVM, settings, BenchRequest.NONE);
                var vertx = peer(VERTX, settings);
                var quarkus = peer(QUARKUS, settings)) {
            compare(
                    shapes,
                    scheme,
                    List.of(
                            new Side("doudou", ours),
                            new Side("vertx", vertx),
                            new Side("quarkus", quarkus)));
        }
    }

    private static ServerProcess peer(String jar, Map<String, String> settings) {
        return ServerProcess.program(
                "peer",
                ServerProcess.java(JVM, List.of("-jar", jar), "users"),
                settings,
                BenchRequest.NONE);
    }

    /** Those of all servers; each ignores the others'. */
    private Map<String, String> settings(String scheme) {
        var all =
                new HashMap<>(
                        Map.of(
                                "GDD_HOST",
                                "127.0.0.1",
                                "GDD_MANAGE_ENABLE",
                                "true",
                                "EVENT_LOOPS",
                                "true"));
        if (scheme.equals("https")) {
            var certificate = folder.resolve("tls.pem").toString();
            all.put("GDD_HTTP_TLS_CERTIFICATE", certificate);
            all.put("GDD_HTTP_TLS_KEY", certificate + ".key");
            all.put("CERTIFICATE", certificate);
            all.put("QUARKUS_HTTP_SSL_CERTIFICATE_FILES", certificate);
            all.put("QUARKUS_HTTP_SSL_CERTIFICATE_KEY_FILES", certificate + ".key");
            all.put("QUARKUS_HTTP_SSL_PORT", "${PORT}");
            all.put("QUARKUS_HTTP_PORT", "0");
        }
        return all;
    }

    private void gateways(List<Shape> shapes) throws IOException {
        if (shapes.isEmpty()) {
            return;
        }
        try (var upstream = ServerProcess.start("baseline", Map.of())) {
            var settings = settings("https");
            settings.put(
                    "GDD_GATEWAY_PREFIXES", "/user=http://" + upstream.address() + " keep all");
            try (var ours = ServerProcess.start("front-door", JVM, settings, BenchRequest.NONE);
                    var haproxy = GatewayBench.haproxy(" ssl crt tls.pem", folder, upstream)) {
                compare(
                        shapes,
                        "https",
                        List.of(new Side("doudou", ours), new Side("haproxy", haproxy)));
            }
        }
    }

    private void compare(List<Shape> shapes, String scheme, List<Side> sides) throws IOException {
        for (var shape : shapes) {
            report.progress(shape.name());
            var loads =
                    sides.stream()
                            .map(side -> new H2Load(shape, side.server(), scheme, folder))
                            .toList();
            var limit = plan.warm().multipliedBy(shape.equals(shapes.getFirst()) ? 3 : 1);
            for (int i = 0; i < sides.size(); i++) {
                if (!loads.get(i).warmUp(limit)) {
                    report.line("%-11s %s still compiles", shape.name(), sides.get(i).name());
                }
            }
            print(shape, turns(sides, loads));
        }
    }

    private List<ServerResults> turns(List<Side> sides, List<H2Load> loads) throws IOException {
        var results =
                sides.stream()
                        .map(side ->
                                new ServerResults(
                                        side.name(), new ArrayList<>(), side.server().residentMb()))
                        .toList();
        for (int turn = 0; turn < plan.slices(); turn++) {
            for (int i = 0; i < sides.size(); i++) {
                int at = turn % 2 == 0 ? i : sides.size() - 1 - i;
                results.get(at).slices().add(loads.get(at).run(plan.slice()));
            }
        }
        return results;
    }

    private void print(Shape shape, List<ServerResults> results) {
        var own = results.getFirst();
        var name = "shapes." + shape.name() + ".";
        results.forEach(each -> report.line("%-11s %s", shape.name(), each.line()));
        report.result(name + "us", own.cpuMicrosPerRequest());
        for (var peer : results.subList(1, results.size())) {
            report.result(
                    name + peer.name() + ".cpu",
                    own.cpuMicrosPerRequest() / peer.cpuMicrosPerRequest());
            report.result(name + peer.name() + ".p99", own.p99Ms() / peer.p99Ms());
        }
    }
}
