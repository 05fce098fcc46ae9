package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.benchmarks.ImpatientCallers.Flow;
import io.doudou.benchmarks.ImpatientCallers.Result;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * Offers a route three times its capacity at a fixed rate, from callers that give up after a
 * second.
 *
 * <p>Prints the share of the capacity that is served in time, its p99, and the losses of a cheap
 * route and of health checks, all without the first five seconds. Then the load falls to half of
 * the capacity, and the last request that fails marks the recovery. For the chain of three services
 * it also prints by how much retries have increased the requests to the last one.
 */
record OverloadBench(Duration overload, Report report) {

    private static final List<String> PARTS =
            List.of("computed", "pooled", "posted", "forwarded", "chain", "spring");

    private static final int FACTOR = 3;
    private static final int CALLERS_FOR_CAPACITY = 16;
    private static final int OTHERS_PER_SECOND = 25;
    private static final Duration CAPACITY_RUN = Duration.ofMillis(1500);
    private static final Duration ONSET = Duration.ofSeconds(5);
    private static final Duration AFTERWARDS = Duration.ofSeconds(3);
    private static final String LOGIN = "bench";

    private static final List<BenchRequest> OTHERS =
            List.of(BenchRequest.getUser(), BenchRequest.get("/health/live"));
    private static final BenchRequest GREETING = BenchRequest.get("/greeting?name=Ada");

    static void run(List<String> arguments) throws IOException, InterruptedException {
        var overload = Duration.ofSeconds(arguments.contains("--quick") ? 15 : 35);
        var bench = new OverloadBench(overload, new Report());
        var parts = Parts.selected(arguments, PARTS);
        for (var part : PARTS) {
            if (parts.contains(part)) {
                bench.measure(part);
            }
        }
        bench.report.end(arguments);
    }

    private void measure(String part) throws IOException, InterruptedException {
        switch (part) {
            case "computed" -> alone(part, LimitedRoutes.COMPUTED);
            case "pooled" -> alone(part, LimitedRoutes.POOLED);
            case "posted" -> alone(part, LimitedRoutes.POSTED);
            case "forwarded" -> forwarded();
            case "chain" -> chain();
            default -> {
                spring("spring.computed", LimitedRoutes.COMPUTED);
                spring("spring.pooled", LimitedRoutes.POOLED);
            }
        }
    }

    private void alone(String name, String path) throws IOException, InterruptedException {
        try (var server = start(Map.of())) {
            offer(name, server, path, capacity(server, path), OTHERS);
        }
    }

    /** The slow service does not protect itself, so its caller has to. */
    private void forwarded() throws IOException, InterruptedException {
        try (var slow = start(Map.of("GDD_HTTP_LOAD_SHEDDING", "false"));
                var front = inFrontOf(slow)) {
            var path = LimitedRoutes.FORWARDED;
            offer("forwarded", front, path, capacity(front, path), OTHERS);
        }
    }

    /** First with defaults; then with a last service that refuses most calls, the worst case. */
    private void chain() throws IOException, InterruptedException {
        try (var last = start(Map.of());
                var second = inFrontOf(last);
                var first = inFrontOf(second)) {
            offer(
                    "chain",
                    first,
                    LimitedRoutes.FIRST,
                    capacity(first, LimitedRoutes.FIRST),
                    OTHERS);
            retries("chain.retries.percent", first, last);
        }
        try (var last = start(Map.of("GDD_HTTP_CONCURRENCY_ROUTES", "GET /pooled=1"));
                var second = inFrontOf(last);
                var first = inFrontOf(second)) {
            var request = BenchRequest.get(LimitedRoutes.FIRST);
            ImpatientCallers.run(
                    first.port(), List.of(new Flow(request, 300, Duration.ZERO, ONSET)));
            retries("chain.refusing.retries.percent", first, last);
        }
    }

