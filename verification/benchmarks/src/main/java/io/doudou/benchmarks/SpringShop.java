package io.doudou.benchmarks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts the shop in {@code frameworks/spring-shop} behind Spring Cloud Gateway.
 *
 * @param broker the host and port of RabbitMQ
 * @param isTraining whether the programs write their AOT caches when they end, or use them
 */
record SpringShop(String broker, boolean isTraining) implements RunningShop.Launch {

    private static final Path PEERS =
            Path.of("verification/benchmarks/frameworks").toAbsolutePath();

    static Path cache(String service) {
        return PEERS.resolve("spring-shop/target", service + ".aot");
    }

    @Override
    public List<String> command(String service) {
        var jvm = new ArrayList<>(ServerProcess.JVM);
        jvm.add((isTraining ? "-XX:AOTCacheOutput=" : "-XX:AOTCache=") + cache(service));
        var jar =
                service.equals("gateway")
                        ? "spring-gateway/target/gateway.jar"
                        : "spring-shop/target/shop.jar";
        return ServerProcess.java(jvm, List.of("-jar", PEERS.resolve(jar).toString()));
    }

    @Override
    public Map<String, String> environment(String service, RunningShop shop) {
        if (service.equals("gateway")) {
            return Map.of(
                    "USERSVC", "http://" + shop.service("orders").address(), "ROUTE", "/orders");
        }
        return Map.of(
                "SPRING_PROFILES_ACTIVE",
                service,
                "SPRING_DATASOURCE_URL",
                shop.database().url(service),
                "SPRING_RABBITMQ_ADDRESSES",
                broker,
                "ISSUER",
                shop.issuer(),
                "CATALOG",
                service.equals("orders") ? "http://" + shop.service("catalog").address() : "");
    }
}
