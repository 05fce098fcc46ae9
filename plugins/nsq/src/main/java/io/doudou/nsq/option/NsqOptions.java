package io.doudou.nsq.option;

import io.doudou.api.Api;
import io.doudou.nsq.address.Address;
import io.doudou.option.Option;
import io.doudou.plugin.PluginOptions;

import java.time.Duration;
import java.util.List;

/** The settings of NSQ. */
@Api
public final class NsqOptions {

    /**
     * The TCP addresses of nsqd, separated by commas. Subscriptions read from all, and publishers
     * use the first that responds. The HTTP port is the next one, unless it follows a slash: {@code
     * nsqd:4150/4151}. Empty: those of {@code GDD_NSQ_LOOKUPD}, else {@code 127.0.0.1:4150}.
     */
    public static final Option<String> ADDRESS =
            Option.text("GDD_NSQ_ADDRESS", "")
                    .where(
                            text -> PluginOptions.list(text).stream().allMatch(Address::isValid),
                            "addresses such as 10.0.0.5:4150");

    /** The HTTP addresses of nsqlookupd, separated by commas; they name the nsqd. Empty: none. */
    public static final Option<String> LOOKUPD =
            Option.text("GDD_NSQ_LOOKUPD", "")
                    .where(
                            text ->
                                    PluginOptions.list(text).stream()
                                            .allMatch(each ->
                                                    each.matches("(https?://)?[\\w.:\\[\\]-]+/?")),
                            "addresses such as 10.0.0.5:4161");

    /** The secret for an nsqd that has an authorization server; empty: none. */
    public static final Option<String> SECRET = Option.text("GDD_NSQ_SECRET", "").secret();

    /** Encrypts the connections to nsqd, which then needs a certificate. */
    public static final Option<Boolean> TLS = Option.flag("GDD_NSQ_TLS", false);

    /** A PEM file with the certificates that servers are verified with. Empty: those of the JDK. */
    public static final Option<String> TRUST = Option.text("GDD_NSQ_TRUST", "");

    /**
     * A PEM file with the client certificate and its chain, for servers that ask for one. Empty:
     * none.
     */
    public static final Option<String> TLS_CERTIFICATE = Option.text("GDD_NSQ_TLS_CERTIFICATE", "");

    /** A PEM file with the private key of {@code GDD_NSQ_TLS_CERTIFICATE}, without a password. */
    public static final Option<String> TLS_KEY = Option.text("GDD_NSQ_TLS_KEY", "");

    /**
     * The topics of programs that use NSQ without go-micro, separated by commas. Their messages are
     * only the body, so they have no key, id, tenant or trace.
     */
    public static final Option<String> PLAIN_TOPICS = Option.text("GDD_NSQ_PLAIN_TOPICS", "");

    /** The timeout for connecting and for each response. */
    public static final Option<Duration> TIMEOUT =
            Option.duration("GDD_NSQ_TIMEOUT", Duration.ofSeconds(5))
                    .within(Duration.ofMillis(100), Duration.ofMinutes(1));

    /**
     * How long the messages of a crashed subscriber wait before another gets them. A shorter time
     * may deliver the messages of paused processes twice.
     */
    public static final Option<Duration> TAKEOVER =
            Option.duration("GDD_NSQ_TAKEOVER", Duration.ofSeconds(15))
                    .within(Duration.ofSeconds(1), Duration.ofMinutes(15));

    /** All options, for pages and warnings that list them. */
    public static final List<Option<?>> ALL =
            List.of(
                    ADDRESS,
                    LOOKUPD,
                    SECRET,
                    TLS,
                    TRUST,
                    TLS_CERTIFICATE,
                    TLS_KEY,
                    PLAIN_TOPICS,
                    TIMEOUT,
                    TAKEOVER);

    private NsqOptions() {}
}
