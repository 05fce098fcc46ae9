package io.doudou.interop.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** A server on the JDK's HTTP stack that sends a given response and keeps the request. */
final class RecordingServer implements AutoCloseable {

    /** The target of each redirect. */
    static final String LOCATION = "/moved";

    private final HttpServer server;
    private volatile Response response = new Response(204, "", "");
    private volatile Optional<Request> request = Optional.empty();

    /** A response; without a media type it has no body. */
    record Response(int status, String mediaType, String body) {}

    /** A request as it arrived. */
    record Request(String verb, URI target, Headers headers, String body) {

        private static final Pattern PART =
                Pattern.compile("(?s)\r\n(.*?; name=\"([^\"]*)\".*?)\r\n\r\n(.*)\r\n");

        String header(String name) {
            return String.join(",", headers.getOrDefault(name, List.of()));
        }

        String mediaType() {
            return header("Content-Type").replaceFirst(";.*", "");
        }

        Map<String, List<String>> query() {
            return pairs(Objects.requireNonNullElse(target.getRawQuery(), ""), "&", true);
        }

        Map<String, List<String>> cookies() {
            return pairs(header("Cookie"), "; ", false);
        }

        /** The fields of a form in either encoding; empty for another body. */
        Map<String, List<String>> fields() {
            if (mediaType().equals("application/x-www-form-urlencoded")) {
                return pairs(body, "&", true);
            }
            var fields = new LinkedHashMap<String, List<String>>();
            parts().forEach(part ->
                    fields.computeIfAbsent(part.name(), _ -> new ArrayList<>())
                            .add(part.content()));
            return fields;
        }

        List<Part> parts() {
            if (!mediaType().equals("multipart/form-data")) {
                return List.of();
            }
            var boundary = "--" + header("Content-Type").replaceAll(".*boundary=|\"", "");
            return Pattern.compile(Pattern.quote(boundary))
                    .splitAsStream(body)
                    .map(PART::matcher)
                    .filter(part -> part.matches())
                    .map(part -> new Part(part.group(2), part.group(1), part.group(3)))
                    .toList();
        }

        private static Map<String, List<String>> pairs(
                String text, String separator, boolean isEncoded) {
            var pairs = new LinkedHashMap<String, List<String>>();
            for (var pair : text.isEmpty() ? new String[0] : text.split(separator)) {
                var halves = pair.split("=", 2);
                var value = halves.length == 1 ? "" : halves[1];
                pairs.computeIfAbsent(URLDecoder.decode(halves[0], UTF_8), _ -> new ArrayList<>())
                        .add(isEncoded ? URLDecoder.decode(value, UTF_8) : value);
            }
            return pairs;
        }
    }

    /** A part of a multipart form. */
    record Part(String name, String headers, String content) {}

    RecordingServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Sets the next response, and forgets the last request. */
    void willSend(Response next) {
        response = next;
        request = Optional.empty();
    }

    Optional<Request> request() {
        return request;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            request =
                    Optional.of(
                            new Request(
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI(),
                                    exchange.getRequestHeaders(),
                                    body));
            // So that no call races with the end of an idle connection.
            exchange.getResponseHeaders().add("Connection", "close");
            if (response.status() / 100 == 3) {
                exchange.getResponseHeaders().add("Location", address() + LOCATION);
            }
            if (response.mediaType().isEmpty()) {
                exchange.sendResponseHeaders(response.status(), -1);
                return;
            }
            var content = response.body().getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", response.mediaType());
            exchange.sendResponseHeaders(response.status(), content.length);
            exchange.getResponseBody().write(content);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