    /** By how much the requests to the last service exceed those that the first has admitted. */
    private void retries(String name, ServerProcess first, ServerProcess last) throws IOException {
        var calls = runs(first, LimitedRoutes.FIRST);
        var attempts =
                runs(last, LimitedRoutes.POOLED)
                        + metric(last, "doudou_http_shed_total", LimitedRoutes.POOLED);
        report.line(
                "  %.0f calls of the first service made %.0f requests to the last",
                calls, attempts);
        report.result("overload." + name, Math.max(0, 100 * (attempts / calls - 1)));
    }

    /** The metrics of requests have only those refusals that have passed the filters. */
    private static double runs(ServerProcess server, String path) throws IOException {
        var request =
                "GET %s?%s HTTP/1.1\r\nHost: %s\r\n\r\n"
                        .formatted(LimitedRoutes.RUNS, path, server.address());
        try (var connection = new PlainConnection(server.port(), Duration.ofMinutes(1))) {
            return Double.parseDouble(
                    connection.exchangeForText(request.getBytes(UTF_8)).lines().toList().getLast());
        }
    }

    /** With Tomcat's default pool of platform threads. */
    private void spring(String name, String path) throws IOException, InterruptedException {
        var jar = List.of("-jar", "verification/benchmarks/frameworks/spring/target/hello.jar");
        var environment =
                Map.of(
                        "SERVER_ADDRESS",
                        "127.0.0.1",
                        "SPRING_PROFILES_ACTIVE",
                        "overload",
                        "SPRING_THREADS_VIRTUAL_ENABLED",
                        "false");
        var command = ServerProcess.java(ServerProcess.JVM, jar);
        try (var server = ServerProcess.program("spring", command, environment, GREETING)) {
            offer(name, server, path, capacity(server, path), List.of(GREETING));
            // It would work off its backlog before it stops.
            server.process().destroyForcibly();
        }
    }

    private static ServerProcess inFrontOf(ServerProcess next) {
        return start(Map.of("NEXTSVC", "http://" + next.address()));
    }

    private static ServerProcess start(Map<String, String> settings) {
        var environment = new HashMap<>(Bench.SERVICE);
        environment.putAll(Map.of("GDD_MANAGE_USER", LOGIN, "GDD_MANAGE_PASS", LOGIN));
        environment.put("NEXTSVC", "http://127.0.0.1:1");
        environment.putAll(settings);
        return ServerProcess.start("limited", environment);
    }

    /** The responses a second that patient callers get, in the second of two runs. */
    private static double capacity(ServerProcess server, String path) throws InterruptedException {
        closedLoop(server.port(), path);
        return closedLoop(server.port(), path);
    }

    private static double closedLoop(int port, String path) throws InterruptedException {
        var begin = System.nanoTime();
        Callable<Integer> caller = () -> callUntil(port, path, begin + CAPACITY_RUN.toNanos());
        try (var threads = Executors.newCachedThreadPool()) {
            var responses = 0;
            for (var each : threads.invokeAll(Collections.nCopies(CALLERS_FOR_CAPACITY, caller))) {
                responses += each.get();
            }
            return responses * 1e9 / (System.nanoTime() - begin);
        } catch (ExecutionException failure) {
            throw new IllegalStateException("cannot measure the capacity of " + path, failure);
        }
    }

    private static int callUntil(int port, String path, long endNanos) throws IOException {
        try (var connection = new PlainConnection(port, Duration.ofMinutes(1))) {
            var responses = 0;
            for (; System.nanoTime() - endNanos < 0; responses++) {
                connection.exchange(LimitedRoutes.request(path).bytes(port));
            }
            return responses;
        }
    }

