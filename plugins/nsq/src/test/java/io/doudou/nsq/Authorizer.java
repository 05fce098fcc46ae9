package io.doudou.nsq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** The authorization server of an nsqd: one secret has rights on some topics. */
final class Authorizer implements AutoCloseable {

    static final String SECRET = "open-sesame";

    private final HttpServer server;
    private volatile String rights = "\"publish\",\"subscribe\"";

    Authorizer(String... topics) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/auth",
                exchange -> {
                    var isKnown = exchange.getRequestURI().getQuery().contains("secret=" + SECRET);
                    var grant =
                            """
                            {"topic":"^(%s)$","channels":[".*"],"permissions":[%s]}\
                            """
                                    .formatted(String.join("|", topics), rights);
                    var body =
                            """
                            {"ttl":60,"identity":"shop","authorizations":[%s]}\
                            """
                                    .formatted(isKnown ? grant : "")
                                    .getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    try (var out = exchange.getResponseBody()) {
                        out.write(body);
                    }
                });
        server.start();
    }

    /** The argument by which an nsqd asks it. */
    String argument() {
        return "--auth-http-address=127.0.0.1:" + server.getAddress().getPort();
    }

    void allowSubscribing(boolean isAllowed) {
        rights = isAllowed ? "\"publish\",\"subscribe\"" : "\"publish\"";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
