package io.doudou.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.doudou.api.Api;
import io.doudou.codec.JsonWriter;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An OpenID Connect issuer for tests, on a port of this machine: discovery, key set, a token
 * endpoint for programs, and a login page that at once logs each visitor in as the person that the
 * test has chosen. Its refresh tokens can be used once. Signs with its own key, which is made at
 * the start. Thread-safe.
 *
 * <pre>{@code
 * try (var issuer = TokenIssuer.start()) {
 *     var header = "Bearer " + issuer.token("ada", "library", "librarian");
 * }
 * }</pre>
 */
@Api
public final class TokenIssuer implements AutoCloseable {

    private static final Duration LIFETIME = Duration.ofMinutes(5);

    private final Map<String, Code> codes = new ConcurrentHashMap<>();
    private final Map<String, Code> refreshTokens = new ConcurrentHashMap<>();
    private final AtomicInteger keyRequests = new AtomicInteger();
    private final AtomicInteger tokenRequests = new AtomicInteger();
    private final Ticker ticker;
    private final int port;
    private volatile Key key;
    private volatile String person = "ada";
    private volatile List<String> personRoles = List.of();
    private @Nullable HttpServer server;

    private TokenIssuer(HttpServer server, Ticker ticker) {
        this.ticker = ticker;
        this.port = server.getAddress().getPort();
        this.key = Key.make();
        serve(server);
    }

    /** Starts an issuer on a free loopback port. */
    public static TokenIssuer start() {
        return start(Ticker.system());
    }

    /** Starts an issuer that uses this clock for issue and expiry times. */
    public static TokenIssuer start(Ticker ticker) {
        return new TokenIssuer(listen(0), ticker);
    }

    /** The address that tokens name as their issuer. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** A token for a person or program with these roles, for one audience, for five minutes. */
    public String token(String subject, String audience, String... roles) {
        return token(Map.of("sub", subject, "aud", audience, "roles", List.of(roles)), LIFETIME);
    }

    /**
     * A token with these claims, which replace the usual ones of the same name.
     *
     * @param lifetime from now; negative: it has expired
     */
    public String token(Map<String, Object> claims, Duration lifetime) {
        var now = ticker.now();
        var all = new LinkedHashMap<String, Object>();
        all.put("iss", url());
        all.put("iat", now.getEpochSecond());
        all.put("exp", now.plus(lifetime).getEpochSecond());
        all.put("jti", UUID.randomUUID().toString());
        all.putAll(claims);
        return key.signed(all);
    }

    /** Replaces the key: it signs new tokens, and the key set contains no other. */
    public void changeKey() {
        key = Key.make();
    }

    /** Sets the user that the login page logs in from now on. */
    public void logsIn(String subject, String... roles) {
        person = subject;
        personRoles = List.of(roles);
    }

    /** Closes its port, so that connections are refused until {@link #comeBack}. */
    public synchronized void goAway() {
        if (server != null) {
            server.stop(0);
            server = null;
        }
    }

    /** Responds again, at the same address. */
    public synchronized void comeBack() {
        if (server == null) {
            serve(listen(port));
        }
    }

    /** How many times the key set was fetched. */
    public int keyRequests() {
        return keyRequests.get();
    }

    /** How many tokens were requested. */
    public int tokenRequests() {
        return tokenRequests.get();
    }

    @Override
    public void close() {
        goAway();
    }

