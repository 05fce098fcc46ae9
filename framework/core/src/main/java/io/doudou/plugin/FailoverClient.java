package io.doudou.plugin;

import io.doudou.api.Spi;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.option.Option;
import io.doudou.option.Setting;
import io.doudou.option.Settings;
import io.doudou.outgoing.TlsContexts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * An HTTP client for a cluster of servers, which fails over to the next when one does not respond.
 * For plugins; thread-safe.
 */
@Spi
public final class FailoverClient implements AutoCloseable {

    private static final int RESPONSE_BYTES_MAX = 64 << 20;

    private final String system;
    private final List<String> servers;
    private final Function<Throwable, String> tlsHint;
    private final HttpClient http;

    /** The index of the current server, modulo the number of servers. */
    private final AtomicInteger serverIndex = new AtomicInteger();

    /**
     * @param system its name in messages
     * @param servers their URLs
     * @param timeout for opening a connection
     * @param trust the option for {@link Trust#context(Settings, Option)}; if it is not set, {@code
     *     GDD_CLIENT_TRUST} applies too
     */
    public FailoverClient(
            String system,
            List<String> servers,
            Duration timeout,
            Settings settings,
            Option<String> trust) {
        this(
                system,
                servers,
                timeout,
                () -> new TlsContexts(settings).forHttp(trust),
                failure -> failure instanceof SSLException ? "; see " + trust.key() : "");
    }

    /**
     * Creates a client that presents a certificate, if one is set. The options are those of {@link
     * Trust#context(Settings, Option, Option, Option)}.
     */
    public FailoverClient(
            String system,
            List<String> servers,
            Duration timeout,
            Settings settings,
            Option<String> trust,
            Option<String> certificate,
            Option<String> key) {
        this(
                system,
                servers,
                timeout,
                () -> new TlsContexts(settings, certificate, key).forHttp(trust),
                failure -> tlsHint(failure, trust, certificate));
    }

    private FailoverClient(
            String system,
            List<String> servers,
            Duration timeout,
            Supplier<SSLContext> tls,
            Function<Throwable, String> tlsHint) {
        this.system = system;
        this.servers = List.copyOf(servers);
        this.tlsHint = tlsHint;
        var client = HttpClient.newBuilder().version(Version.HTTP_1_1).connectTimeout(timeout);
        this.http =
                servers.stream().anyMatch(server -> server.startsWith("https://"))
                        ? client.sslContext(tls.get()).build()
                        : client.build();
    }

    /** In TLS 1.3 a server refuses a certificate after the handshake, and its alert may be lost. */
    private static String tlsHint(
            Throwable failure, Option<String> trust, Option<String> certificate) {
        var hint = Trust.hint(failure, trust, certificate);
        return hint.isEmpty() && !(failure instanceof HttpTimeoutException)
                ? "; if it requires a client certificate, see " + certificate.key()
                : hint;
    }

    /** Encodes a text as a path segment. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The URL of the server that is used now. */
    public String server() {
        return servers.get(Math.floorMod(serverIndex.get(), servers.size()));
    }

    /** This process's address as the server sees it; empty for loopback, or without a route. */
    public Optional<String> seesUsAt() {
        var uri = URI.create(server());
        var host = uri.getHost().replaceAll("[\\[\\]]", "");
        return OwnAddress.seenBy(host, Math.max(uri.getPort(), 1)).stream()
                .map(OwnAddress::text)
                .findFirst();
    }

    /** Makes a call, retrying on each other server while it fails with {@link Unreachable}. */
    public <T> T call(Supplier<T> call) {
        for (int tried = 1; ; tried++) {
            try {
                return callOnce(call);
            } catch (Unreachable unreachable) {
                if (tried >= servers.size()) {
                    throw unreachable;
                }
            }
        }
    }

    /** Makes a call without retries; after {@link Unreachable}, later calls use the next server. */
    public <T> T callOnce(Supplier<T> call) {
        var used = serverIndex.get();
        try {
            return call.get();
        } catch (Unreachable unreachable) {
            serverIndex.compareAndSet(used, used + 1);
            throw unreachable;
        }
    }

    /**
     * Sends a request, and waits for the whole response.
     *
     * @throws Unreachable on a network failure, on timeout, or when the response exceeds 64 MiB
     * @throws Cancelled when the thread is interrupted
     */
    public HttpResponse<byte[]> send(HttpRequest.Builder request, Duration limit) {
        var body = BodyHandlers.limiting(BodyHandlers.ofByteArray(), RESPONSE_BYTES_MAX);
        return send(request, body, limit);
    }

    /** Sends a request, and reads the response with a custom body handler. */
    public <T> HttpResponse<T> send(
            HttpRequest.Builder request, BodyHandler<T> body, Duration limit) {
        return await(sendAsync(request, body), limit)
                .orElseThrow(() -> away("no response within " + limit.toMillis() + " ms", null));
    }

    /** Sends a request, and does not wait. */
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest.Builder request, BodyHandler<T> body) {
        return http.sendAsync(request.build(), body);
    }

    /** Waits for a response; on timeout, cancels it and returns empty. */
    public <T> Optional<T> await(CompletableFuture<T> response, Duration limit) {
        try {
            return Optional.of(response.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException failure) {
            var cause = failure.getCause();
            throw cause instanceof RuntimeException known
                    ? known
                    : away(cause + hint(cause), failure);
        } catch (TimeoutException timedOut) {
            response.cancel(true);
            return Optional.empty();
        } catch (InterruptedException stopped) {
            response.cancel(true);
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for " + system, stopped);
        }
    }

    private String hint(@Nullable Throwable cause) {
        return switch (cause) {
            case ConnectException _ ->
                    "; if it has exited, check its log, for example for a full disk";
            case IOException broken when server().startsWith("https://") -> tlsHint.apply(broken);
            case null, default -> "";
        };
    }

    /** The exception for a server that does not respond. */
    public Unreachable away(String reason, @Nullable Exception cause) {
        return new Unreachable("%s does not respond: %s".formatted(this, reason), cause);
    }

    /** The prefix of error messages: {@code etcd at http://10.0.0.5:2379}. */
    @Override
    public String toString() {
        return system + " at " + Setting.withoutLogins(server());
    }

    /** Aborts pending requests. */
    @Override
    public void close() {
        http.shutdownNow();
    }
}
