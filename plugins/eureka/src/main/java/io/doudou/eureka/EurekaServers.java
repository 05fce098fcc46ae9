package io.doudou.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.FailoverClient;
import io.doudou.plugin.PluginOptions;
import io.doudou.plugin.RotatedSecret;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A client for Eureka's <a
 * href="https://github.com/Netflix/eureka/wiki/Eureka-REST-operations">REST API</a>. It fails over
 * to the next server when one does not respond. Thread-safe; calls block.
 */
final class EurekaServers implements AutoCloseable {

    /** Longer error bodies are not quoted: they would not help an operator. */
    private static final int REASON_CHARS_MAX = 300;

    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int REQUEST_TIMEOUT = 408;
    private static final int URI_TOO_LONG = 414;
    private static final int TOO_MANY_REQUESTS = 429;

    /** The list of all applications, which every server has. */
    private static final String APPS = "/apps";

    private final FailoverClient servers;
    private final RotatedSecret user;
    private final RotatedSecret password;
    private final Duration timeout;

    /** The URLs at which Eureka has responded, so that 404 does not mean a wrong path there. */
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();

    EurekaServers(Settings settings) {
        var addresses = settings.get(EurekaOptions.ADDRESS, PluginOptions.REGISTRY_ADDRESS);
        var urls = PluginOptions.list(addresses).stream().map(EurekaServers::base).toList();
        this.user = new RotatedSecret(settings, EurekaOptions.USER);
        this.password = new RotatedSecret(settings, EurekaOptions.PASSWORD);
        this.timeout = settings.get(EurekaOptions.TIMEOUT);
        this.servers =
                new FailoverClient(
                        "Eureka",
                        urls,
                        timeout,
                        settings,
                        EurekaOptions.TRUST,
                        EurekaOptions.TLS_CERTIFICATE,
                        EurekaOptions.TLS_KEY);
    }

    private String login() {
        var name = user.current();
        var credentials = name + ":" + password.current();
        return name.isEmpty()
                ? ""
                : "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    static boolean areAddresses(String text) {
        var list = PluginOptions.list(text);
        return !list.isEmpty()
                && list.stream()
                        .allMatch(each -> each.matches("https?://[^/?#\\s@]+(/[^?#\\s]*)?"));
    }

    /** The base URL. The general registry address may have only a host and a port. */
    private static String base(String address) {
        return address.contains("://")
                ? address.replaceFirst("/+$", "")
                : "http://" + address + "/eureka";
    }

    /** The local address from which Eureka is reached; empty when both are on one machine. */
    Optional<String> localAddress() {
        return servers.seesUsAt();
    }

    /**
     * Sends a request, to each server if need be.
     *
     * @param method {@code GET}, {@code POST}, {@code PUT} or {@code DELETE}
     * @param path below the URL of the server
     * @return the body; empty when Eureka does not know what the path names
     * @throws Unreachable when no server can help now
     * @throws IllegalArgumentException when Eureka refuses the login or the request, or is not at
     *     its address
     */
    Optional<byte[]> send(String method, String path, byte[] body) {
        return servers.call(() -> send(servers.server(), method, path, body));
    }

    /**
     * Reads from the server that has just responded; empty when it denies the path to this user.
     */
    Optional<byte[]> readIfAllowed(String path) {
        var response = servers.callOnce(() -> exchange(servers.server(), "GET", path, new byte[0]));
        return switch (response.statusCode()) {
            case OK -> Optional.of(response.body());
            case UNAUTHORIZED, FORBIDDEN, NOT_FOUND -> Optional.empty();
            default -> throw refusal(response);
        };
    }

    private Optional<byte[]> send(String server, String method, String path, byte[] body) {
        var response = exchange(server, method, path, body);
        if (response.statusCode() / 100 == 2) {
            confirmed.add(server);
            return Optional.of(response.body());
        }
        // A POST creates its resource, so a 404 cannot mean that it is missing.
        var mayBeMissing = !method.equals("POST") && !path.equals(APPS);
        if (response.statusCode() == NOT_FOUND && mayBeMissing && isEureka(server)) {
            return Optional.empty();
        }
        throw refusal(response);
    }

    /** An unknown service and a wrong path in the address both have the status 404. */
    private boolean isEureka(String server) {
        if (confirmed.contains(server)) {
            return true;
        }
        var status = exchange(server, "GET", APPS, new byte[0]).statusCode();
        if (status / 100 == 2) {
            confirmed.add(server);
        }
        return status != NOT_FOUND;
    }

    /** Maps an error response to an exception: {@link Unreachable} if it is transient. */
    private RuntimeException refusal(HttpResponse<byte[]> response) {
        var status = response.statusCode();
        var message = "%s refuses: %s%s".formatted(servers, status, explanation(response));
        var isRetryable =
                status / 100 != 4
                        || status == REQUEST_TIMEOUT
                        || status == TOO_MANY_REQUESTS
                        || mayBeWarmingUp(response);
        return isRetryable ? new Unreachable(message) : new IllegalArgumentException(message);
    }

    /** A server that got no nodes from its peers at its start forbids reading for some minutes. */
    private static boolean mayBeWarmingUp(HttpResponse<byte[]> response) {
        return response.statusCode() == FORBIDDEN && response.request().method().equals("GET");
    }

    private static String explanation(HttpResponse<byte[]> response) {
        var user = EurekaOptions.USER.key();
        var errorText = errorText(response);
        return switch (response.statusCode()) {
            case BAD_REQUEST, URI_TOO_LONG ->
                    errorText.isBlank()
                            ? "; names of services and ids of nodes may have no slash or backslash,"
                                    + " and 8 KiB as a URL"
                            : errorText;
            case UNAUTHORIZED -> "; see %s and %s".formatted(user, EurekaOptions.PASSWORD.key());
            case FORBIDDEN ->
                    mayBeWarmingUp(response)
                            ? "; it has just started and waits for nodes to register, or the user in %s may not read"
                                    .formatted(user)
                            : "; the user in %s may not %s %s, or the server protects /eureka/** against CSRF"
                                    .formatted(
                                            user,
                                            response.request().method(),
                                            response.uri().getRawPath());
            case NOT_FOUND ->
                    "; %s must include the path of the server, which is /eureka in Spring Cloud"
                            .formatted(EurekaOptions.ADDRESS.key());
            default -> errorText;
        };
    }

    /** The server's error text, unless it is a web page. */
    private static String errorText(HttpResponse<byte[]> response) {
        var type = response.headers().firstValue("Content-Type").orElse("");
        var text = new String(response.body(), UTF_8).strip();
        return type.startsWith("text/plain") && text.length() <= REASON_CHARS_MAX ? " " + text : "";
    }

    private HttpResponse<byte[]> exchange(String server, String method, String path, byte[] body) {
        var request =
                HttpRequest.newBuilder(URI.create(server + path))
                        .header("Accept", "application/json")
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofByteArray(body));
        var login = login();
        if (!login.isEmpty()) {
            request.header("Authorization", login);
        }
        return servers.send(request, timeout);
    }

    /** Aborts pending requests. */
    @Override
    public void close() {
        servers.close();
    }
}
