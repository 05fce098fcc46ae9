package io.doudou.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.text.ParseException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * An issuer whose tokens and quirks a test chooses. It responds below any path, rotates refresh
 * tokens, and logs each visitor in at once. Claims are JSON with single quotes.
 */
final class ScriptedIssuer implements AutoCloseable {

    private static final String DISCOVERY = "/.well-known/openid-configuration";

    final AtomicInteger refreshRequests = new AtomicInteger();

    /** Those that are valid. */
    final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();

    /** The issuer in the discovery document; empty: its own address. */
    volatile String discovered = "";

    /** The address in its documents and tokens, as behind a proxy; empty: its own. */
    volatile String publicUrl = "";

    /** The issuer for which the key set reserves the key; empty: none. */
    volatile String keyIssuer = "";

    /** The token that requests for discovery and keys need; empty: none. */
    volatile String readerToken = "";

    volatile String idClaims = "{'sub':'ada','aud':'library'}";

    /** Empty: the access token is opaque. */
    volatile String accessClaims = "{'sub':'ada','aud':'library'}";

    /** The lifetime of the access token of a login; refreshed ones last for an hour. */
    volatile long firstSeconds = 3600;

    /** Changes each response with tokens. */
    volatile Consumer<Map<String, Object>> quirk = _ -> {};

    /** Whether the client's secret must be in the form, and not in {@code Authorization}. */
    volatile boolean wantsSecretInForm;

    /** The status of {@code invalid_client} for every refresh; 0: the client is accepted. */
    volatile int clientRefusal;

    /** Responses to refreshes wait for this, after the token was rotated. */
    volatile CompletableFuture<Boolean> rotated = CompletableFuture.completedFuture(true);

    volatile boolean givesRefreshTokens = true;
    volatile boolean isFailing;

    /** Whether the next request gets a 408. */
    volatile boolean timesOut;

    volatile boolean revokes = true;

    /** Responses to refreshes and to discovery wait for this. */
    volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    private final ECKey key;
    private final HttpServer server;

