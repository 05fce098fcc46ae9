package io.doudou.benchmarks;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Starts {@code examples/shop} as one process, which takes the place of the gateway.
 *
 * @param folder a copy of the shop, after {@code doudou svc pack --one-process}
 * @param jvm the options of the JVM, beside those of the start script
 */
record OneProcessShop(Path folder, List<String> jvm) implements RunningShop.Launch {

    /** The JVM then chooses its heap and its collector as in a container with 512 MB. */
    static final List<String> SMALL_MACHINE =
            List.of("-XX:MaxRAM=512m", "-XX:+NeverActAsServerClassMachine");

    @Override
    public List<String> programs() {
        return List.of("gateway");
    }

    /** The shell drops the option {@code --port}, which this program would refuse. */
    @Override
    public List<String> command(String service) {
        var script = folder.resolve("target/shop/bin/shop");
        return List.of("sh", "-c", "GDD_PORT=$PORT exec \"$0\"", script.toString());
    }

    @Override
    public Map<String, String> environment(String service, RunningShop shop) {
        var all = new HashMap<>(PackedProject.SETTINGS);
        all.put("JAVA_OPTS", String.join(" ", jvm));
        all.put("GDD_LOGIN_ISSUER", shop.issuer());
        all.put("GDD_LOGIN_AUDIENCE", TokenIssuer.AUDIENCE);
        for (var each : List.of("catalog", "orders", "payments")) {
            all.put(each.toUpperCase(Locale.ROOT) + "__GDD_DB_URL", shop.database().url(each));
        }
        return all;
    }
}
