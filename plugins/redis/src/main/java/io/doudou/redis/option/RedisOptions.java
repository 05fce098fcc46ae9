package io.doudou.redis.option;

import io.doudou.api.Api;
import io.doudou.option.Option;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The Redis settings. Address, password and database also have gosd's names as aliases. */
@Api
public final class RedisOptions {

    /**
     * The server address: a host, {@code host:port}, or {@code
     * redis://user:password@host:port/database}; {@code rediss://} uses TLS. Several, separated by
     * commas, are tried in order until one is a primary. Alias: {@code gosdRedisAddr}. Unless
     * chosen, {@code GDD_REGISTRY_ADDRESS} or {@code GDD_BROKER_ADDRESS}, else {@code
     * localhost:6379}.
     */
    public static final Option<String> ADDRESS =
            Option.text("GDD_REDIS_ADDRESS", "")
                    .orKey("gosdRedisAddr")
                    .where(Address::isList, Address.RULE + ", or a list of them");

    /**
     * Whether {@code GDD_REDIS_ADDRESS} names nodes of a Redis Cluster; one is enough. Needs the
     * library Jedis, which {@code doudou add redis-cluster} adds.
     */
    public static final Option<Boolean> CLUSTER = Option.flag("GDD_REDIS_CLUSTER", false);

    /**
     * The Sentinels that name the primary, as {@code host:port}, separated by commas. {@code
     * GDD_REDIS_ADDRESS} is then not used. Empty: none.
     */
    public static final Option<String> SENTINELS =
            Option.text("GDD_REDIS_SENTINELS", "")
                    .where(
                            text ->
                                    Address.isList(text)
                                            && Address.list(text).stream()
                                                    .allMatch(each -> each.database() == 0),
                            "host:port or redis://user:password@host:port, or a list of them");

    /** The name under which the Sentinels monitor the primary. */
    public static final Option<String> SENTINEL_PRIMARY =
            Option.text("GDD_REDIS_SENTINEL_PRIMARY", "mymaster")
                    .where(name -> !name.isBlank(), "a name, not empty");

    /** The password of the Sentinels, unless their addresses have a login; empty: none. */
    public static final Option<String> SENTINEL_PASSWORD =
            Option.text("GDD_REDIS_SENTINEL_PASSWORD", "").secret();

    /** The user to log in as (ACL); empty: the default one. */
    public static final Option<String> USER = Option.text("GDD_REDIS_USER", "");

    /** The password to log in with; empty: none. Alias: {@code gosdRedisPassword}. */
    public static final Option<String> PASSWORD =
            Option.text("GDD_REDIS_PASSWORD", "").orKey("gosdRedisPassword").secret();

    /**
     * The database number, which separates environments on one server. Alias: {@code gosdRedisDB}.
     */
    public static final Option<Integer> DATABASE =
            Option.integer("GDD_REDIS_DATABASE", 0).orKey("gosdRedisDB").within(0, 1_000_000);

    /** Uses TLS for all addresses; the server then needs a certificate. */
    public static final Option<Boolean> TLS = Option.flag("GDD_REDIS_TLS", false);

    /**
     * A PEM file with the certificates that the server is verified with. Empty: those of the JDK.
     */
    public static final Option<String> TRUST = Option.text("GDD_REDIS_TRUST", "");

    /**
     * A PEM file with the client certificate and its chain, for servers that ask for one. If the
     * file is replaced, new connections use it. Empty: none.
     */
    public static final Option<String> TLS_CERTIFICATE =
            Option.text("GDD_REDIS_TLS_CERTIFICATE", "");

    /** A PEM file with the private key of {@code GDD_REDIS_TLS_CERTIFICATE}, without a password. */
    public static final Option<String> TLS_KEY = Option.text("GDD_REDIS_TLS_KEY", "");

