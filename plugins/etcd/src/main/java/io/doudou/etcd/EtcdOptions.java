package io.doudou.etcd;

import io.doudou.api.Api;
import io.doudou.option.Option;

import java.time.Duration;
import java.util.List;

/**
 * The settings of etcd. A registration lasts for {@code GDD_REGISTER_TTL}. It is renewed every
 * {@code GDD_REGISTER_INTERVAL} (default: a third of the TTL), but at least every 2 seconds.
 */
@Api
public final class EtcdOptions {

    /**
     * Addresses of the etcd members, separated by commas: {@code 10.0.0.5}, {@code 10.0.0.5:2379}
     * or {@code https://etcd.example:2379}. When one does not respond, the next is used.
     */
    public static final Option<String> ADDRESS =
            Option.text("GDD_ETCD_ADDRESS", "127.0.0.1:2379")
                    .where(EtcdGateway::areAddresses, "addresses such as 10.0.0.5:2379");

    /** The user to log in as; empty: none. */
    public static final Option<String> USER =
            Option.text("GDD_ETCD_USER", "").orKey("ETCD_USERNAME");

    /** The password of {@code GDD_ETCD_USER}. */
    public static final Option<String> PASSWORD =
            Option.text("GDD_ETCD_PASSWORD", "").secret().orKey("ETCD_PASSWORD");

    /**
     * A PEM file with the certificates that members at {@code https://} are verified with. Empty:
     * those of the JDK and of {@code GDD_CLIENT_TRUST}.
     */
    public static final Option<String> TRUST = Option.text("GDD_ETCD_TRUST", "");

    /**
     * A PEM file with the client certificate and its chain, for servers that ask for one. If the
     * file is replaced, new connections use it. Empty: none.
     */
    public static final Option<String> TLS_CERTIFICATE =
            Option.text("GDD_ETCD_TLS_CERTIFICATE", "");

    /** A PEM file with the private key of {@code GDD_ETCD_TLS_CERTIFICATE}, without a password. */
    public static final Option<String> TLS_KEY = Option.text("GDD_ETCD_TLS_KEY", "");

    /**
     * The timeout for connecting to an etcd member and for its response. A shorter one fails over
     * sooner, and may give up on slow members.
     */
    public static final Option<Duration> TIMEOUT =
            Option.duration("GDD_ETCD_TIMEOUT", Duration.ofSeconds(2))
                    .within(Duration.ofMillis(10), Duration.ofMinutes(1));

    /** All options, for pages and warnings that list them. */
    public static final List<Option<?>> ALL =
            List.of(ADDRESS, USER, PASSWORD, TRUST, TLS_CERTIFICATE, TLS_KEY, TIMEOUT);

    private EtcdOptions() {}
}
