package io.doudou.app;

import io.doudou.api.Api;
import io.doudou.call.Attribution;
import io.doudou.http.client.Discovery;
import io.doudou.option.Option;
import io.doudou.registry.canary.Canary;

import java.util.Arrays;
import java.util.List;

/** The settings of an application as a whole. */
@Api
public final class ApplicationOptions {

    /** Prints a banner at the start. */
    public static final Option<Boolean> BANNER = Option.flag("GDD_BANNER", false);

    /** The text of the banner. */
    public static final Option<String> BANNER_TEXT = Option.text("GDD_BANNER_TEXT", "Doudou");

    /** The log level. {@code debug} shows what the framework does, and costs time under load. */
    public static final Option<LogLevel> LOG_LEVEL =
            Option.choice("GDD_LOG_LEVEL", LogLevel.INFO).live();

    /**
     * A directory in which the log is also written to {@code app.log}. Set but empty: the working
     * directory.
     */
    public static final Option<String> LOG_PATH = Option.text("GDD_LOG_PATH", "");

    /**
     * The format of log lines: {@code text} for people, {@code json} with one object for each line.
     */
    public static final Option<LogFormat> LOG_FORMAT =
            Option.choice("GDD_LOG_FORMAT", LogFormat.TEXT);

    /**
     * The name under which other services find this program, if it serves one service; empty: the
     * service's own name, such as {@code usersvc} for {@code UserService}.
     */
    public static final Option<String> SERVICE_NAME =
            Option.text("GDD_SERVICE_NAME", "").orKey("MICRO_SERVER_NAME");

    /**
     * Host and port in one value, as in go-micro. Of a range, {@code host:8000-8100}, the first
     * free port is used. {@code GDD_HOST} and {@code GDD_PORT} take precedence.
     */
    public static final Option<String> SERVER_ADDRESS =
            Option.text("MICRO_SERVER_ADDRESS", "")
                    .where(
                            text -> text.isEmpty() || ServerAddress.parse(text).isPresent(),
                            "host:port or host:min-max, or :port for all addresses");

    /** The version with which nodes register; empty: that of the jar. */
    public static final Option<String> SERVICE_VERSION =
            Option.text("GDD_SERVICE_VERSION", "").orKey("MICRO_SERVER_VERSION");

    /**
     * The suffix of this node's id, after the service name (and a hash of the interfaces, if that
     * name is a {@code .proto} package); empty: a random one.
     */
    public static final Option<String> NODE_ID =
            Option.text("GDD_NODE_ID", "").orKey("MICRO_SERVER_ID");

    /** Metadata of this node, such as {@code zone=west,rack=7}. */
    public static final Option<String> NODE_METADATA =
            Option.text("GDD_NODE_METADATA", "")
                    .orKey("MICRO_SERVER_METADATA")
                    .where(ApplicationOptions::isMetadata, "a list such as zone=west,rack=7");

    /**
     * {@code micro}: this program joins a gossip cluster, unless {@link #REGISTRY} names another
     * registry. Anything else, such as {@code mono}: it does not.
     */
    public static final Option<String> MODE = Discovery.MODE;

    /**
     * Where services register and find each other: {@code memory} (within this process), {@code
     * gossip}, {@code mdns}, or a plugin: {@code redis}, {@code consul}, {@code etcd}, {@code
     * zookeeper}, {@code eureka}, {@code nats}, {@code dns}, {@code kubernetes}. Several, separated
     * by commas, are used side by side, so that a fleet can move from one to another. Empty: as
     * {@link #MODE} says.
     */
    public static final Option<String> REGISTRY = Discovery.REGISTRY;

    /**
     * Delivers events between services: {@code memory}, within this process; {@code http}, from
     * process to process without a server; or a plugin for a broker server: {@code redis}, {@code
     * nats}, {@code rabbitmq}, {@code kafka}, {@code pubsub}, {@code nsq} or {@code mqtt}.
     */
    public static final Option<String> BROKER =
            Option.text("GDD_BROKER", "memory").orKey("MICRO_BROKER");

