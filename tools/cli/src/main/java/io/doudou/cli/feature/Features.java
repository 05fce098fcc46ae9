package io.doudou.cli.feature;

import static io.doudou.cli.feature.Library.module;

import io.doudou.wiring.local.LocalPostgres;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Everything that {@code doudou add} can add, in the order in which it lists them. */
public final class Features {

    private static final String RUNTIME = "runtime";

    /** Sends what a library logs through SLF4J to the service's log. */
    private static final Library LOG_BRIDGE = Library.of("org.slf4j:slf4j-jdk14").in(RUNTIME);

    private static final Library LOGBACK = Library.of("ch.qos.logback:logback-classic");
    private static final Library LOG4J = Library.of("org.apache.logging.log4j:log4j-slf4j2-impl");

    private static final Library POSTGRESQL = Library.of("org.postgresql:postgresql").in(RUNTIME);
    private static final Library MYSQL = Library.of("com.mysql:mysql-connector-j").in(RUNTIME);
    private static final Library MARIADB =
            Library.of("org.mariadb.jdbc:mariadb-java-client").in(RUNTIME);
    private static final Library SQLITE = Library.of("org.xerial:sqlite-jdbc").in(RUNTIME);

    private static final Library FLYWAY = Library.of("org.flywaydb:flyway-core").in(RUNTIME);
    private static final Library FLYWAY_POSTGRESQL =
            Library.of("org.flywaydb:flyway-database-postgresql").in(RUNTIME);
    private static final Library FLYWAY_MYSQL = Library.of("org.flywaydb:flyway-mysql").in(RUNTIME);

    /** What {@code Passwords} needs. */
    public static final Library PASSWORD_HASHES =
            Library.of("org.bouncycastle:bcprov-jdk18on").in(RUNTIME);

    /** The modules that the artifact {@code doudou} brings. */
    private static final List<Library> BUNDLED =
            List.of(
                    module("gossip"),
                    module("mdns"),
                    module("management"),
                    module("security"),
                    module("logback"),
                    module("log4j"));

    private static final String REMOVE_BRIDGE =
            "Remove slf4j-jdk14 from the POM if it is there: SLF4J takes one provider.";

