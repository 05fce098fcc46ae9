package io.doudou.health;

import io.doudou.api.Api;

import java.net.URI;
import java.time.Duration;

/**
 * A health check: a named test with a timeout, which may affect readiness.
 *
 * <pre>{@code
 * application
 *         .check(Check.tcp("database", "db", 5432))
 *         .check(Check.ping("disk", () -> Files.delete(Files.createTempFile("probe", ""))))
 *         .check(Check.http("rates", URI.create("http://rates/health")).optional());
 * }</pre>
 *
 * @param name shown in responses; unique within a program
 * @param limit the timeout, after which the check fails
 * @param critical whether the program is not ready while it fails
 */
@Api
public record Check(String name, Inspection inspection, Duration limit, boolean critical) {

    /** The default timeout: longer than any useful response, shorter than orchestrators wait. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    /** A test that succeeds by returning normally. */
    @FunctionalInterface
    public interface Ping {

        /**
         * Returns when it works.
         *
         * @throws Exception whose message says what does not work
         */
        void ping() throws Exception;
    }

    public Check {
        if (name.isBlank()) {
            throw new IllegalArgumentException("a check needs a name");
        }
        if (!limit.isPositive()) {
            throw new IllegalArgumentException(
                    "the limit of the check \"%s\" is %s, but must be positive"
                            .formatted(name, limit));
        }
    }

    /** Creates a critical check with a timeout of 5 s. */
    public static Check of(String name, Inspection inspection) {
        return new Check(name, inspection, DEFAULT_TIMEOUT, true);
    }

    /** Calls code that throws when something does not work, such as a query of a database. */
    public static Check ping(String name, Ping ping) {
        return of(name, context -> ping.ping());
    }

    /** Opens a connection, and closes it. */
    public static Check tcp(String name, String host, int port) {
        return of(name, context -> NetworkChecks.connect(host, port));
    }

    /**
     * Sends a GET request; a 2xx status is healthy. Redirects are not followed. {@code
     * GDD_CLIENT_TRUST} and {@code GDD_CLIENT_PROXY} apply.
     *
     * @throws IllegalArgumentException when the address is not an HTTP URL
     */
    public static Check http(String name, URI address) {
        return of(name, new HttpInspection(address));
    }

    /** Resolves a host name; the JVM caches results for 30 s. */
    public static Check dns(String name, String host) {
        return of(name, context -> NetworkChecks.resolve(host));
    }

    /** The check {@code registry}: whether the registry responds. */
    public static Check registry() {
        return of("registry", RegistryChecks::responds);
    }

    /**
     * The check {@code registration}: whether the registry finds this node of every service of the
     * program.
     */
    public static Check registration() {
        return of("registration", RegistryChecks::listsOwnNodes);
    }

    /** Returns a copy with another timeout. */
    public Check within(Duration other) {
        return new Check(name, inspection, other, critical);
    }

    /** Returns a copy whose failure is reported but does not affect readiness. */
    public Check optional() {
        return new Check(name, inspection, limit, false);
    }
}
