package io.doudou.app;

import io.doudou.option.Settings;
import io.doudou.plugin.ProtocolPlugin;
import io.doudou.protocol.Protocol;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The protocols that an application has besides HTTP with JSON.
 *
 * @param all by name
 * @param enabled the names of those that the port accepts
 */
record Protocols(Map<String, Protocol> all, List<String> enabled) {

    private static final String ALL = "all";
    private static final String HTTP = "http";

    /** The start script of a packed folder sets it to the protocols of its project. */
    private static final String PACKED = "DOUDOU_PACKED_PROTOCOLS";

    /**
     * The port accepts the protocols in {@code GDD_PROTOCOLS}, and the one that {@code
     * GDD_TRANSPORT} names.
     *
     * @throws IllegalArgumentException when a setting names an unknown one
     */
    static Protocols of(List<ProtocolPlugin> plugins, Settings settings) {
        var all = new TreeMap<String, Protocol>();
        plugins.forEach(plugin -> all.put(plugin.name(), plugin.open(settings)));
        var configured = configured(settings).strip();
        if (configured.equals(ALL)) {
            return new Protocols(all, List.copyOf(all.keySet()));
        }
        var names = Stream.of(configured.split(",", -1)).map(String::strip).toList();
        for (var name : names) {
            if (!name.equals(HTTP) && !all.containsKey(name)) {
                throw unknown(name, all.keySet().stream());
            }
        }
        var transport = settings.get(ApplicationOptions.TRANSPORT);
        return new Protocols(
                all,
                all.keySet().stream()
                        .filter(name -> names.contains(name) || name.equals(transport))
                        .toList());
    }

    private static String configured(Settings settings) {
        return settings.text(PACKED)
                .filter(it -> !it.isBlank() && !settings.has(ApplicationOptions.PROTOCOLS))
                .orElseGet(() -> settings.get(ApplicationOptions.PROTOCOLS));
    }

    private static IllegalArgumentException unknown(String name, Stream<String> known) {
        return new IllegalArgumentException(
                "there is no protocol \"%s\" (%s), only %s"
                        .formatted(
                                name,
                                ApplicationOptions.PROTOCOLS.key(),
                                String.join(", ", Stream.concat(Stream.of(HTTP), known).toList())));
    }

    List<String> names() {
        return List.copyOf(all.keySet());
    }

    /** The protocol with this name, which must exist. */
    Protocol named(String name) {
        var protocol = all.get(name);
        if (protocol == null) {
            throw new IllegalArgumentException("there is no protocol " + name);
        }
        return protocol;
    }
}