    public static final List<Feature> ALL =
            List.of(
                    data("data h2 database", "tables from records, in an H2 file")
                            .brings("io.doudou.data", "jakarta.persistence", "org.jooq")
                            .then(
                                    "Write a record with @Table, and open the database in main:"
                                            + " app.use(Database.of(app.settings()))"),
                    server("postgresql postgres", "PostgreSQL", "postgresql")
                            .needs(POSTGRESQL, FLYWAY_POSTGRESQL.onlyWith(FLYWAY)),
                    server("mysql", "MySQL", "mysql").needs(MYSQL, FLYWAY_MYSQL.onlyWith(FLYWAY)),
                    server("mariadb", "MariaDB", "mariadb")
                            .needs(MARIADB, FLYWAY_MYSQL.onlyWith(FLYWAY)),
                    data("sqlite", "tables in a SQLite file")
                            .needs(SQLITE)
                            .sets("GDD_DB_URL=jdbc:sqlite:PROJECT.db?foreign_keys=true"),
                    Feature.of(
                                    "flyway migrations",
                                    "database migrations at startup",
                                    "guides/schema.md")
                            .needs(
                                    module("data"),
                                    LOG_BRIDGE,
                                    FLYWAY,
                                    FLYWAY_POSTGRESQL.onlyWith(POSTGRESQL),
                                    FLYWAY_MYSQL.onlyWith(MYSQL),
                                    FLYWAY_MYSQL.onlyWith(MARIADB))
                            .sets("GDD_DB_MIGRATE=true")
                            .then(
                                    "Write the first migration: doudou ddl migration first",
                                    "Remove Tables.update from main: the migrations create the"
                                            + " tables now.",
                                    "If the database has its tables already, start once with"
                                        + " FLYWAY_BASELINE_ON_MIGRATE=true in the environment."),
                    Feature.of(
                                    "login security",
                                    "accept the tokens of an OpenID Connect issuer",
                                    "guides/security.md")
                            .needs(module("security"))
                            .brings("io.doudou.security")
                            .suggests(
                                    "GDD_LOGIN_ISSUER=https://login.example.com/realms/PROJECT",
                                    "GDD_LOGIN_AUDIENCE=PROJECT")
                            .then(
                                    "Set GDD_LOGIN_ISSUER and GDD_LOGIN_AUDIENCE in .env.",
                                    "Mark the methods that stay open with @PermitAll."),
                    Feature.of(
                                    "users passwords",
                                    "your own users: hash passwords, issue tokens",
                                    "guides/users.md")
                            .needs(module("security"), PASSWORD_HASHES)
                            .suggests(
                                    "GDD_LOGIN_ISSUER=http://127.0.0.1:6060",
                                    "GDD_LOGIN_AUDIENCE=PROJECT",
                                    "GDD_LOGIN_SIGNING_KEYS=")
                            .then(
                                    "Set the three GDD_LOGIN_ settings in .env; the manual says how"
                                            + " to make a key.",
                                    "Create Passwords.of(app) and TokenSigner.of(app.settings())"
                                            + " once, and pass them to your service.",
                                    "At the root of a system (svc init --system), this command"
                                            + " writes a whole login service."),
                    broker("kafka", "Kafka", "GDD_KAFKA_SERVERS=127.0.0.1:9092").needs(LOG_BRIDGE),
                    broker("rabbitmq", "RabbitMQ", "GDD_RABBITMQ_ADDRESS=amqp://127.0.0.1:5672")
                            .needs(LOG_BRIDGE),
                    broker("nats", "NATS", "GDD_NATS_SERVERS=nats://127.0.0.1:4222")
                            .then("To find services through it too, set GDD_REGISTRY=nats."),
                    broker("redis", "Redis", "GDD_REDIS_ADDRESS=127.0.0.1:6379")
                            .brings("io.doudou.gosd")
                            .then("To find services through it too, set GDD_REGISTRY=redis."),
                    atServer(
                                    Feature.of(
                                                    "redis-cluster",
                                                    "events through a Redis Cluster",
                                                    "integrations/redis.md")
                                            .needs(
                                                    module("redis"),
                                                    Library.of("redis.clients:jedis").in(RUNTIME),
                                                    LOG_BRIDGE)
                                            .sets("GDD_BROKER=redis", "GDD_REDIS_CLUSTER=true"),
                                    "a Redis Cluster",
                                    "GDD_REDIS_ADDRESS=127.0.0.1:6379")
                            .then("To find services through it too, set GDD_REGISTRY=redis."),
                    broker("mqtt", "an MQTT server", "GDD_MQTT_ADDRESS=tcp://127.0.0.1:1883"),
                    broker("nsq", "NSQ", "GDD_NSQ_ADDRESS=127.0.0.1:4150")
                            .then("If you run nsqlookupd, set GDD_NSQ_LOOKUPD instead."),
                    plugin("pubsub", "events through Google Cloud Pub/Sub")
                            .sets("GDD_BROKER=pubsub")
                            .suggests(
                                    "GDD_PUBSUB_PROJECT=my-project",
                                    "GDD_PUBSUB_CREDENTIALS=account.json")
                            .then("Set GDD_PUBSUB_PROJECT and GDD_PUBSUB_CREDENTIALS in .env."),
                    registry("gossip", "by gossip, without a server")
                            .suggests("GDD_MEM_SEED=127.0.0.1:7946")
                            .then(
                                    "Give every node but the first the address of another in"
                                            + " GDD_MEM_SEED."),
                    registry("mdns", "by multicast DNS, on one network"),
                    registry("consul", "Consul", "GDD_CONSUL_ADDRESS=127.0.0.1:8500"),
                    registry("etcd", "etcd", "GDD_ETCD_ADDRESS=127.0.0.1:2379"),
                    registry("eureka", "Eureka", "GDD_EUREKA_ADDRESS=http://127.0.0.1:8761/eureka"),
                    registry("zookeeper", "ZooKeeper", "GDD_ZOOKEEPER_ADDRESS=127.0.0.1:2181")
                            .needs(LOG_BRIDGE),
                    registry("dns", "by their names in DNS")
                            .needs(LOG_BRIDGE)
                            .suggests("GDD_DNS_URL=http://{service}:6060")
                            .then("Set GDD_DNS_URL in .env to the pattern of your services' URLs."),
                    registry("kubernetes k8s", "through the Kubernetes API")
                            .then(
                                    "Outside a cluster, start with: doudou svc run --registry"
                                            + " memory"),
                    Feature.of(
                                    "telemetry opentelemetry tracing",
                                    "traces with OpenTelemetry",
                                    "operate/telemetry.md")
                            .needs(
                                    module("telemetry"),
                                    Library.of(
                                                    "io.opentelemetry:opentelemetry-sdk-extension-autoconfigure")
                                            .in(RUNTIME),
                                    Library.of("io.opentelemetry:opentelemetry-exporter-otlp")
                                            .in(RUNTIME))
                            .brings("io.doudou.telemetry", "io.opentelemetry")
                            .then(
                                    "Set these in .env or in the environment:",
                                    "OTEL_JAVA_GLOBAL_AUTOCONFIGURE_ENABLED=true"
                                            + " OTEL_SERVICE_NAME=NAME"
                                            + " OTEL_EXPORTER_OTLP_ENDPOINT=http://localhost:4317"),
                    Feature.of(
                                    "management metrics",
                                    "pages for health, metrics and documentation",
                                    "operate/health.md")
                            .needs(module("management"))
                            .brings("io.doudou.management")
                            .sets("GDD_MANAGE_ENABLE=true")
                            .then("Protect the pages with GDD_MANAGE_USER and GDD_MANAGE_PASS."),
                    Feature.of("gateway", "make this program the gateway", "operate/gateway.md")
                            .needs(module("gateway"))
                            .brings("io.doudou.gateway")
                            .suggests("GDD_GATEWAY_STATIC=public")
                            .then(
                                    "Wrap the application in main:"
                                            + " Gateway.on(Application.from(args))",
                                    "Whatever this program serves itself is then public too.",
                                    "Mark the public methods of other services with @Public."),
                    Feature.of("logback", "logging through Logback", "operate/logging.md")
                            .needs(module("logback"), LOGBACK)
                            .then(REMOVE_BRIDGE),
                    Feature.of("log4j", "logging through Log4j 2", "operate/logging.md")
                            .needs(
                                    module("log4j"),
                                    LOG4J,
                                    Library.of("org.apache.logging.log4j:log4j-core"))
                            .then(REMOVE_BRIDGE),
                    Feature.of("caffeine cache", "a cache in memory", "guides/cache.md")
                            .needs(Library.of("com.github.ben-manes.caffeine:caffeine"))
                            .brings("com.github.benmanes.caffeine"),
                    Feature.of("mcp", "methods as tools for AI agents", "guides/mcp.md")
                            .needs(module("mcp").in(RUNTIME))
                            .sets("GDD_MCP_PATH=/mcp", "GDD_PROTOCOLS=mcp")
                            .then(
                                    "Mark methods of the interface with @Tool.",
                                    "The Dockerfile and the image of svc push have"
                                            + " GDD_PROTOCOLS=http: give a container GDD_MCP_PATH"
                                            + " and GDD_PROTOCOLS as in .env."),
                    Feature.of("bson", "messages in BSON", "reference/codecs.md")
                            .needs(module("bson").in(RUNTIME)),
                    Feature.of(
                                    "testkit",
                                    "fakes, a clock and real databases for tests",
                                    "guides/testing.md")
                            .needs(
                                    module("testkit").in("test"),
                                    Library.of("org.assertj:assertj-core").in("test")));

