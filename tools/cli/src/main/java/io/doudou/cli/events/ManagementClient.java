package io.doudou.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.login.ConsoleToken;
import io.doudou.cli.cluster.Printable;
import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.outgoing.OutgoingOptions;
import io.doudou.plugin.Trust;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Calls the management pages of one node. */
public final class ManagementClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A management page that all releases have, and that does no work. */
    private static final String OLD_PAGE = "/problem";

    private final String address;
    private final Optional<String> authorization;
    private final SSLContext tls;
    private final String token;

    /**
     * @param address with or without a scheme, and with the root path if the node has one
     */
    public ManagementClient(String address, Optional<String> authorization) {
        this(address, authorization, Settings.none());
    }

    /**
     * @param settings choose the certificates, as for the clients of a service
     */
    public ManagementClient(String address, Optional<String> authorization, Settings settings) {
        this.tls =
                Trust.context(
                        settings,
                        OutgoingOptions.TRUST,
                        Option.text("GDD_CLIENT_TLS_CERTIFICATE", ""),
                        Option.text("GDD_CLIENT_TLS_KEY", ""));
        var whole = address.contains("://") ? address : "http://" + address;
        this.address = whole.replaceFirst("(/go-doudou)?/?$", "");
        this.authorization = authorization;
        this.token =
                settings.text("DOUDOU_CONSOLE_TOKEN")
                        .map(String::strip)
                        .orElseGet(ConsoleToken::ofUser);
    }

    /**
     * The value of the header {@code Authorization}: the token if there is one, else the password.
     */
    public static Optional<String> login(String token, String user, String password) {
        if (!token.isBlank()) {
            return Optional.of("Bearer " + token.strip());
        }
        var pair = user + ":" + password;
        return pair.equals(":")
                ? Optional.empty()
                : Optional.of("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8)));
    }

    /** Whether a response lacks the part of a node that did not respond in time. */
    public static boolean hasLateNode(Json response) {
        return response.at("missing").elements().stream()
                .anyMatch(node -> node.at("reason").text().equals("hangs"));
    }

    /**
     * Sends a request, and returns the JSON of its response.
     *
     * @param path below that of the management pages
     * @throws Failure when the node refuses it or does not respond
     */
    public Json send(String method, String path, List<Map.Entry<String, String>> query) {
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls);
        try (var client = builder.connectTimeout(CONNECT_TIMEOUT).build()) {
            var response =
                    client.send(request(method, path, query), HttpResponse.BodyHandlers.ofString());
            if (lacksPage(response) && hasPages(client)) {
                throw new Failure(
                        "the node at %s runs an older release, which cannot show its %s"
                                .formatted(address, subject(path)),
                        List.of("Upgrade it, or name a newer node with --node."));
            }
            return read(path, response);
        } catch (SSLException refused) {
            throw new Failure(
                    "TLS with the node at "
                            + address
                            + " has failed ("
                            + refused.getMessage()
                            + ")",
                    List.of(
                            "If its certificate is a private one, name the file in"
                                    + " GDD_CLIENT_TRUST."));
        } catch (IOException silent) {
            throw new Failure(
                    "no node responds at " + address + " (" + silent + ")",
                    advice(path, "Start the service, or name a running node with --node."));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Failure("interrupted", stopped);
        }
    }

    private static boolean lacksPage(HttpResponse<String> response) {
        return (response.statusCode() == 404 || response.statusCode() == 405)
                && !isRefusal(parse(response.body()));
    }

    /** Whether the page itself has responded, for example that it knows no such queue. */
    private static boolean isRefusal(Json body) {
        return body.at("code").text().matches("(events|console)\\..*");
    }

    /** The page is empty, or asks for a login; only in development can it have a text. */
    private boolean hasPages(HttpClient client) throws IOException, InterruptedException {
        var response =
                client.send(
                        request("GET", OLD_PAGE, List.of()),
                        HttpResponse.BodyHandlers.discarding());
        return List.of(200, 204, 401, 403).contains(response.statusCode());
    }

    private HttpRequest request(String method, String path, List<Map.Entry<String, String>> query) {
        var encoded =
                query.stream()
                        .map(each ->
                                each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
                        .collect(Collectors.joining("&"));
        try {
            var target = URI.create(address + "/go-doudou" + path + "?" + encoded);
            var request = HttpRequest.newBuilder(target);
            if (ConsoleToken.appliesTo(target.getHost())) {
                request.header(ConsoleToken.HEADER, token);
            }
            authorization.ifPresent(login -> request.header("Authorization", login));
            return request.timeout(TIMEOUT)
                    .method(method, HttpRequest.BodyPublishers.noBody())
                    .build();
        } catch (IllegalArgumentException noAddress) {
            throw Failure.usageError(
                    "--node must be an address such as http://10.0.0.5:6061, not '"
                            + address
                            + "'");
        }
    }

    private Json read(String path, HttpResponse<String> response) {
        var body = parse(response.body());
        var status = response.statusCode();
        if (status == 200 && !body.isNull()) {
            return body;
        }
        if (status == 401) {
            throw new Failure(
                    "the node at " + address + " refuses the login",
                    List.of("Set GDD_MANAGE_USER and GDD_MANAGE_PASS, or DOUDOU_TOKEN."));
        }
        var detail = Printable.of(body.at("detail").text());
        if (isRefusal(body)) {
            throw new Failure(detail);
        }
        if (status == 200 || status == 404) {
            throw new Failure(
                    "the program at " + address + " does not show its " + subject(path),
                    advice(
                            path,
                            "It needs GDD_MANAGE_ENABLE=true; with GDD_MANAGE_PORT, ask that"
                                    + " port."));
        }
        throw new Failure(
                "the node at " + address + " responds with status " + status + ": " + detail);
    }

    /** Under {@code doudou run} the default port is that of the gateway, which has no pages. */
    private static List<String> advice(String path, String line) {
        return isOfConsole(path)
                ? List.of(line, "Under doudou run, ask its console, such as --node localhost:6061.")
                : List.of(line);
    }

    private static String subject(String path) {
        if (path.matches("/api/(contracts|threads|profile)")) {
            return path.substring("/api/".length());
        }
        return isOfConsole(path) ? "traces" : "queues";
    }

    private static boolean isOfConsole(String path) {
        return path.startsWith("/api/");
    }

    private static Json parse(String body) {
        try {
            return TreeParser.lenient().parse(body);
        } catch (MalformedJsonException other) {
            return Json.Literal.NULL;
        }
    }
}
