package io.doudou.outgoing;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The address and credentials of a forward proxy (RFC 9110, 3.7).
 *
 * @param authorization the value of {@code Proxy-Authorization}; empty: none is sent
 */
public record ForwardProxy(String host, int port, String authorization) {

    /** The setting value for no proxy. */
    public static final String NONE = "none";

    private static final int USUAL_PORT = 80;

    /** Whether a text is the address of a proxy, nothing, or {@link #NONE}. */
    public static boolean isChoice(String text) {
        return text.isEmpty() || parse(text).isPresent();
    }

    /**
     * Reads {@code proxy.example:3128} or {@code http://user:password@proxy.example:3128}; empty
     * when the text is neither.
     */
    public static Optional<ForwardProxy> parse(String text) {
        URI uri;
        try {
            uri = URI.create(text.contains("://") ? text : "http://" + text);
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
        if (!"http".equalsIgnoreCase(uri.getScheme()) || uri.getHost() == null) {
            return Optional.empty();
        }
        var port = uri.getPort() > 0 ? uri.getPort() : USUAL_PORT;
        return Optional.of(new ForwardProxy(uri.getHost(), port, authorization(uri)));
    }

    private static String authorization(URI uri) {
        var login = uri.getUserInfo();
        return login == null
                ? ""
                : "Basic "
                        + Base64.getEncoder()
                                .encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
