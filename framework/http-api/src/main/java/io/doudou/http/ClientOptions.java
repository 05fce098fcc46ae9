package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.option.Option;
import io.doudou.outgoing.OutgoingOptions;

import java.time.Duration;
import java.util.List;

/**
 * Settings of the clients of an application; all clients share them. To call a service {@code
 * usersvc} without a registry, set {@code USERSVC} to base URLs, separated by commas. The key is
 * the name in upper case, with underscores for all but letters and digits.
 */
@Api
public final class ClientOptions {

    /**
     * The total timeout of a call: all attempts, the waits between them and the whole response. For
     * a stream of values it limits the time to its start; for a download also each wait for more
     * data. A call made for a request also ends at that request's deadline.
     */
    public static final Option<Duration> TIMEOUT =
            time("GDD_CLIENT_TIMEOUT", Duration.ofMinutes(1)).orKey("MICRO_CLIENT_REQUEST_TIMEOUT");

    /**
     * How long one attempt may take before another node is tried. Set it below {@code
     * GDD_CLIENT_TIMEOUT} to leave time for a retry when a node is slow; 0: as long as the call.
     */
    public static final Option<Duration> ATTEMPT_TIMEOUT =
            Option.duration("GDD_CLIENT_ATTEMPT_TIMEOUT", Duration.ZERO);

    /**
     * The timeout for opening a connection, including TLS. Keep it far below the call timeout, so
     * that an unresponsive node leaves time to try another.
     */
    public static final Option<Duration> CONNECT_TIMEOUT =
            time("GDD_CLIENT_CONNECT_TIMEOUT", Duration.ofSeconds(5));

    /**
     * How long a call waits for a connection when all are in use. A shorter time fails sooner under
     * load; a longer one outlasts bursts.
     */
    public static final Option<Duration> ACQUIRE_TIMEOUT =
            time("GDD_CLIENT_ACQUIRE_TIMEOUT", Duration.ofSeconds(10));

    /**
     * The most connections to one node. More allows more calls at a time, and costs both sides
     * memory.
     */
    public static final Option<Integer> CONNECTIONS =
            Option.integer("GDD_CLIENT_CONNECTIONS", 100)
                    .within(1, 65_535)
                    .orKey("MICRO_CLIENT_POOL_SIZE");

    /**
     * How long an idle connection stays open. Keep it below the idle timeout of nodes and load
     * balancers, often 60s, or a request may be sent just as they close it.
     */
    public static final Option<Duration> IDLE_TIMEOUT =
            time("GDD_CLIENT_IDLE_TIMEOUT", Duration.ofSeconds(50));

    /**
     * The maximum age of a connection; it is then replaced between two calls. Less notices new
     * nodes behind an address and DNS changes sooner, and costs more connections. Connections to
     * go-micro nodes are also replaced after 10,000 calls, because those keep 2 KB per call until
     * the connection closes.
     */
    public static final Option<Duration> CONNECTION_AGE =
            Option.duration("GDD_CLIENT_CONNECTION_AGE", Duration.ofMinutes(1))
                    .within(Duration.ofSeconds(1), Duration.ofHours(24))
                    .orKey("MICRO_CLIENT_POOL_TTL");

    /**
     * The largest response that a client reads into memory, after decompression. Each call may use
     * that much. Downloads have no limit, nor have raw bytes or text returned without a Reply. Its
     * deprecated name is {@code GDD_CLIENT_ANSWER_MAX}.
     */
    public static final Option<Long> RESPONSE_BYTES_MAX =
            Option.bytes("GDD_CLIENT_RESPONSE_BYTES_MAX", 32L << 20)
                    .within(1L << 10, 1L << 30)
                    .orKey("GDD_CLIENT_ANSWER_MAX");

    /**
     * The former name of {@link #RESPONSE_BYTES_MAX}.
     *
     * @deprecated use that
     */
    @Deprecated public static final Option<Long> ANSWER_MAX = RESPONSE_BYTES_MAX;

    /**
     * The maximum number of retries of a call that is safe to repeat. More hide more failures, and
     * add load to a service that is already failing. 0: none.
     */
    public static final Option<Integer> RETRIES =
            Option.integer("GDD_CLIENT_RETRIES", 2).within(0, 10).orKey("MICRO_CLIENT_RETRIES");

    /**
     * The backoff before the first retry when there is no other node to try. It doubles with each
     * retry and is shortened by random jitter. More spares a recovering node.
     */
    public static final Option<Duration> BACKOFF =
            Option.duration("GDD_CLIENT_BACKOFF", Duration.ofMillis(50));

    /**
     * The longest backoff before a retry; a node's {@code Retry-After} may ask for a longer wait.
     * More spares a recovering node, and delays the caller.
     */
    public static final Option<Duration> BACKOFF_MAX =
            Option.duration("GDD_CLIENT_BACKOFF_MAX", Duration.ofSeconds(2));

    /**
     * How a client chooses among the nodes of a service. {@code least-loaded} suits calls of very
     * different length. If this is not set, nodes whose weights differ are chosen by weight.
     */
    public static final Option<Strategy> SELECTOR =
            Option.choice("GDD_CLIENT_SELECTOR", Strategy.ROUND_ROBIN).orKey("MICRO_SELECTOR");

    /**
     * Consecutive failures of a node, or of one method there, that open its circuit breaker, so
     * that other nodes get its calls for {@link #BREAKER_PAUSE}. Less reacts sooner, but also to
     * sporadic failures; 0: never. A node that cannot be reached is tried last after its first
     * failure. When all nodes have failed, all are tried.
     */
    public static final Option<Integer> BREAKER_FAILURES =
            Option.integer("GDD_CLIENT_BREAKER_FAILURES", 5).within(0, 1000);

