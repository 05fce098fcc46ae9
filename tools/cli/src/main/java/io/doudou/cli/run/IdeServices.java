package io.doudou.cli.run;

import io.doudou.cli.project.Failure;
import io.doudou.data.DatabaseAddress;
import io.doudou.debug.IdeSettings;
import io.doudou.option.Settings;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Offers their settings to the services that the user starts from an IDE. One thread updates it.
 */
final class IdeServices implements AutoCloseable {

    /** The rest of the command's environment may hold any secret, and is not written to a file. */
    private static final Pattern INHERITED = Pattern.compile("(GDD|DB|MICRO)_.*");

    private final RunOptions options;
    private final ClusterSettings cluster;
    private final List<Closeable> offers = new ArrayList<>();
    private volatile List<IdeSettings> offered = List.of();

    IdeServices(RunOptions options, ClusterSettings cluster) {
        this.options = options;
        this.cluster = cluster;
    }

    /**
     * Offers the current settings.
     *
     * @throws Failure when another run does that, or the file cannot be written
     */
    void update(List<LocalService> all) {
        var services = all.stream().filter(options::isInIde).toList();
        var current = services.stream().map(service -> settings(service, all)).toList();
        if (!current.equals(offered)) {
            close();
            for (int i = 0; i < services.size(); i++) {
                offer(services.get(i), current.get(i));
            }
            offered = current;
        }
    }

    private IdeSettings settings(LocalService service, List<LocalService> all) {
        var inherited = new HashMap<>(options.environment());
        inherited.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        var variables = new HashMap<>(cluster.ofNode(service.name(), service, all));
        variables.putAll(cluster.ofStaticFiles(service));
        return new IdeSettings(
                service.name(),
                service.module().mainClass().orElseThrow(),
                service.home(),
                DatabaseAddress.of(Settings.none(), service.home()).url(),
                options.arguments(),
                inherited,
                variables);
    }

    private void offer(LocalService service, IdeSettings settings) {
        try {
            offers.add(settings.offer(service.module().folder()));
        } catch (IOException failure) {
            throw new Failure(
                    "cannot leave %s to the IDE: %s"
                            .formatted(service.name(), failure.getMessage()),
                    failure);
        }
    }

    /** The row of each service in the table of addresses. Thread-safe. */
    Map<String, String> statuses() {
        var statuses = new TreeMap<String, String>();
        for (var settings : offered) {
            var port = settings.variables().getOrDefault("GDD_PORT", "0");
            var address = port.equals("0") ? "" : "http://" + Ports.HOST + ":" + port + "  ";
            statuses.put(
                    settings.service(), address + "start " + settings.mainClass() + " in your IDE");
        }
        return statuses;
    }

    @Override
    public void close() {
        for (var offer : offers) {
            try {
                offer.close();
            } catch (IOException remains) {
                // Without its lock, the file offers nothing.
            }
        }
        offers.clear();
        offered = List.of();
    }
}
