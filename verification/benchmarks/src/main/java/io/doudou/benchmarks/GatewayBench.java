package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures the gateway beside HAProxy, nginx and Spring Cloud Gateway, all before the same server,
 * and its memory with many open WebSockets and event streams.
 *
 * <p>Each proxy keeps its connections to the server, sets the forwarding headers, and logs no
 * requests.
 */
record GatewayBench(Plan plan, LoadGenerator generator, Report report) {

    private static final List<String> PARTS = List.of("requests", "open");

    private static final String HAPROXY =
            """
            global
              maxconn 1000
            defaults
              mode http
              timeout connect 5s
              timeout client 60s
              timeout server 60s
            listen users
              bind "127.0.0.1:${PORT}"
              option forwardfor
              http-request set-header X-Forwarded-Proto http
              http-request set-header X-Forwarded-Host %[req.hdr(host)]
              http-reuse always
              server one UPSTREAM
            """;

    /** One process, whose processor time is that of the whole proxy. */
    private static final String NGINX =
            """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events { worker_connections 1000; }
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              scgi_temp_path scgi;
              uwsgi_temp_path uwsgi;
              keepalive_requests 100000000;
              upstream users { server UPSTREAM; keepalive 128; keepalive_requests 100000000; }
              server {
                listen 127.0.0.1:PORT;
                location /user {
                  proxy_pass http://users;
                  proxy_http_version 1.1;
                  proxy_set_header Connection "";
                  proxy_set_header X-Forwarded-For $remote_addr;
                  proxy_set_header X-Forwarded-Proto $scheme;
                  proxy_set_header X-Forwarded-Host $http_host;
                }
              }
            }
            """;

    static void run(List<String> arguments) throws IOException {
        var parts = Parts.selected(arguments, PARTS);
        var plan =
                arguments.contains("--quick")
                        ? new Plan(Duration.ofSeconds(3), Duration.ofSeconds(1), 1, 0)
                        : new Plan(Duration.ofSeconds(30), Duration.ofSeconds(3), 7, 0);
        var bench = new GatewayBench(plan, LoadGenerator.best(), new Report());
        if (parts.contains("requests")) {
            bench.requests();
        }
        if (parts.contains("open")) {
            new OpenConnections(bench.report).measure();
        }
        bench.report.end(arguments);
    }

    /** Starts a gateway, with its default settings, that passes {@code /user} on to an address. */
    static ServerProcess doudou(String upstream, List<String> jvm) {
        var settings =
                Map.of(
                        "GDD_HOST",
                        "127.0.0.1",
                        "GDD_GATEWAY_PREFIXES",
                        "/user=http://" + upstream + " keep all");
        return ServerProcess.start("front-door", jvm, settings, BenchRequest.getUser());
    }

    private void requests() throws IOException {
        report.line("the load comes from %s", generator.name());
        var folder = Files.createTempDirectory("bench-gateway");
        try (var upstream = ServerProcess.start("baseline", Map.of());
                var ours = doudou(upstream.address(), List.of());
                var haproxy = haproxy("", folder, upstream);
                var nginx =
                        configured(
                                "nginx",
                                NGINX,
                                "sed \"s/PORT/$PORT/\" nginx.in >nginx.conf && exec nginx -e stderr"
                                        + " -p . -c nginx.conf",
                                folder,
                                upstream);
                var spring = spring(upstream)) {
            report.progress("warming up");
            generator.run(ours.port(), BenchRequest.getUser(), plan.warm());
            generator.run(spring.port(), BenchRequest.getUser(), plan.warm());
            compare(
                    List.of(
                            new Comparison.Side("doudou", ours),
                            new Comparison.Side("haproxy", haproxy),
                            new Comparison.Side("nginx", nginx),
                            new Comparison.Side("spring", spring)));
        } finally {
            Programs.delete(folder);
        }
    }

    /** Starts HAProxy, with more words for its line {@code bind}. */
    static ServerProcess haproxy(String bind, Path folder, ServerProcess upstream)
            throws IOException {
        return configured(
                "haproxy",
                HAPROXY.replace("${PORT}\"", "${PORT}\"" + bind),
                "exec haproxy -db -f haproxy.in",
                folder,
                upstream);
    }

    /**
     * Starts a proxy by a shell command in the folder, where its configuration is {@code NAME.in}.
     */
    private static ServerProcess configured(
            String name, String configuration, String command, Path folder, ServerProcess upstream)
            throws IOException {
        Files.writeString(
                folder.resolve(name + ".in"),
                configuration.replace("UPSTREAM", upstream.address()));
        var shell =
                List.of(
                        "sh",
                        "-c",
                        "PATH=$PATH:/usr/sbin; cd \"$0\" && " + command,
                        folder.toString());
        return ServerProcess.program(name, shell, Map.of(), BenchRequest.NONE);
    }

    private static ServerProcess spring(ServerProcess upstream) {
        var jar = "verification/benchmarks/frameworks/spring-gateway/target/gateway.jar";
        var command = ServerProcess.java(ServerProcess.JVM, List.of("-jar", jar));
        return ServerProcess.program(
                "spring-gateway",
                command,
                Map.of("USERSVC", "http://" + upstream.address()),
                BenchRequest.getUser());
    }

    /**
     * @param sides Doudou and HAProxy first
     */
    private void compare(List<Comparison.Side> sides) {
        report.progress("measuring");
        var results =
                new Comparison(generator, BenchRequest.getUser())
                        .measure(sides, plan.slices(), plan.slice());
        var own = results.getFirst();
        for (var each : results) {
            var name = "gateway." + each.name();
            report.line("%s", each.line());
            report.result(name + ".us", each.cpuMicrosPerRequest());
            report.result(name + ".p99.ms", each.p99Ms());
            if (!each.equals(own)) {
                report.result(
                        name + ".ratio", own.cpuMicrosPerRequest() / each.cpuMicrosPerRequest());
            }
        }
        report.result("gateway.p99.ratio", own.p99Ms() / results.get(1).p99Ms());
    }
}
