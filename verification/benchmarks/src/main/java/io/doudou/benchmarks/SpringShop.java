package io.doudou.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Starts the shop in {@code frameworks/spring-shop} behind Spring Cloud Gateway.
 *
 * @param broker the host and port of RabbitMQ
 */
record SpringShop(String broker) implements RunningShop.Launch {

    private static final Path PEERS =
            Path.of("verification/benchmarks/frameworks").toAbsolutePath();

    @Override
    public List<String> command(String service) {
        var jar =
                service.equals("gateway")
                        ? "spring-gateway/target/gateway.jar"
                        : "spring-shop/target/shop.jar";
        return ServerProcess.java(
                ServerProcess.JVM, List.of("-jar", PEERS.resolve(jar).toString()));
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
