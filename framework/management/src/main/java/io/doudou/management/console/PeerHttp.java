package io.doudou.management.console;

import io.doudou.call.login.ConsoleToken;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.http.ClientOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends requests to other nodes: directly, with the TLS settings of clients, without a login, and
 * without following redirects. It does not use the application's clients, whose filters would add
 * the user's token and record the calls. Thread-safe.
 */
final class PeerHttp {

    /** The largest response of one node. */
    static final int RESPONSE_BYTES_MAX = 4 << 20;

    private static final int CHUNK_BYTES = 8 << 10;

    /** A response with its whole body. */
    record Received(int status, byte[] body) {

        /** The body; null as JSON if it is none. */
        Json json() {
            try {
                return PeerEndpoint.PARSER.parse(body);
            } catch (MalformedJsonException noJson) {
                return Json.Literal.NULL;
            }
        }
    }

    /** A response is over its own limit, or over that of all responses for one page. */
    static final class TooLarge extends IOException {

        private static final long serialVersionUID = 1;
    }

    /** Its connections and its thread end when it is no longer referenced. */
    private final HttpClient client;

    private final String token;

    /**
     * @param token sent only to nodes on a loopback address; empty if there is none
     */
    PeerHttp(Settings settings, String token) {
        this.token = token;
        var tls =
                Trust.context(
                        settings,
                        ClientOptions.TRUST,
                        ClientOptions.OWN_CERTIFICATE,
                        ClientOptions.OWN_KEY);
        this.client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .sslContext(tls)
                        .executor(Thread::startVirtualThread)
                        .build();
    }

    /**
     * Posts JSON, and blocks until the whole response is there or the thread is interrupted.
     *
     * @param budget the bytes that all responses for one page may still have
     */
    Received post(URI target, Json body, AtomicLong budget)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(target).header("Content-Type", "application/json");
        if (!token.isEmpty() && ConsoleToken.appliesTo(target.getHost())) {
            request.header(ConsoleToken.HEADER, token);
        }
        return send(request.POST(BodyPublishers.ofByteArray(PeerEndpoint.bytes(body))), budget);
    }

    Received get(URI target, AtomicLong budget) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(target), budget);
    }

    private Received send(HttpRequest.Builder request, AtomicLong budget)
            throws IOException, InterruptedException {
        var response = client.send(request.build(), BodyHandlers.ofInputStream());
        try (var in = response.body()) {
            return new Received(response.statusCode(), read(in, budget));
        }
    }

    private static byte[] read(InputStream in, AtomicLong budget) throws IOException {
        var body = new ByteArrayOutputStream();
        var chunk = new byte[CHUNK_BYTES];
        for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
            body.write(chunk, 0, count);
            if (budget.addAndGet(-count) < 0 || body.size() > RESPONSE_BYTES_MAX) {
                budget.addAndGet(body.size());
                throw new TooLarge();
            }
        }
        return body.toByteArray();
    }
}