    /**
     * How other services call this node: {@code http}; on the same port {@code grpc}, or {@code
     * websocket} for methods with streams; or a plugin such as {@code nats} or {@code rabbitmq}.
     * HTTP is served in any case. Methods with files are called over {@code http} only.
     */
    public static final Option<String> TRANSPORT = Discovery.TRANSPORT;

    /**
     * The protocols that the port accepts besides HTTP with JSON: {@code all}, a list such as
     * {@code grpc,mucp} ({@code mucp} is go-micro's), or {@code http} for none. Choose {@code http}
     * if no client needs the others: {@code grpc} and {@code mucp} reach every method at their own
     * paths, bypassing a gateway that checks route paths; {@code websocket} uses the route paths.
     * The protocol in {@code GDD_TRANSPORT} is always on.
     */
    public static final Option<String> PROTOCOLS =
            Option.text("GDD_PROTOCOLS", "all")
                    .where(text -> !text.isBlank(), "all, http, or a list such as grpc,mucp");

    /**
     * Loads and runs the code that requests need before the node is ready. Unless it is set, only a
     * program that runs from jars does so: not {@code doudou run}, an IDE or a test.
     */
    public static final Option<Boolean> WARM_UP = Option.flag("GDD_WARM_UP", true);

    /**
     * A file like {@code .env}, or a folder with a file for each setting, whose values win over all
     * others. It is watched, and live options follow it while the program runs.
     */
    public static final Option<String> LIVE_SETTINGS = Option.text("GDD_LIVE_SETTINGS", "");

    /**
     * Makes the nodes of one version a canary, which gets only a share of all calls, those of
     * requests with a header, or both: {@code 2.0 10%}, {@code 2.0 X-Canary:yes}. Set it for all
     * nodes of the service. {@code 2.0 0%} withdraws the canary; empty: all versions are equal.
     */
    public static final Option<String> CANARY =
            Option.text("GDD_CANARY", "")
                    .where(
                            text -> text.isEmpty() || Canary.isRule(text),
                            "a version with a share, a header or both, as in 2.0 10% X-Canary:yes")
                    .live();

    /**
     * The tenant of the events and tasks from before the program had tenants, and of the ids that
     * its inbox has stored then. Remove it when these are handled and have expired. Empty: they run
     * without one.
     */
    public static final Option<String> EVENTS_TENANT =
            Option.text("GDD_EVENTS_TENANT", "")
                    .notSecret()
                    .where(
                            text -> text.isEmpty() || Attribution.tenantIn(text).isPresent(),
                            "the id of a tenant");

    /** All of these options, for the configuration page and unknown-name warnings. */
    public static final List<Option<?>> ALL =
            List.of(
                    BANNER,
                    BANNER_TEXT,
                    LOG_LEVEL,
                    LOG_PATH,
                    LOG_FORMAT,
                    SERVICE_NAME,
                    SERVER_ADDRESS,
                    SERVICE_VERSION,
                    NODE_ID,
                    NODE_METADATA,
                    MODE,
                    REGISTRY,
                    BROKER,
                    TRANSPORT,
                    PROTOCOLS,
                    WARM_UP,
                    LIVE_SETTINGS,
                    CANARY,
                    EVENTS_TENANT);

    private ApplicationOptions() {}

    private static boolean isMetadata(String text) {
        return text.isBlank()
                || Arrays.stream(text.split(",", -1)).allMatch(pair -> pair.indexOf('=') > 0);
    }

    /** The log levels, named as in go-doudou. */
    public enum LogLevel {
        PANIC,
        FATAL,
        ERROR,
        WARN,
        WARNING,
        INFO,
        DEBUG,
        TRACE
    }

    /** The formats of log lines. */
    public enum LogFormat {
        TEXT,
        JSON
    }
}
