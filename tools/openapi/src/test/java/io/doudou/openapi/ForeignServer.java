package io.doudou.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** A stub of a third-party server: it returns given responses and records the last request. */
final class ForeignServer implements AutoCloseable {

    private static final Pattern HEAD = Pattern.compile("(\\d{3}) (\\S+)\n");

    private static final List<String> HEADERS =
            List.of("X-Tenant", "api_key", "Authorization", "Cookie", "baggage", "Content-Type");

    private final HttpServer server;
    private final Map<String, String> responses;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile String request = "";
    private volatile String accepted = "";

    /**
     * Starts on a free port.
     *
     * @param responses the bodies by method and path, as JSON or text. A body may begin with a line
     *     that has the status and the media type, or the status and the location of a redirect. The
     *     map may change later.
     */
    ForeignServer(Map<String, String> responses) throws IOException {
        this.responses = responses;
        this.server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Method, target, the headers that matter, and the body of the last request. */
    String request() {
        return request;
    }

    /** The {@code Accept} header of the last request. */
    String accepted() {
        return accepted;
    }

    /** How many requests there were. */
    int requests() {
        return requests.get();
    }

    private void handle(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        try (exchange) {
            var uri = exchange.getRequestURI();
            accepted = String.valueOf(exchange.getRequestHeaders().getFirst("Accept"));
            var line = exchange.getRequestMethod() + " " + uri;
            var text = new StringBuilder(line);
            for (var name : HEADERS) {
                var value = exchange.getRequestHeaders().getFirst(name);
                text.append(value == null ? "" : "\n" + name + ": " + value);
            }
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            request = text + (body.isEmpty() ? "" : "\n" + body);
            respond(exchange, responses.get(exchange.getRequestMethod() + " " + uri.getPath()));
        }
    }

    private static void respond(HttpExchange exchange, String response) throws IOException {
        if (response == null) {
            exchange.sendResponseHeaders(204, -1);
            return;
        }
        boolean isJson = response.startsWith("{") || response.startsWith("[");
        var head = HEAD.matcher(response);
        boolean hasHead = head.lookingAt();
        if (hasHead && head.group(1).startsWith("30")) {
            exchange.getResponseHeaders().add("Location", head.group(2));
            exchange.sendResponseHeaders(Integer.parseInt(head.group(1)), -1);
            return;
        }
        exchange.getResponseHeaders()
                .add(
                        "Content-Type",
                        hasHead ? head.group(2) : isJson ? "application/json" : "text/plain");
        var content = response.substring(hasHead ? head.end() : 0).getBytes(UTF_8);
        exchange.sendResponseHeaders(
                hasHead ? Integer.parseInt(head.group(1)) : 200,
                content.length == 0 ? -1 : content.length);
        exchange.getResponseBody().write(content);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
