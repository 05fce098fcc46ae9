package io.doudou.nsq;

import io.doudou.fault.Unreachable;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.FailoverClient;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The HTTP interface of one nsqd or nsqlookupd. Thread-safe. */
final class Http implements AutoCloseable {

    private static final int OK = 200;
    private static final int FORBIDDEN = 403;

    private final String system;
    private final Settings settings;
    private final AtomicReference<FailoverClient> client;

    Http(String system, String url, Settings settings) {
        this.system = system;
        this.settings = settings;
        this.client = new AtomicReference<>(client(url));
    }

    private FailoverClient client(String url) {
        return new FailoverClient(
                system,
                List.of(url),
                settings.get(NsqOptions.TIMEOUT),
                settings,
                NsqOptions.TRUST,
                NsqOptions.TLS_CERTIFICATE,
                NsqOptions.TLS_KEY);
    }

    Json get(String path) {
        return json(send("GET", path));
    }

    /** Returns the body of a successful response; any other is {@link Unreachable}. */
    byte[] send(String method, String path) {
        var used = client.get();
        var uri = URI.create(used.server() + path);
        var request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody());
        var response = used.send(request, settings.get(NsqOptions.TIMEOUT));
        if (response.statusCode() == OK) {
            return response.body();
        }
        // An nsqd that requires TLS names the port that has it.
        var port =
                response.statusCode() == FORBIDDEN ? json(response.body()).number("https_port") : 0;
        if (port == 0 || uri.getScheme().equals("https")) {
            throw new Unreachable(
                    "%s responds to %s with %s".formatted(used, path, response.statusCode()));
        }
        var encrypted = client("https://" + uri.getHost() + ":" + port);
        (client.compareAndSet(used, encrypted) ? used : encrypted).close();
        return send(method, path);
    }

    private Json json(byte[] body) {
        try {
            return Json.of(body);
        } catch (IOException other) {
            throw new Unreachable(client.get() + ": " + other.getMessage(), other);
        }
    }

    @Override
    public void close() {
        client.get().close();
    }
}
