package io.doudou.health;

import io.doudou.option.Setting;
import io.doudou.option.Settings;
import io.doudou.outgoing.UrlConnections;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.time.Duration;

/**
 * Sends a GET request with the trust and proxy of the application.
 *
 * <p>A host of the own network may be missing from {@code GDD_CLIENT_PROXY_EXCEPT}, because nothing
 * else calls it by its address. That must not take a program out of service: if the request
 * succeeds only without the proxy, the check passes, with a warning.
 */
final class HttpInspection implements Inspection {

    private static final Logger LOG = System.getLogger(Check.class.getName());

    private final URI address;
    private final String masked;
    private volatile boolean bypassesProxy;

    HttpInspection(URI address) {
        this.address = address;
        this.masked = Setting.withoutLogins(address.toString());
        var scheme = String.valueOf(address.getScheme());
        if (address.getHost() == null || !(scheme.equals("http") || scheme.equals("https"))) {
            throw new IllegalArgumentException(
                    "\"%s\" is not an HTTP URL such as http://host:8080/health".formatted(masked));
        }
    }

    @Override
    public void look(Surroundings context) throws IOException {
        var connections = UrlConnections.of(UrlConnections.SETTINGS.orElse(Settings.none()));
        var url = address.toURL();
        if (connections.proxy(url).isEmpty()) {
            get(connections.open(url), context.limit());
        } else if (bypassesProxy) {
            // After a failure, the next check asks the proxy again.
            bypassesProxy = false;
            get(connections.openAsSystem(url), context.limit());
            bypassesProxy = true;
        } else {
            getThroughProxy(connections, url, context.limit());
        }
    }

    private void getThroughProxy(UrlConnections connections, URL url, Duration limit)
            throws IOException {
        try {
            get(connections.open(url), limit.dividedBy(2));
        } catch (IOException proxied) {
            try {
                get(connections.openAsSystem(url), limit);
            } catch (IOException direct) {
                throw new IOException(
                        "through GDD_CLIENT_PROXY: %s; without it: %s"
                                .formatted(proxied.getMessage(), direct.getMessage()),
                        direct);
            }
            bypassesProxy = true;
            LOG.log(
                    Level.WARNING,
                    "a health check passes only without GDD_CLIENT_PROXY ({0}); add {1} to"
                            + " GDD_CLIENT_PROXY_EXCEPT",
                    proxied.getMessage(),
                    url.getHost());
        }
    }

    private void get(HttpURLConnection connection, Duration limit) throws IOException {
        var millis = Math.clamp(limit.toMillis(), 1, Integer.MAX_VALUE);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        try {
            var status = connection.getResponseCode();
            if (status / 100 != 2) {
                throw new IOException("the response was " + status);
            }
        } catch (IOException failure) {
            throw new IOException(
                    "GET %s: %s".formatted(masked, NetworkChecks.reason(failure)), failure);
        } finally {
            connection.disconnect();
        }
    }
}
