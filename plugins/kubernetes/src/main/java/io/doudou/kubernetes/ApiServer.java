package io.doudou.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.FailoverClient;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Reads the EndpointSlices of a namespace from the Kubernetes API server, with this pod's service
 * account. Thread-safe; blocks.
 */
final class ApiServer implements AutoCloseable {

    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int GONE = 410;

    /** How much of an error response is quoted in messages. */
    private static final int REASON_CHARS_MAX = 300;

    private final FailoverClient server;
    private final Path account;
    private final String slices;
    private final Duration timeout;
    private final Duration watch;

    ApiServer(Settings settings) {
        this.account = Path.of(settings.get(KubernetesOptions.ACCOUNT));
        this.slices =
                "/apis/discovery.k8s.io/v1/namespaces/" + namespace(settings) + "/endpointslices";
        this.timeout = settings.get(KubernetesOptions.TIMEOUT);
        this.watch = settings.get(KubernetesOptions.WATCH);
        this.server =
                new FailoverClient(
                        "Kubernetes",
                        List.of(base(settings)),
                        timeout,
                        trusting(settings),
                        KubernetesOptions.TRUST);
    }

    static boolean isAddress(String text) {
        return text.isEmpty() || text.matches("https?://[^/?#\\s]+(/[^?#\\s]*)?");
    }

    private static String base(Settings settings) {
        var chosen = settings.get(KubernetesOptions.ADDRESS);
        if (!chosen.isEmpty()) {
            return chosen.replaceFirst("/+$", "");
        }
        var host = settings.text("KUBERNETES_SERVICE_HOST");
        if (host.isEmpty()) {
            throw new IllegalArgumentException(
                    KubernetesOptions.ADDRESS.key()
                            + " is empty, but must be the URL of the API server: this is not a pod,"
                            + " as KUBERNETES_SERVICE_HOST is not set");
        }
        var bracketed = host.get().contains(":") ? "[" + host.get() + "]" : host.get();
        return "https://"
                + bracketed
                + ":"
                + settings.text("KUBERNETES_SERVICE_PORT").orElse("443");
    }

    private String namespace(Settings settings) {
        var chosen = settings.get(KubernetesOptions.NAMESPACE);
        var own = chosen.isEmpty() ? file("namespace") : chosen;
        return own.isEmpty() ? "default" : own;
    }

    /** Trusts the cluster's CA certificate unless other certificates are configured. */
    private Settings trusting(Settings settings) {
        var own = account.resolve("ca.crt");
        var isOwn = settings.get(KubernetesOptions.TRUST).isEmpty() && Files.exists(own);
        return isOwn ? settings.with(KubernetesOptions.TRUST, own.toString()) : settings;
    }

    /** A file of the service account; empty when it is not there, as outside of a pod. */
    private String file(String name) {
        try {
            return Files.readString(account.resolve(name)).strip();
        } catch (IOException absent) {
            return "";
        }
    }

    /** The resource version of a watch has expired (410 Gone), so the slices must be relisted. */
    static final class Gone extends Exception {
        private static final long serialVersionUID = 1;
    }

    /**
     * Lists all slices, as JSON.
     *
     * @throws Unreachable when the server does not respond or refuses, with the reason
     */
    byte[] list() {
        var response = server.send(request(""), timeout);
        if (response.statusCode() != OK) {
            throw refusal(response.statusCode(), new String(response.body(), UTF_8));
        }
        return response.body();
    }

    /**
     * Streams the changes after a resource version, until the watch ends or the connection breaks.
     *
     * @param accepted called when the server has accepted the watch, before the first event
     * @param event called with the JSON of each event, in order
     * @throws Gone when the version has expired
     * @throws Unreachable when the server does not respond or refuses, with the reason
     */
    void watch(String version, Runnable accepted, Consumer<String> event) throws Gone {
        var query =
                "?watch=1&allowWatchBookmarks=true&timeoutSeconds=%s&resourceVersion=%s"
                        .formatted(watch.toSeconds(), version);
        var limit = watch.plus(timeout);
        var isAccepted = new AtomicBoolean();
        try {
            var lines = lines(accepted, event, isAccepted);
            var response = server.send(request(query), lines, limit);
            if (response.statusCode() == GONE) {
                throw new Gone();
            }
            if (response.statusCode() != OK) {
                throw refusal(response.statusCode(), response.body());
            }
        } catch (Unreachable disconnected) {
            // Load balancers and restarts break watches; the next one detects an outage.
            if (!isAccepted.get()) {
                throw disconnected;
            }
        }
    }

    private HttpRequest.Builder request(String query) {
        var request = HttpRequest.newBuilder(URI.create(server.server() + slices + query));
        var token = file("token");
        return (token.isEmpty() ? request : request.header("Authorization", "Bearer " + token))
                .header("Accept", "application/json");
    }

    /** Returns the body of an error response; otherwise streams the lines and returns "". */
    private static BodyHandler<String> lines(
            Runnable accepted, Consumer<String> event, AtomicBoolean isAccepted) {
        return responseInfo -> {
            isAccepted.set(responseInfo.statusCode() == OK);
            if (!isAccepted.get()) {
                return BodySubscribers.ofString(UTF_8);
            }
            accepted.run();
            return BodySubscribers.fromLineSubscriber(new Lines(event), done -> "", UTF_8, "\n");
        };
    }

    /** Passes each line to the consumer. */
    private record Lines(Consumer<String> event) implements Flow.Subscriber<String> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(String line) {
            event.accept(line);
        }

        @Override
        public void onError(Throwable failure) {
            // The response reports the same failure.
        }

        @Override
        public void onComplete() {
            // The response reports the completion.
        }
    }

    private Unreachable refusal(int status, String body) {
        var hint =
                switch (status) {
                    case FORBIDDEN ->
                            ": the service account needs a role that may list and watch"
                                    + " endpointslices";
                    case UNAUTHORIZED ->
                            ": it does not accept the token in " + account.resolve("token");
                    default -> "";
                };
        var reason = body.substring(0, Math.min(body.length(), REASON_CHARS_MAX)).strip();
        return new Unreachable(
                "%s refuses to list its services%s: %s %s".formatted(server, hint, status, reason));
    }

    /** Aborts pending requests. */
    @Override
    public void close() {
        server.close();
    }
}
