package io.doudou.security;

import com.nimbusds.jose.util.JSONObjectUtils;

import io.doudou.option.Settings;
import io.doudou.outgoing.UrlConnections;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.net.ssl.SSLException;

/** Fetches JSON documents from an issuer, within limits of time and size. Thread-safe. */
final class IssuerConnection {

    private static final int BYTES_MAX = 512 << 10;

    /** The statuses with which token endpoints refuse a grant or a client; Auth0 uses 403. */
    private static final Set<Integer> REFUSALS = Set.of(400, 401, 403);

    private static final Pattern CLIENT_ERROR =
            Pattern.compile("\"(invalid|unauthorized)_client\"");

    private final UrlConnections connections;
    private final Duration timeout;

    private IssuerConnection(Settings settings) {
        this.connections = UrlConnections.of(settings, LoginOptions.TRUST);
        this.timeout = settings.get(LoginOptions.TIMEOUT);
    }

    static IssuerConnection of(Settings settings) {
        return new IssuerConnection(settings);
    }

    /** The issuer has refused a request, and would refuse it again. */
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;

        private final boolean isAboutClient;

        Refused(String message) {
            this(message, false);
        }

        Refused(String message, boolean isAboutClient) {
            super(message);
            this.isAboutClient = isAboutClient;
        }

        /** Whether the issuer has refused this program, and not a user's grant. */
        boolean isAboutClient() {
            return isAboutClient;
        }
    }

    /** A 408, which a server sends on an idle connection before it closes that. */
    private static final class StaleConnection extends IOException {
        private static final long serialVersionUID = 1L;

        StaleConnection(String message) {
            super(message);
        }
    }

    /** How long connecting, and then each read, may take. */
    Duration timeout() {
        return timeout;
    }

    /**
     * The document at an address.
     *
     * @param authorization the credentials of this program, if the issuer asks for any
     * @throws IOException when there is none; its message says why, and has no secrets
     */
    Map<String, Object> get(String address, Optional<String> authorization) throws IOException {
        try {
            return getOnce(address, authorization);
        } catch (StaleConnection stale) {
            return getOnce(address, authorization);
        }
    }

    private Map<String, Object> getOnce(String address, Optional<String> authorization)
            throws IOException {
        var connection = open(address);
        // Kubernetes offers its keys only as the second type.
        connection.setRequestProperty("Accept", "application/json, application/jwk-set+json");
        authorization.ifPresent(value -> connection.setRequestProperty("Authorization", value));
        return json(address, exchange(connection, address, new byte[0]));
    }

    /**
     * The JSON with which the issuer responds to a form.
     *
     * @throws IOException when it fails or refuses; its message says why, and has no secrets
     */
    Map<String, Object> post(String address, ClientLogin client, Map<String, String> form)
            throws IOException {
        return json(address, send(address, client, form));
    }

    /** Like {@link #post}, for a response of any kind. */
    String send(String address, ClientLogin client, Map<String, String> form) throws IOException {
        var connection = open(address);
        var bytes = encoded(client.complete(form)).getBytes(StandardCharsets.US_ASCII);
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        connection.setRequestProperty("Accept", "application/json");
        client.authorization().ifPresent(it -> connection.setRequestProperty("Authorization", it));
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        connection.setFixedLengthStreamingMode(bytes.length);
        return exchange(connection, address, bytes);
    }

    /** Adds parameters to an endpoint, which may have a query already (RFC 6749, 3.1). */
    static String withQuery(String endpoint, Map<String, String> parameters) {
        return endpoint + (endpoint.contains("?") ? "&" : "?") + encoded(parameters);
    }

    private static String encoded(Map<String, String> form) {
        return form.entrySet().stream()
                .map(field -> encoded(field.getKey()) + "=" + encoded(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private HttpURLConnection open(String address) throws IOException {
        var connection = connections.open(url(address));
        // A redirect is a mistake in the settings, and would pass the credentials on.
        connection.setInstanceFollowRedirects(false);

        connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
        connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
        return connection;
    }

    private static URL url(String address) throws IOException {
        if (!address.matches("(?i)https?://.+")) {
            throw new IOException(address + " is not an http or https URL");
        }
        try {
            return new URI(address).toURL();
        } catch (URISyntaxException malformed) {
            throw new IOException(address + " is not a URL", malformed);
        }
    }

    private static Map<String, Object> json(String address, String text) throws IOException {
        try {
            return JSONObjectUtils.parse(text);
        } catch (ParseException noJson) {
            throw new IOException(address + " does not respond with a JSON object", noJson);
        }
    }

    private static String exchange(HttpURLConnection connection, String address, byte[] body)
            throws IOException {
        try {
            if (body.length > 0) {
                try (var out = connection.getOutputStream()) {
                    out.write(body);
                }
            }
            var status = connection.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                var message = address + " responds with " + status;
                if (status == HttpURLConnection.HTTP_CLIENT_TIMEOUT) {
                    throw new StaleConnection(message);
                }
                throw REFUSALS.contains(status)
                        ? new Refused(message, refusesClient(connection, status))
                        : new IOException(message);
            }
            try (var in = connection.getInputStream()) {
                var bytes = in.readNBytes(BYTES_MAX + 1);
                if (bytes.length > BYTES_MAX) {
                    throw new IOException(
                            address + " responds with more than " + BYTES_MAX + " bytes");
                }
                return new String(bytes, StandardCharsets.UTF_8);
            }
        } catch (ConnectException
                | SocketTimeoutException
                | SSLException
                | UnknownHostException failure) {
            throw new IOException(address + " cannot be reached: " + failure, failure);
        } finally {
            connection.disconnect();
        }
    }

    /** A 401 always means the client (RFC 6749, 5.2); the JDK does not keep its body. */
    private static boolean refusesClient(HttpURLConnection connection, int status)
            throws IOException {
        try (var in = connection.getErrorStream()) {
            var body = in == null ? new byte[0] : in.readNBytes(BYTES_MAX);
            return status == HttpURLConnection.HTTP_UNAUTHORIZED
                    || CLIENT_ERROR.matcher(new String(body, StandardCharsets.UTF_8)).find();
        }
    }
}
