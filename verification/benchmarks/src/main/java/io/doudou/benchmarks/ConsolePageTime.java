package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Measures how long the console's pages take in a gossip cluster of 50 nodes with a password, of
 * which five accept requests and never respond. These still gossip, so the registry does not spare
 * the console the wait. {@code console.page.s} is the slowest of all timed pages; a page counts
 * only if it has the 45 other nodes and names the five.
 */
record ConsolePageTime(Plan plan, Report report) {

    private static final int PROCESSES = 10;
    private static final int NODES_PER_PROCESS = 5;
    private static final int SERVICES = 10;
    private static final int HANGING = 5;
    private static final int ANSWERING = PROCESSES * NODES_PER_PROCESS - HANGING;
    private static final int WARM_UPS_MAX = 100;
    private static final String PROCESS = "BENCH_PROCESS";
    private static final String SEED_PORT = "BENCH_SEED_PORT";
    private static final String PASSWORD = "not a secret";
    private static final String REQUEST_ID = "measured";
    private static final Pattern HANGS = Pattern.compile("\"reason\":\"hangs\"");

    private static final List<String> PAGES =
            List.of(
                    "map",
                    "service?name=service0",
                    "traces?kind=slow",
                    "trace?id=" + REQUEST_ID,
                    "settings");

    void measure() throws IOException {
        var processes = new ArrayList<ServerProcess>();
        var seedPort = Integer.toString(ServerProcess.freePort());
        try (var client = HttpClient.newHttpClient()) {
            for (int i = 0; i < PROCESSES; i++) {
                report.progress("starts process " + (i + 1) + " of " + PROCESSES);
                var settings = Map.of(PROCESS, Integer.toString(i), SEED_PORT, seedPort);
                processes.add(ServerProcess.startWithAllLibraries("console-nodes", settings));
            }
            measure(client, "http://127.0.0.1:" + processes.getFirst().port());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            processes.forEach(each -> each.process().destroyForcibly());
            processes.forEach(ServerProcess::close);
        }
    }

    private void measure(HttpClient client, String node) throws IOException, InterruptedException {
        for (int i = 0; i < 100; i++) {
            get(client, node + "/chain", "other-" + i);
        }
        get(client, node + "/chain", REQUEST_ID);
        double slowest = 0;
        for (var page : PAGES) {
            var address = node + "/go-doudou/api/" + page;
            int incomplete = warmUp(client, address);
            double longest = 0;
            for (int i = 0; i < plan.slices(); i++) {
                long begin = System.nanoTime();
                var body = get(client, address, "page");
                longest = Math.max(longest, (System.nanoTime() - begin) / 1e9);
                if (!isComplete(body)) {
                    throw new IllegalStateException(
                            page + " lacks nodes that do not hang; is the machine busy?");
                }
            }
            report.line(
                    "%-22s at most %.3f s, after %d incomplete first pages",
                    page, longest, incomplete);
            slowest = Math.max(slowest, longest);
        }
        report.result("console.page.s", slowest);
    }

    /** Asks until three pages in a row are complete, and returns how many were not. */
    private static int warmUp(HttpClient client, String address)
            throws IOException, InterruptedException {
        int incomplete = 0;
        for (int inARow = 0; inARow < 3; ) {
            var body = get(client, address, "page");
            inARow = isComplete(body) ? inARow + 1 : 0;
            if (inARow == 0 && ++incomplete == WARM_UPS_MAX) {
                throw new IllegalStateException(
                        address
                                + " stays incomplete: "
                                + body.substring(0, Math.min(body.length(), 2000)));
            }
        }
        return incomplete;
    }

    private static boolean isComplete(String page) {
        return page.contains("\"answered\":" + ANSWERING + ",")
                && HANGS.matcher(page).results().count() == HANGING;
    }

    private static String get(HttpClient client, String address, String requestId)
            throws IOException, InterruptedException {
        var login = Base64.getEncoder().encodeToString(("bench:" + PASSWORD).getBytes(UTF_8));
        var request =
                HttpRequest.newBuilder(URI.create(address))
                        .header("Authorization", "Basic " + login)
                        .header("X-Request-ID", requestId);
        return client.send(request.build(), BodyHandlers.ofString()).body();
    }

    /** Runs the nodes of one process. The last one gets the port, which shows that all are up. */
    static void serve(String[] arguments) {
        int first = Integer.parseInt(System.getenv(PROCESS)) * NODES_PER_PROCESS;
        for (int i = 1; i < NODES_PER_PROCESS; i++) {
            node(first + i, "0").start();
        }
        node(first, arguments[arguments.length - 1]).run();
    }

    /** Each service calls the next. The last five nodes have a service of their own, and hang. */
    private static Application node(int number, String port) {
        var environment = new HashMap<>(Bench.SERVICE);
        environment.putAll(
                Map.of(
                        "GDD_PORT",
                        port,
                        "GDD_REGISTRY",
                        "gossip",
                        "GDD_MEM_BIND",
                        "127.0.0.1",
                        "GDD_MANAGE_USER",
                        "bench",
                        "GDD_MANAGE_PASS",
                        PASSWORD));
        var seedPort = System.getenv(SEED_PORT);
        environment.putAll(
                number == 1
                        ? Map.of("GDD_MEM_PORT", seedPort)
                        : Map.of("GDD_MEM_SEED", "127.0.0.1:" + seedPort));
        var node = Application.with(Settings.load(new String[0], environment, Path.of("target")));
        int place = number % SERVICES;
        var hangs = number >= ANSWERING;
        var routes =
                Routes.of(hangs ? "frozen" : "service" + place, ConsolePageTime.class)
                        .route(
                                Route.of(
                                        "GetUser",
                                        "GET",
                                        "/user",
                                        _ -> Response.content("application/json", "{}")))
                        .route(
                                Route.of("Chain", "GET", "/chain", _ -> chain(node, place + 1))
                                        .producingNothing());
        if (hangs) {
            node.filter((request, next) -> {
                if (request.path().startsWith("/go-doudou/")) {
                    Thread.sleep(Duration.ofMinutes(1));
                }
                return next.handle(request);
            });
        }
        return node.serve(routes);
    }

    private static Response chain(Application node, int next) {
        if (next < SERVICES) {
            node.client("service" + next).none(Call.of("Chain", "GET", "/chain"));
        }
        return Response.noContent();
    }
}
