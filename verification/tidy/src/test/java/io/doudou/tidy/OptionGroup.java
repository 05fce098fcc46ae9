package io.doudou.tidy;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A section of docs/reference/options.md. An option is in the first section whose pattern matches
 * it.
 *
 * @param title the operator's task
 * @param keys matches the whole name of an option
 */
record OptionGroup(String title, Pattern keys) {

    static final List<OptionGroup> ALL =
            List.of(
                    group(
                            "The ten that most services need",
                            "GDD_(PORT|HOST|SERVICE_NAME|REGISTRY|MODE|MEM_SEED|BROKER|DB_URL|LOG_LEVEL|MANAGE_ENABLE)"),
                    group(
                            "Start and stop",
                            "GDD_(ENV|DEFAULTS|BANNER.*|GRACE_TIMEOUT|STOP_DELAY|WARM_UP|LIVE_SETTINGS|CANARY)"),
                    group(
                            "Addresses, protocols and TLS",
                            "GDD_(ROUTE_ROOT_PATH|PROTOCOLS|GRPC_.*|MCP_.*|WEBSOCKET_.*|HTTP_(ADVERTISE|TLS_.*|TRUSTED_PROXIES))"
                                + "|MICRO_SERVER_ADDRESS"),
                    group(
                            "Registering and transports",
                            "GDD_(REGIST|NODE_|SERVICE_|TRANSPORT|BROKER_|RPC_).*"),
                    group("Calling other services", "GDD_CLIENT_.*"),
                    group("Logs and management pages", "GDD_(LOG_.*|MANAGE_.*|HTTP_ACCESS_LOG)"),
                    group("Logins and rate limits", "GDD_(LOGIN|RATE)_.*"),
                    group("The gateway", "GDD_GATEWAY_.*"),
                    group("A system of services", "GDD_SYSTEM_.*"),
                    group("Browsers on other sites", "GDD_CORS_.*"),
                    group(
                            "Limits and threads of the server",
                            "GDD_(HTTP_.*|IDLE_TIMEOUT|READ_TIMEOUT|WRITE_TIMEOUT)"),
                    group("Databases", "(GDD_)?(DB|SQL)_.*"),
                    group("Gossip", "GDD_MEM_.*"),
                    group("Multicast DNS", "GDD_MDNS_.*"),
                    group("Redis and gosd", "GDD_(REDIS|GOSD)_.*|gosd.*"),
                    group("Consul", "GDD_CONSUL_.*"),
                    group("etcd", "GDD_ETCD_.*"),
                    group("Eureka", "GDD_EUREKA_.*"),
                    group("ZooKeeper", "GDD_ZOOKEEPER_.*"),
                    group("DNS", "GDD_DNS_.*"),
                    group("Kubernetes", "GDD_KUBERNETES_.*"),
                    group("NATS", "GDD_NATS_.*"),
                    group("MQTT", "GDD_MQTT_.*"),
                    group("NSQ", "GDD_NSQ_.*"),
                    group("RabbitMQ", "GDD_RABBITMQ_.*"),
                    group("Kafka", "GDD_KAFKA_.*"),
                    group("Google Cloud Pub/Sub", "(GDD_)?PUBSUB_.*"),
                    group("Others", ".*"));

    private static OptionGroup group(String title, String keys) {
        return new OptionGroup(title, Pattern.compile(keys));
    }

    /** The options that match this section and no earlier one. */
    List<DeclaredOption> of(List<DeclaredOption> options) {
        return options.stream().filter(option -> equals(first(option))).toList();
    }

    private static OptionGroup first(DeclaredOption option) {
        return ALL.stream()
                .filter(group -> group.keys.matcher(option.option().key()).matches())
                .findFirst()
                .orElseThrow();
    }
}
