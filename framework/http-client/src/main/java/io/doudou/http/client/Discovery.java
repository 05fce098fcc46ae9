package io.doudou.http.client;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;

import java.util.ArrayList;
import java.util.function.Function;

/**
 * The settings that say how nodes are found and reached. {@code ApplicationOptions} exports and
 * describes them.
 */
public final class Discovery {

    public static final Option<String> MODE = Option.text("GDD_MODE", "");

    public static final Option<String> REGISTRY =
            Option.text("GDD_REGISTRY", "").orKey("MICRO_REGISTRY");

    public static final Option<String> TRANSPORT =
            Option.text("GDD_TRANSPORT", "http").orKey("MICRO_TRANSPORT");

    private Discovery() {}

    /** The names of the registries, separated by commas. */
    public static String registryName(Settings settings) {
        var configured = settings.get(REGISTRY);
        if (!configured.isEmpty()) {
            return configured;
        }
        return settings.get(MODE).equalsIgnoreCase("micro") ? "gossip" : "memory";
    }

    /** Opens the registry, or a composite if the setting names several. */
    public static Registry open(Settings settings, Function<String, Registry> byName) {
        var opened = new ArrayList<Registry>();
        try {
            for (var name : registryName(settings).split(",", -1)) {
                opened.add(byName.apply(name.strip()));
            }
            return Registry.merged(opened);
        } catch (RuntimeException failure) {
            opened.forEach(Registry::close);
            throw failure;
        }
    }
}