    private void offer(
            String name,
            ServerProcess server,
            String path,
            double capacity,
            List<BenchRequest> others)
            throws IOException {
        report.progress("%s: offers %.0f requests a second".formatted(name, FACTOR * capacity));
        var request = LimitedRoutes.request(path);
        var heavy = new Flow(request, FACTOR * capacity, Duration.ZERO, overload);
        var light = new Flow(request, capacity / 2, overload, overload.plus(AFTERWARDS));
        var flows = new ArrayList<>(List.of(heavy, light));
        others.forEach(
                other -> flows.add(new Flow(other, OTHERS_PER_SECOND, Duration.ZERO, overload)));
        var results = ImpatientCallers.run(server.port(), flows);
        report.line("%s: the capacity is %.0f a second", name, capacity);
        printOverload(
                "overload." + name, only(results, each -> each.flow().equals(heavy)), capacity);
        printOthers(
                "overload." + name, only(results, each -> !each.flow().request().equals(request)));
        printRecovery("overload." + name, only(results, each -> each.flow().equals(light)));
        server.output()
                .lines()
                .filter(line -> line.contains("refuses requests"))
                .forEach(line -> report.line("  %s", line));
    }

    private void printOverload(String name, List<Result> all, double capacity) {
        var counted = only(all, OverloadBench::isAfterOnset);
        var served = only(counted, Result::isServed);
        var refused = only(counted, each -> each.status() == 503);
        var percent = 100 * served.size() / (capacity * overload.minus(ONSET).toSeconds());
        report.line(
                "  served %.0f %% of it, p99 %.0f ms; %d refused, p99 %.0f ms; %d neither",
                percent,
                p99Ms(served),
                refused.size(),
                p99Ms(refused),
                counted.size() - served.size() - refused.size());
        var perSecond = new int[(int) overload.toSeconds()];
        only(all, Result::isServed).forEach(each -> perSecond[(int) (each.dueNanos() / 1e9)]++);
        report.line("  served in each second: %s", Arrays.toString(perSecond));
        report.result(name + ".served.percent", percent);
        report.result(name + ".p99.ms", p99Ms(served));
    }

    private void printOthers(String name, List<Result> all) {
        var lost = lostPercent(only(all, OverloadBench::isAfterOnset));
        var atFirst = lostPercent(only(all, each -> !isAfterOnset(each)));
        report.line("  other routes lost %.1f %%; in the first seconds %.1f %%", lost, atFirst);
        report.result(name + ".others.lost.percent", lost);
    }

    private void printRecovery(String name, List<Result> all) {
        var lastFailure =
                only(all, each -> !each.isServed()).stream().mapToLong(Result::dueNanos).max();
        var seconds = (lastFailure.orElse(overload.toNanos()) - overload.toNanos()) / 1e9;
        report.line(
                "  full service after %.1f s, of %d s that were watched",
                seconds, AFTERWARDS.toSeconds());
        report.result(name + ".recovery.s", seconds);
    }

    private static boolean isAfterOnset(Result result) {
        return result.dueNanos() >= ONSET.toNanos();
    }

    private static List<Result> only(List<Result> results, Predicate<Result> which) {
        return results.stream().filter(which).toList();
    }

    private static double lostPercent(List<Result> results) {
        return 100.0 * only(results, each -> !each.isServed()).size() / results.size();
    }

    private static double p99Ms(List<Result> results) {
        var nanos = results.stream().mapToLong(Result::latencyNanos).sorted().toArray();
        return nanos.length == 0 ? 0 : nanos[nanos.length * 99 / 100] / 1e6;
    }

    /** The value of a metric for one route; 0 if there is none. */
    private static double metric(ServerProcess server, String name, String path)
            throws IOException {
        var login = Base64.getEncoder().encodeToString((LOGIN + ":" + LOGIN).getBytes(UTF_8));
        var request =
                "GET /go-doudou/prometheus HTTP/1.1\r\nHost: %s\r\nAuthorization: Basic %s\r\n\r\n"
                        .formatted(server.address(), login);
        try (var connection = new PlainConnection(server.port(), Duration.ofMinutes(1))) {
            return connection
                    .exchangeForText(request.getBytes(UTF_8))
                    .lines()
                    .filter(line -> line.startsWith(name + "{") && line.contains(path + "\""))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }
}