    private Features() {}

    /** Adds one library, and nothing else. */
    public static Feature of(Library library) {
        return Feature.of(library.toString(), "a library", "guides/libraries.md").needs(library);
    }

    /** PostgreSQL on the server that the commands and tests run themselves. */
    public static Feature localPostgres() {
        return data("postgresql postgres", "tables in PostgreSQL")
                .needs(
                        POSTGRESQL,
                        FLYWAY_POSTGRESQL.onlyWith(FLYWAY),
                        module("postgres").in("test"))
                .sets("GDD_DB_URL=" + LocalPostgres.URL + "PROJECT")
                .then(
                        "doudou run, doudou ddl and TestSystem start a PostgreSQL of their own;"
                                + " install nothing.",
                        "Rows of an earlier H2 file are not copied. For another server, change"
                                + " GDD_DB_URL in .env.");
    }

    /** The feature with this name, in any case. */
    public static Optional<Feature> named(String name) {
        var lower = name.toLowerCase(Locale.ROOT);
        return ALL.stream().filter(feature -> feature.names().contains(lower)).findFirst();
    }

    /** The feature that brings a Java package. */
    public static Optional<Feature> bringing(String packageName) {
        return ALL.stream()
                .filter(feature ->
                        feature.packages().stream()
                                .anyMatch(own -> (packageName + ".").startsWith(own + ".")))
                .findFirst();
    }

    /** The libraries with which a project does not need this one. */
    public static List<Library> replacing(Library library) {
        if (library.equals(LOG_BRIDGE)) {
            return List.of(
                    LOGBACK,
                    LOG4J,
                    Library.of("org.slf4j:slf4j-simple"),
                    Library.of("org.slf4j:slf4j-nop"));
        }
        return BUNDLED.contains(library) ? List.of(Library.of("io.doudou:doudou")) : List.of();
    }

    private static Feature data(String names, String summary) {
        return Feature.of(names, summary, "guides/data.md").needs(module("data"), LOG_BRIDGE);
    }

    private static Feature server(String names, String product, String scheme) {
        return data(names, "tables in " + product)
                .sets("GDD_DB_URL=jdbc:" + scheme + "://localhost/PROJECT?user=PROJECT")
                .then(
                        "Create the database, and check GDD_DB_URL in .env; add &password=... if it"
                                + " needs one.",
                        "See what its tables lack: doudou ddl");
    }

    private static Feature broker(String name, String product, String address) {
        return atServer(
                plugin(name, "events through " + product).sets("GDD_BROKER=" + name),
                product,
                address);
    }

    private static Feature registry(String name, String product, String address) {
        return atServer(registry(name, "in " + product), product, address);
    }

    private static Feature registry(String names, String how) {
        var feature = plugin(names, "find services " + how);
        return feature.sets("GDD_REGISTRY=" + feature.name());
    }

    private static Feature atServer(Feature feature, String product, String address) {
        return feature.suggests(address)
                .then(
                        "Start %s on this machine, or set %s in .env."
                                .formatted(product, Variable.of(address, true).name()));
    }

    private static Feature plugin(String names, String summary) {
        var name = names.split(" ", 2)[0];
        return Feature.of(names, summary, "integrations/" + name + ".md")
                .needs(module(name))
                .brings("io.doudou." + name);
    }
}