    /**
     * The timeout for connecting and for each reply. A shorter one detects a dead server sooner,
     * and fails commands on a slow one.
     */
    public static final Option<Duration> TIMEOUT =
            Option.duration("GDD_REDIS_TIMEOUT", Duration.ofSeconds(2))
                    .within(Duration.ofMillis(10), Duration.ofMinutes(1));

    /** The key of the hash that lists the services; gosd uses {@code gosd}. */
    public static final Option<String> KEY =
            Option.text("GDD_REDIS_KEY", "gosd").where(key -> !key.isBlank(), "a text, not empty");

    /**
     * {@code leased}: entries expire after their process has crashed, and changes by Doudou
     * programs are known at once; this uses further keys that begin with {@code GDD_REDIS_KEY} and
     * a colon. {@code strict}: only the commands of gosd, so entries of crashed processes stay.
     */
    public static final Option<ListMode> LIST = Option.choice("GDD_REDIS_LIST", ListMode.LEASED);

    /**
     * How often the service list is read, with up to 20 % of jitter; it is also read at each
     * renewal of the leases. A shorter interval notices changes by gosd programs sooner, and costs
     * more requests.
     */
    public static final Option<Duration> REFRESH =
            Option.duration("GDD_REDIS_REFRESH", Duration.ofSeconds(3))
                    .within(Duration.ofMillis(100), Duration.ofHours(1));

    /**
     * Fails at startup when the server is unreachable. When off, registrations and subscriptions
     * begin as soon as the server is back.
     */
    public static final Option<Boolean> REQUIRED = Option.flag("GDD_REDIS_REQUIRED", false);

    /**
     * How long a subscriber may be unresponsive before another member of its queue gets its
     * messages. A shorter time recovers from crashes sooner, but may deliver the messages of paused
     * processes twice. A member that stops cleanly hands them over at once.
     */
    public static final Option<Duration> TAKEOVER =
            Option.duration("GDD_REDIS_TAKEOVER", Duration.ofSeconds(15))
                    .within(Duration.ofMillis(300), Duration.ofHours(1));

    /**
     * The maximum number of messages that a topic keeps for queues without members. A higher limit
     * covers longer absences, and costs server memory.
     */
    public static final Option<Integer> KEPT =
            Option.integer("GDD_REDIS_KEPT", 100_000).within(1, 100_000_000);

    /**
     * Topics that are streams of other programs, as {@code orders=shop:orders,mails=outgoing}. Such
     * a stream is never trimmed, and the fields of its entries arrive as a JSON object.
     */
    public static final Option<String> STREAMS =
            Option.text("GDD_REDIS_STREAMS", "")
                    .where(
                            text ->
                                    text.isBlank()
                                            || Arrays.stream(text.split(",", -1))
                                                    .allMatch(pair ->
                                                            pair.strip().matches("[^=]+=.+")),
                            "pairs of topic=key, separated by commas");

    /** The options that the registry reads. */
    public static final List<Option<?>> REGISTRY =
            withConnectionOptions(KEY, LIST, REFRESH, REQUIRED);

    /** The options that the broker reads. */
    public static final List<Option<?>> BROKER =
            withConnectionOptions(TAKEOVER, KEPT, STREAMS, REQUIRED);

    /** Whether list entries expire. */
    public enum ListMode {
        /** Entries have a lease, and expire after their process has crashed. */
        LEASED,
        /** Entries never expire, as in gosd. */
        STRICT
    }

    private RedisOptions() {}

    private static List<Option<?>> withConnectionOptions(Option<?>... own) {
        var all =
                new ArrayList<Option<?>>(
                        List.of(
                                ADDRESS,
                                CLUSTER,
                                SENTINELS,
                                SENTINEL_PRIMARY,
                                SENTINEL_PASSWORD,
                                USER,
                                PASSWORD,
                                DATABASE,
                                TLS,
                                TRUST,
                                TLS_CERTIFICATE,
                                TLS_KEY,
                                TIMEOUT));
        all.addAll(List.of(own));
        return List.copyOf(all);
    }
}
