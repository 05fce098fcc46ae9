package io.doudou.eureka;

import io.doudou.api.Api;
import io.doudou.option.Option;

import java.time.Duration;
import java.util.List;

/**
 * The settings of Eureka. A registration lasts for 90 seconds and is renewed every 30, as Eureka
 * expects, unless {@code GDD_REGISTER_TTL} or {@code GDD_REGISTER_INTERVAL} is set.
 */
@Api
public final class EurekaOptions {

    /**
     * URLs of the servers, separated by commas, as in Spring's {@code defaultZone}. When one does
     * not respond, the next is used.
     */
    public static final Option<String> ADDRESS =
            Option.text("GDD_EUREKA_ADDRESS", "http://127.0.0.1:8761/eureka")
                    .where(
                            EurekaServers::areAddresses,
                            "URLs such as http://10.0.0.5:8761/eureka, without a login");

    /** The user to log in as; empty: none. */
    public static final Option<String> USER = Option.text("GDD_EUREKA_USER", "");

    /** The password of {@code GDD_EUREKA_USER}. */
    public static final Option<String> PASSWORD = Option.text("GDD_EUREKA_PASSWORD", "").secret();

    /**
     * A PEM file with the certificates that servers at {@code https://} are verified with. Empty:
     * those of the JDK and of {@code GDD_CLIENT_TRUST}.
     */
    public static final Option<String> TRUST = Option.text("GDD_EUREKA_TRUST", "");

    /**
     * A PEM file with the client certificate and its chain, for servers that ask for one. If the
     * file is replaced, new connections use it. Empty: none.
     */
    public static final Option<String> TLS_CERTIFICATE =
            Option.text("GDD_EUREKA_TLS_CERTIFICATE", "");

    /**
     * A PEM file with the private key of {@code GDD_EUREKA_TLS_CERTIFICATE}, without a password.
     */
    public static final Option<String> TLS_KEY = Option.text("GDD_EUREKA_TLS_KEY", "");

    /**
     * The timeout for connecting to a server and for its response. A shorter one fails over sooner,
     * and may give up on slow servers.
     */
    public static final Option<Duration> TIMEOUT =
            Option.duration("GDD_EUREKA_TIMEOUT", Duration.ofSeconds(2))
                    .within(Duration.ofMillis(10), Duration.ofMinutes(1));

    /**
     * How often the nodes of a service in use are polled. A shorter interval notices changes
     * sooner, and costs more requests.
     */
    public static final Option<Duration> REFRESH =
            Option.duration("GDD_EUREKA_REFRESH", Duration.ofSeconds(5))
                    .within(Duration.ofMillis(10), Duration.ofHours(1));

    /**
     * Skips nodes that refuse connections, because Eureka lists a killed node for minutes. Costs
     * one connection to each node at every refresh.
     */
    public static final Option<Boolean> CHECK = Option.flag("GDD_EUREKA_CHECK", true);

    /** All options, for pages and warnings that list them. */
    public static final List<Option<?>> ALL =
            List.of(
                    ADDRESS,
                    USER,
                    PASSWORD,
                    TRUST,
                    TLS_CERTIFICATE,
                    TLS_KEY,
                    TIMEOUT,
                    REFRESH,
                    CHECK);

    private EurekaOptions() {}
}