    ScriptedIssuer() {
        try {
            key = new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
            var local = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            server = HttpServer.create(local, 0);
        } catch (IOException | JOSEException failure) {
            throw new IllegalStateException(failure);
        }
        server.setExecutor(task -> Thread.ofPlatform().daemon().start(task));
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** A token for an hour; it names this issuer unless the claims name another. */
    String token(String type, String claims) {
        return token(type, claims, Map.of("iss", url()), 3600);
    }

    /** The fields of a form or a query. */
    static Map<String, String> form(String text) {
        var form = new HashMap<String, String>();
        for (var pair : text.split("&", -1)) {
            var parts = pair.split("=", 2);
            form.put(parts[0], URLDecoder.decode(parts[parts.length - 1], UTF_8));
        }
        return form;
    }

    @Override
    public void close() {
        gate.complete(true);
        rotated.complete(true);
        server.stop(0);
    }

    private String token(String type, String claims, Map<String, Object> usual, long seconds) {
        try {
            var all = new LinkedHashMap<>(usual);
            all.put("exp", Instant.now().getEpochSecond() + seconds);
            all.putAll(JSONObjectUtils.parse(claims.replace('\'', '"')));
            var header = new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID());
            if (!type.isEmpty()) {
                header.type(new JOSEObjectType(type));
            }
            var token = new JWSObject(header.build(), new Payload(all));
            token.sign(new ECDSASigner(key));
            return token.serialize();
        } catch (JOSEException | ParseException failure) {
            throw new IllegalArgumentException(claims, failure);
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath();
        var origin = publicUrl.isEmpty() ? url() : publicUrl;
        var base = origin + path.replace(DISCOVERY, "").replaceFirst("/(token|keys)$", "");
        var form = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        var login = exchange.getRequestHeaders().getFirst("Authorization");
        if (timesOut) {
            timesOut = false;
            respond(exchange, 408, Map.of());
        } else if (!readerToken.isEmpty() && !("Bearer " + readerToken).equals(login)) {
            respond(exchange, 401, Map.of());
        } else if (path.endsWith(DISCOVERY)) {
            gate.join();
            respond(exchange, 200, discovery(base));
        } else if (path.endsWith("/keys")) {
            keys(exchange);
        } else if (path.endsWith("/authorize")) {
            authorize(exchange);
        } else if (wantsSecretInForm && (login != null || !form.containsKey("client_secret"))) {
            respond(exchange, 401, Map.of("error", "invalid_client"));
        } else if (path.endsWith("/revoke")) {
            refreshTokens.remove(String.valueOf(form.get("token")));
            respond(exchange, 200, Map.of());
        } else if (form.containsKey("refresh_token")) {
            refresh(exchange, base, form.getOrDefault("refresh_token", ""));
        } else {
            var usual = Map.<String, Object>of("iss", base, "nonce", form.getOrDefault("code", ""));
            respond(exchange, 200, tokens(base, usual, firstSeconds));
        }
    }

    private Map<String, Object> discovery(String base) {
        return Map.of(
                "issuer",
                discovered.isEmpty() ? base : discovered,
                "token_endpoint_auth_methods_supported",
                List.of(wantsSecretInForm ? "client_secret_post" : "client_secret_basic"),
                "jwks_uri",
                base + "/keys",
                "authorization_endpoint",
                base + "/authorize",
                "token_endpoint",
                base + "/token",
                revokes ? "revocation_endpoint" : "other_endpoint",
                base + "/revoke",
                "end_session_endpoint",
                base + "/logout");
    }

    private void keys(HttpExchange exchange) throws IOException {
        var published = new HashMap<>(key.toPublicJWK().toJSONObject());
        if (!keyIssuer.isEmpty()) {
            published.put("issuer", keyIssuer);
        }
        respond(exchange, 200, Map.of("keys", List.of(published)));
    }

    /** The code is the nonce, so that nothing has to be stored. */
    private void authorize(HttpExchange exchange) throws IOException {
        var query = form(exchange.getRequestURI().getRawQuery());
        var back =
                "%s?code=%s&state=%s"
                        .formatted(
                                query.get("redirect_uri"), query.get("nonce"), query.get("state"));
        exchange.getResponseHeaders().add("Location", back);
        respond(exchange, 302, Map.of());
    }

    private void refresh(HttpExchange exchange, String base, String token) throws IOException {
        refreshRequests.incrementAndGet();
        gate.join();
        if (isFailing) {
            respond(exchange, 503, Map.of());
        } else if (clientRefusal != 0) {
            respond(exchange, clientRefusal, Map.of("error", "invalid_client"));
        } else if (refreshTokens.remove(token)) {
            var tokens = tokens(base, Map.of("iss", base), 3600);
            rotated.join();
            respond(exchange, 200, tokens);
        } else {
            respond(exchange, 400, Map.of("error", "invalid_grant"));
        }
    }

    private Map<String, Object> tokens(String base, Map<String, Object> usual, long seconds) {
        var tokens = new HashMap<String, Object>();
        tokens.put("expires_in", seconds);
        tokens.put("id_token", token("JWT", idClaims, usual, 3600));
        tokens.put(
                "access_token",
                accessClaims.isEmpty()
                        ? "opaque"
                        : token("JWT", accessClaims, Map.of("iss", base), seconds));
        if (givesRefreshTokens) {
            var refresh = UUID.randomUUID().toString();
            refreshTokens.add(refresh);
            tokens.put("refresh_token", refresh);
        }
        quirk.accept(tokens);
        return tokens;
    }

    private static void respond(HttpExchange exchange, int status, Map<String, Object> json)
            throws IOException {
        var bytes = JSONObjectUtils.toJSONString(json).getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        try (var out = exchange.getResponseBody()) {
            out.write(bytes);
        }
    }
}
