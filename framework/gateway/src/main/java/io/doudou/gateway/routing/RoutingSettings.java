package io.doudou.gateway.routing;

import io.doudou.app.ApplicationOptions;
import io.doudou.gateway.routing.Descriptions.Asking;
import io.doudou.http.Route;
import io.doudou.http.client.Clients;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.release.StricterRule;
import io.doudou.system.SystemOptions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The settings of the gateway's routes, read and checked.
 *
 * @param services the only ones that may announce routes; empty for all
 * @param system the services of the gateway's own system
 * @param fixed the addresses of named services that are not found in the registry
 * @param lacksMetadata whether the registry cannot say which nodes have public routes
 */
record RoutingSettings(
        Set<String> services,
        Set<String> system,
        List<Prefix> prefixes,
        List<VersionRule> versions,
        Map<String, Registry> fixed,
        boolean lacksMetadata,
        RouteLimits limits) {

    /** In these, the system keeps the records, and a node can add nothing to them. */
    private static final Set<String> READ_ONLY_REGISTRIES = Set.of("kubernetes", "dns");

    /**
     * @param own the routes that the gateway serves itself
     * @throws IllegalArgumentException if a setting is invalid
     */
    static RoutingSettings of(Settings settings, List<Route> own) {
        var services = Set.copyOf(entries(settings.get(RoutingOptions.SERVICES)));
        var prefixes = Prefix.parse(settings.get(RoutingOptions.PREFIXES));
        var addresses = new HashMap<String, String>();
        for (var name : names(services, prefixes)) {
            Clients.fixedAddresses(name, settings).ifPresent(text -> addresses.put(name, text));
        }
        prefixes.stream()
                .filter(prefix -> !prefix.address().isEmpty())
                .forEach(prefix -> addresses.put(prefix.service(), prefix.address()));
        var fixed = new HashMap<String, Registry>();
        addresses.forEach((name, text) -> fixed.put(name, Registry.fixed(Map.of(name, text))));
        var registries = entries(settings.get(ApplicationOptions.REGISTRY));
        var versions = VersionRule.parse(settings.get(RoutingOptions.VERSIONS));
        prefixes.forEach(prefix -> checkSticky(prefix, versions));
        if (!StricterRule.GATEWAY_PREFIXES.binds(settings)) {
            warnOfClosed(prefixes);
        }
        return new RoutingSettings(
                services,
                Set.copyOf(SystemOptions.entries(settings, SystemOptions.SERVICES)),
                prefixes,
                versions,
                Map.copyOf(fixed),
                registries.stream().anyMatch(READ_ONLY_REGISTRIES::contains),
                new RouteLimits(settings, own));
    }

    /**
     * No defaults open a program without public methods: one that never had any looks the same as
     * one whose last was withdrawn.
     */
    private static void warnOfClosed(List<Prefix> prefixes) {
        var paths =
                prefixes.stream()
                        .filter(it -> !it.has(Prefix.Word.ALL))
                        .map(it -> it.path() + "/*")
                        .toList();
        if (!paths.isEmpty()) {
            System.getLogger(GatewayRoutes.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "below {0}, a Doudou program serves only @Public methods, even if it"
                                + " has none; to publish all, add that word in {1}: /pay=payments"
                                + " all. doudou.defaults 0.3.0 ends this warning",
                            String.join(", ", paths),
                            RoutingOptions.PREFIXES.key());
        }
    }

    /**
     * Returns a copy with the rules for versions of these settings.
     *
     * @throws IllegalArgumentException if they are invalid
     */
    RoutingSettings withVersionsOf(Settings settings) {
        var rules = VersionRule.parse(settings.get(RoutingOptions.VERSIONS));
        prefixes.forEach(prefix -> checkSticky(prefix, rules));
        return new RoutingSettings(services, system, prefixes, rules, fixed, lacksMetadata, limits);
    }

    private static void checkSticky(Prefix prefix, List<VersionRule> versions) {
        var isShared =
                versions.stream()
                        .anyMatch(it ->
                                it.service().equals(prefix.service())
                                        && it.share() % VersionRule.ALL > 0);
        if (isShared && prefix.has(Prefix.Word.STICKY)) {
            throw new IllegalArgumentException(
                    "%s sends a random share to a version of %s, whose prefix is sticky; choose the version by a header"
                            .formatted(RoutingOptions.VERSIONS.key(), prefix.service()));
        }
    }

    /** The entries of a list with commas. */
    static List<String> entries(String setting) {
        return Stream.of(setting.split(",", -1))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }

    static IllegalArgumentException invalidEntry(
            Option<String> option, String entry, String advice) {
        return new IllegalArgumentException(
                "%s has the invalid entry \"%s\": %s".formatted(option.key(), entry, advice));
    }

    private static List<String> names(Set<String> services, List<Prefix> prefixes) {
        return Stream.concat(services.stream(), prefixes.stream().map(Prefix::service)).toList();
    }

    /** The services that settings name, each with the registry that has its nodes. */
    Map<String, Registry> named(Registry registry) {
        var named = new HashMap<String, Registry>();
        names(services, prefixes).forEach(it -> named.put(it, fixed.getOrDefault(it, registry)));
        return named;
    }

    boolean isFixed(String service) {
        return fixed.containsKey(service);
    }

    /** A service with a prefix is reached only there, unless it is also named for its routes. */
    boolean mayAnnounce(String service) {
        return services.isEmpty()
                ? prefixes.stream().noneMatch(prefix -> prefix.service().equals(service))
                : services.contains(service);
    }

    /** How a node without a stamp is asked for a description; empty if it has none. */
    Optional<Asking> asking(String service) {
        if (!lacksMetadata && !isFixed(service)) {
            return Optional.empty();
        }
        return Optional.of(services.contains(service) ? Asking.OFTEN : Asking.SELDOM);
    }

    List<VersionRule> rules(String service) {
        return versions.stream().filter(rule -> rule.service().equals(service)).toList();
    }
}
