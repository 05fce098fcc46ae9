package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Starts {@code examples/shop} with its own settings.
 *
 * @param commands that of each service
 * @param broker the settings that choose it
 * @param seed the gossip port of the catalog
 */
record DoudouShop(Function<String, List<String>> commands, Map<String, String> broker, int seed)
        implements RunningShop.Launch {

    /** The programs that {@code doudou svc pack} has left in a copy of the shop. */
    static DoudouShop packed(Path folder, Map<String, String> broker) throws IOException {
        return new DoudouShop(
                it -> List.of(folder.resolve(it, "target", it, "bin", it).toString()),
                broker,
                LowPorts.find());
    }

    @Override
    public List<String> command(String service) {
        return commands.apply(service);
    }

    @Override
    public Map<String, String> environment(String service, RunningShop shop) {
        var all = new HashMap<>(PackedProject.SETTINGS);
        all.put("JAVA_OPTS", String.join(" ", ServerProcess.JVM));
        all.putAll(
                Map.of(
                        "GDD_REGISTRY",
                        "gossip",
                        "GDD_MEM_BIND",
                        "127.0.0.1",
                        "GDD_MEM_HOST",
                        "127.0.0.1",
                        "GDD_MEM_SEED",
                        "127.0.0.1:" + seed,
                        "GDD_MEM_PORT",
                        service.equals("catalog") ? "" + seed : "0",
                        "GDD_LOGIN_ISSUER",
                        shop.issuer(),
                        "GDD_LOGIN_AUDIENCE",
                        TokenIssuer.AUDIENCE));
        if (!service.equals("gateway")) {
            all.put("GDD_DB_URL", shop.database().url(service));
        }
        all.putAll(service.equals("orders") || service.equals("payments") ? broker : Map.of());
        return all;
    }
}