    private static HttpServer listen(int port) {
        try {
            var local = InetAddress.getLoopbackAddress();
            return HttpServer.create(new InetSocketAddress(local, port), 0);
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
    }

    private synchronized void serve(HttpServer started) {
        started.createContext("/.well-known/openid-configuration", at -> json(at, discovery()));
        started.createContext("/keys", this::keys);
        started.createContext("/authorize", this::authorize);
        started.createContext("/token", this::token);
        started.createContext("/revoke", this::revoke);
        started.createContext("/logout", this::logout);
        started.start();
        server = started;
    }

    private Map<String, Object> discovery() {
        return Map.of(
                "issuer", url(),
                "jwks_uri", url() + "/keys",
                "authorization_endpoint", url() + "/authorize",
                "token_endpoint", url() + "/token",
                "revocation_endpoint", url() + "/revoke",
                "end_session_endpoint", url() + "/logout");
    }

    private void keys(HttpExchange exchange) throws IOException {
        keyRequests.incrementAndGet();
        json(exchange, Map.of("keys", List.of(key.publicJwk())));
    }

    /** Sends the visitor back at once, with a code. */
    private void authorize(HttpExchange exchange) throws IOException {
        var parameters = form(String.valueOf(exchange.getRequestURI().getRawQuery()));
        var code = UUID.randomUUID().toString();
        codes.put(code, new Code(parameters, person, personRoles));
        var redirectUrl =
                parameters.get("redirect_uri")
                        + "?code="
                        + code
                        + "&state="
                        + parameters.get("state");
        redirect(exchange, redirectUrl);
    }

    private void logout(HttpExchange exchange) throws IOException {
        var parameters = form(String.valueOf(exchange.getRequestURI().getRawQuery()));
        redirect(exchange, parameters.getOrDefault("post_logout_redirect_uri", url()));
    }

    private void revoke(HttpExchange exchange) throws IOException {
        var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        refreshTokens.remove(String.valueOf(form(body).get("token")));
        json(exchange, Map.of());
    }

    private static void redirect(HttpExchange exchange, String location) throws IOException {
        exchange.getResponseHeaders().add("Location", location);
        exchange.sendResponseHeaders(302, -1);
        exchange.close();
    }

    private void token(HttpExchange exchange) throws IOException {
        tokenRequests.incrementAndGet();
        var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        var parameters = form(body);
        var login = exchange.getRequestHeaders().getFirst("Authorization");
        if (login == null || !login.startsWith("Basic ")) {
            respond(exchange, 401, Map.of("error", "invalid_client"));
            return;
        }
        var client =
                new String(
                                Base64.getDecoder().decode(login.substring("Basic ".length())),
                                StandardCharsets.UTF_8)
                        .split(":", 2)[0];
        switch (String.valueOf(parameters.get("grant_type"))) {
            case "client_credentials" -> {
                var audience =
                        parameters.getOrDefault(
                                "audience", parameters.getOrDefault("scope", "any"));
                json(exchange, tokens(token(client, audience, client)));
            }
            case "authorization_code" -> {
                var code = codes.remove(String.valueOf(parameters.get("code")));
                if (code == null || !code.isFor(parameters)) {
                    respond(exchange, 400, Map.of("error", "invalid_grant"));
                } else {
                    json(exchange, tokens(client, code));
                }
            }
            case "refresh_token" -> {
                var code = refreshTokens.remove(String.valueOf(parameters.get("refresh_token")));
                if (code == null) {
                    respond(exchange, 400, Map.of("error", "invalid_grant"));
                } else {
                    json(exchange, tokens(client, code));
                }
            }
            default -> respond(exchange, 400, Map.of("error", "unsupported_grant_type"));
        }
    }

    private static Map<String, Object> tokens(String access) {
        return Map.of(
                "access_token", access, "token_type", "Bearer", "expires_in", LIFETIME.toSeconds());
    }

    private Map<String, Object> tokens(String client, Code code) {
        var claims = new LinkedHashMap<String, Object>();
        claims.put("sub", code.person());
        claims.put("aud", client);
        claims.put("roles", code.roles());
        var all = new LinkedHashMap<>(tokens(token(claims, LIFETIME)));
        claims.put("nonce", String.valueOf(code.parameters().get("nonce")));
        all.put("id_token", token(claims, LIFETIME));
        var refreshToken = UUID.randomUUID().toString();
        refreshTokens.put(refreshToken, code);
        all.put("refresh_token", refreshToken);
        return all;
    }

    private static void json(HttpExchange exchange, Map<String, Object> value) throws IOException {
        respond(exchange, 200, value);
    }

    private static void respond(HttpExchange exchange, int status, Map<String, Object> value)
            throws IOException {
        exchange.getRequestBody().readAllBytes();
        var bytes = text(value).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        try (var out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }

    private static Map<String, String> form(String text) {
        var form = new LinkedHashMap<String, String>();
        for (var pair : text.split("&", -1)) {
            var parts = pair.split("=", 2);
            if (parts.length == 2) {
                form.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        return form;
    }

    /** Serializes strings, numbers, lists and maps as JSON. */
    private static String text(Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                var members =
                        map.entrySet().stream()
                                .map(each -> quoted(each.getKey()) + ":" + text(each.getValue()))
                                .toList();
                yield "{" + String.join(",", members) + "}";
            }
            case List<?> list ->
                    "[" + String.join(",", list.stream().map(TokenIssuer::text).toList()) + "]";
            case Number number -> number.toString();
            case Boolean truth -> truth.toString();
            default -> quoted(value);
        };
    }

    private static String quoted(Object text) {
        return new String(
                JsonWriter.write(JsonWriter::any, text.toString()), StandardCharsets.UTF_8);
    }

    /** A code that the login page has issued. */
    private record Code(Map<String, String> parameters, String person, List<String> roles) {

        /** Whether the program that presents the code is the one that requested it (RFC 7636). */
        boolean isFor(Map<String, String> presented) {
            var verifier = presented.getOrDefault("code_verifier", "");
            return String.valueOf(parameters.get("redirect_uri"))
                            .equals(presented.get("redirect_uri"))
                    && "S256".equals(parameters.get("code_challenge_method"))
                    && hash(verifier).equals(parameters.get("code_challenge"));
        }

        private static String hash(String verifier) {
            try {
                var sha = MessageDigest.getInstance("SHA-256");
                return base64(sha.digest(verifier.getBytes(StandardCharsets.US_ASCII)));
            } catch (GeneralSecurityException missing) {
                throw new IllegalStateException(missing);
            }
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** A key for ES256, which is quick to make. */
    private record Key(String id, PrivateKey secret, Map<String, Object> publicJwk) {

        private static final int BYTES = 32;

        static Key make() {
            try {
                var generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec("secp256r1"));
                return of(UUID.randomUUID().toString(), generator.generateKeyPair());
            } catch (GeneralSecurityException missing) {
                throw new IllegalStateException(missing);
            }
        }

        private static Key of(String id, KeyPair pair) {
            var point = ((ECPublicKey) pair.getPublic()).getW();
            Map<String, Object> publicJwk =
                    Map.of(
                            "kty", "EC",
                            "crv", "P-256",
                            "use", "sig",
                            "alg", "ES256",
                            "kid", id,
                            "x", coordinate(point.getAffineX()),
                            "y", coordinate(point.getAffineY()));
            return new Key(id, pair.getPrivate(), publicJwk);
        }

        private static String coordinate(BigInteger number) {
            var bytes = number.toByteArray();
            var padded = new byte[BYTES];
            int length = Math.min(BYTES, bytes.length);
            System.arraycopy(bytes, bytes.length - length, padded, BYTES - length, length);
            return base64(padded);
        }

        String signed(Map<String, Object> claims) {
            var header = Map.<String, Object>of("alg", "ES256", "typ", "JWT", "kid", id);
            var content =
                    String.join(
                            ".",
                            Arrays.asList(
                                    base64(text(header).getBytes(StandardCharsets.UTF_8)),
                                    base64(text(claims).getBytes(StandardCharsets.UTF_8))));
            try {
                var signature = Signature.getInstance("SHA256withECDSAinP1363Format");
                signature.initSign(secret);
                signature.update(content.getBytes(StandardCharsets.US_ASCII));
                return content + "." + base64(signature.sign());
            } catch (GeneralSecurityException unusable) {
                throw new IllegalStateException(unusable);
            }
        }
    }
}
