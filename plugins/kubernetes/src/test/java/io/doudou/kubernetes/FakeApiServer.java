package io.doudou.kubernetes;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * A fake Kubernetes API server, because the real one takes minutes to build. It lists
 * EndpointSlices, streams their changes, and breaks watches as production does. Thread-safe.
 */
final class FakeApiServer implements AutoCloseable {

    private static final String PATH = "/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices";

    private static final String GONE =
            "{\"kind\":\"Status\",\"metadata\":{},\"status\":\"Failure\",\"reason\":\"Expired\","
                    + "\"code\":410}";

    private final HttpServer http;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Path account;

    // Guarded by this.
    private final Map<String, String> slices = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private long version = 100;
    private long oldest = 100;
    private long connections;
    private int lists;
    private int watches;
    private int refusals;
    private int status = 200;
    private String token = "first";
    private boolean closed;

    private record Event(long version, String json) {}

    /** An API server without services, and a service account in a folder. */
    FakeApiServer(Path folder) throws IOException {
        account = folder;
        Files.writeString(folder.resolve("namespace"), "shop");
        Files.writeString(folder.resolve("token"), token + "\n");
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.setExecutor(threads);
        http.createContext(PATH, this::handle);
        http.start();
    }

    Settings settings() {
        return Settings.none()
                .with(KubernetesOptions.ADDRESS, "http://127.0.0.1:" + http.getAddress().getPort())
                .with(KubernetesOptions.ACCOUNT, account.toString())
                .with(KubernetesOptions.TIMEOUT, Duration.ofSeconds(30));
    }

    /** One slice for each node, as Kubernetes may divide a service as it likes. */
    void add(Service service) {
        for (var node : service.nodes()) {
            var url = URI.create(node.address());
            put(
                    service.name() + "-" + node.id(),
                    service.name(),
                    """
                    "addressType":"IPv4","endpoints":[%s],"ports":[{"name":"http","port":%d}]\
                    """
                            .formatted(endpoint(url.getHost(), node), url.getPort()));
        }
    }

    private static String endpoint(String host, Node node) {
        return """
        {"addresses":["%s"],"conditions":{"ready":true,"serving":true,"terminating":false},\
        "targetRef":{"kind":"Pod","name":"%s"}}\
        """
                .formatted(host, node.id());
    }

    void remove(Service service) {
        service.nodes().forEach(node -> delete(service.name() + "-" + node.id()));
    }

    /** Creates or replaces a slice with these members. */
    synchronized void put(String name, String service, String members) {
        version++;
        var slice =
                """
                {"metadata":{"name":"%s","labels":{"kubernetes.io/service-name":"%s"},\
                "resourceVersion":"%d"},%s}\
                """
                        .formatted(name, service, version, members);
        var type = slices.put(name, slice) == null ? "ADDED" : "MODIFIED";
        addEvent(type, slice);
    }

    synchronized void delete(String name) {
        var slice = slices.remove(name);
        if (slice != null) {
            version++;
            addEvent(
                    "DELETED",
                    slice.replaceFirst(
                            "\"resourceVersion\":\"\\d+\"",
                            "\"resourceVersion\":\"" + version + "\""));
        }
    }

    private void addEvent(String type, String object) {
        events.add(new Event(version, "{\"type\":\"" + type + "\",\"object\":" + object + "}"));
        notifyAll();
    }

    /** Cuts all watches, as a balancer or a restart does. */
    synchronized void breakWatches() {
        connections++;
        notifyAll();
    }

    /** Forgets all events, as the real one does after some minutes, and cuts all watches. */
    synchronized void forgetEvents() {
        events.clear();
        oldest = version;
        breakWatches();
    }

    /** Rotates the token: only the new one in the file is accepted from now on. */
    void renewToken() throws IOException {
        synchronized (this) {
            token = "second";
            breakWatches();
        }
        Files.writeString(account.resolve("token"), "second\n");
    }

    /** Responds to every request with this status; 200 restores normal behaviour. */
    synchronized void respondWith(int other) {
        status = other;
        breakWatches();
    }

    synchronized int lists() {
        return lists;
    }

    synchronized int refusals() {
        return refusals;
    }

    /** Blocks until this many watches have begun in total. */
    void awaitWatches(int count) {
        eventually(() -> watchesBegun() >= count);
    }

    private synchronized int watchesBegun() {
        return watches;
    }

    /** Blocks until this many requests have been refused. */
    void awaitRefusals(int count) {
        eventually(() -> refusals() >= count);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var query = String.valueOf(exchange.getRequestURI().getQuery());
            var refused = refusal(exchange);
            if (refused != 200) {
                send(exchange, refused, "{\"kind\":\"Status\",\"code\":" + refused + "}");
            } else if (query.contains("watch=1")) {
                watch(exchange, Long.parseLong(query.replaceFirst(".*resourceVersion=", "")));
            } else {
                send(exchange, 200, list());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized int refusal(HttpExchange exchange) {
        var login = exchange.getRequestHeaders().getFirst("Authorization");
        int responseStatus = ("Bearer " + token).equals(login) ? status : 401;
        refusals += responseStatus == 200 ? 0 : 1;
        notifyAll();
        return responseStatus;
    }

    private synchronized String list() {
        lists++;
        return slices.values().stream()
                .collect(
                        Collectors.joining(
                                ",",
                                "{\"metadata\":{\"resourceVersion\":\""
                                        + version
                                        + "\"},\"items\":[",
                                "]}"));
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        var body = json.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    private void watch(HttpExchange exchange, long from) throws IOException, InterruptedException {
        exchange.sendResponseHeaders(200, 0);
        var out = exchange.getResponseBody();
        long connection = begun();
        if (from < oldest()) {
            out.write(("{\"type\":\"ERROR\",\"object\":" + GONE + "}\n").getBytes(UTF_8));
            return;
        }
        out.flush();
        var last = from;
        for (var next = next(last, connection); !next.isEmpty(); next = next(last, connection)) {
            for (var event : next) {
                out.write((event.json() + "\n").getBytes(UTF_8));
                last = event.version();
            }
            out.flush();
        }
    }

    private synchronized long begun() {
        watches++;
        notifyAll();
        return connections;
    }

    private synchronized long oldest() {
        return oldest;
    }

    /** The events after a version, once there are some; none when the watch is cut. */
    private synchronized List<Event> next(long last, long connection) throws InterruptedException {
        while (true) {
            if (connection != connections || closed) {
                return List.of();
            }
            var next = events.stream().filter(event -> event.version() > last).toList();
            if (!next.isEmpty()) {
                return next;
            }
            wait();
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        http.stop(0);
        threads.shutdownNow();
    }
}