    /**
     * How long an open circuit breaker keeps calls away from a node, before one call tries it
     * again. More spares a failing node, but a recovered one gets calls later. For a method that
     * fails or is slow on only some nodes, it doubles with each trial, up to 32 times this value.
     * Until its breaker opens, an unreachable node is tried last for this time, doubled with each
     * further failure.
     */
    public static final Option<Duration> BREAKER_PAUSE =
            time("GDD_CLIENT_BREAKER_PAUSE", Duration.ofSeconds(1));

    /** Asks for compressed responses. Saves network and costs processor time on both sides. */
    public static final Option<Boolean> GZIP = Option.flag("GDD_CLIENT_GZIP", false);

    /**
     * A PEM file with the certificates that https nodes are verified with, beside those of the JDK;
     * with defaults before 0.5.0, in their place. HTTP health checks, token issuers, Consul, etcd
     * and Eureka trust them besides those of the JDK, unless they have a file of their own. With
     * defaults before 0.3.0, only the checks do.
     */
    public static final Option<String> TRUST = OutgoingOptions.TRUST;

    /**
     * A PEM file with the client certificate and its chain, for https nodes that ask for one. If
     * the file is replaced, new connections use it. Empty: none.
     */
    public static final Option<String> OWN_CERTIFICATE =
            Option.text("GDD_CLIENT_TLS_CERTIFICATE", "");

    /**
     * A PEM file with the private key of {@link #OWN_CERTIFICATE}, in PKCS #8, PKCS #1 or SEC 1.
     */
    public static final Option<String> OWN_KEY = Option.text("GDD_CLIENT_TLS_KEY", "");

    /**
     * The forward proxy for token issuers, HTTP health checks and services with configured
     * addresses: {@code proxy.example:3128} or {@code http://user:password@proxy.example:3128}.
     * Nodes of a registry are called directly. {@code none}: no proxy. Empty: the one that Java's
     * system properties name, {@code http.proxyHost} or {@code https.proxyHost}, if any.
     */
    public static final Option<String> PROXY = OutgoingOptions.PROXY;

    /** Hosts that are called without {@link #PROXY}; {@code *} stands for any characters. */
    public static final Option<String> PROXY_EXCEPT = OutgoingOptions.PROXY_EXCEPT;

    /**
     * The encoding of calls to go-micro nodes that announce none: {@code json}, {@code protobuf},
     * {@code msgpack}, {@code msgpackrpc}, {@code bytes} for raw messages, or a plugin's codec.
     * Routes are always called in JSON.
     */
    public static final Option<String> RPC_CODEC = Option.text("GDD_RPC_CODEC", "json");

    /**
     * Sends a new {@code traceparent} with calls that have none, so that the trace goes on through
     * services of other frameworks. Off: these begin traces of their own, and decide which to
     * sample. With defaults before 0.3.0 it is off, unless it or the percentage is set.
     */
    public static final Option<Boolean> TRACE_START = Option.flag("GDD_CLIENT_TRACE_START", true);

    /**
     * The percentage of the traces of {@code GDD_CLIENT_TRACE_START} that are marked as sampled.
     * Services of other frameworks export exactly those, so set it to their own rate; that of
     * Spring Boot is 10. The console records all.
     */
    public static final Option<Integer> TRACE_PERCENT =
            Option.integer("GDD_CLIENT_TRACE_PERCENT", 100).within(0, 100);

    /**
     * The {@code @Remote} services at configured addresses that get the metadata of a call, such as
     * its tenant, besides those of {@code GDD_LOGIN_FORWARD}; separated by commas, {@code *}: all,
     * {@code none}: none. Empty: none, but all with defaults before 0.3.0.
     */
    public static final Option<String> METADATA_FORWARD =
            Option.text("GDD_CLIENT_METADATA_FORWARD", "");

    /** All of these options, for the configuration page and unknown-name warnings. */
    public static final List<Option<?>> ALL =
            List.of(
                    TIMEOUT,
                    ATTEMPT_TIMEOUT,
                    CONNECT_TIMEOUT,
                    ACQUIRE_TIMEOUT,
                    CONNECTIONS,
                    IDLE_TIMEOUT,
                    CONNECTION_AGE,
                    RESPONSE_BYTES_MAX,
                    RETRIES,
                    BACKOFF,
                    BACKOFF_MAX,
                    SELECTOR,
                    BREAKER_FAILURES,
                    BREAKER_PAUSE,
                    GZIP,
                    TRUST,
                    OWN_CERTIFICATE,
                    OWN_KEY,
                    PROXY,
                    PROXY_EXCEPT,
                    TRACE_START,
                    TRACE_PERCENT,
                    METADATA_FORWARD,
                    RPC_CODEC);

    private ClientOptions() {}

    private static Option<Duration> time(String key, Duration fallback) {
        return Option.duration(key, fallback).where(Duration::isPositive, "longer than 0");
    }

    /** Ways to choose a node; see {@link io.doudou.selector.Selector}. */
    public enum Strategy {
        ROUND_ROBIN,
        RANDOM,
        SMOOTH_WEIGHTED,
        LEAST_LOADED,
        /** go-micro's name for its default selector: round robin. */
        DEFAULT,
        /** go-micro's name for its caching selector: round robin; nodes are always cached. */
        CACHE
    }
}
