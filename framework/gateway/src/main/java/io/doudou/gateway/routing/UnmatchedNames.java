package io.doudou.gateway.routing;

import io.doudou.registry.Service;
import io.doudou.registry.canary.Canary;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Warns once of each service or version that a setting names and no node has. It cannot be refused,
 * because its nodes may start later. Not thread-safe.
 */
final class UnmatchedNames {

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());

    private final Set<String> checked = new HashSet<>();

    /**
     * @param listed the versions of each service in the registry
     */
    void check(RoutingSettings settings, Map<String, List<Service>> listed) {
        for (var name : settings.services()) {
            if (checked.add(name) && listed.getOrDefault(name, List.of()).isEmpty()) {
                warn(RoutingOptions.SERVICES.key(), name);
            }
        }
        for (var rule : settings.versions()) {
            var name = rule.service() + "=" + rule.version();
            if (checked.add(name)
                    && listed.getOrDefault(rule.service(), List.of()).stream()
                            .noneMatch(each -> each.version().equals(rule.version()))) {
                warn(RoutingOptions.VERSIONS.key(), name);
            }
            if (hasPlainNode(rule, listed) && checked.add(name + " for others")) {
                LOG.log(
                        Level.WARNING,
                        "{0} holds only at the gateway, so {1} still gets the calls of other"
                            + " services, events and jobs; set GDD_CANARY for that service instead",
                        RoutingOptions.VERSIONS.key(),
                        name);
            }
        }
    }

    private static boolean hasPlainNode(VersionRule rule, Map<String, List<Service>> listed) {
        return listed.getOrDefault(rule.service(), List.of()).stream()
                .filter(it -> it.version().equals(rule.version()))
                .flatMap(it -> it.nodes().stream())
                .anyMatch(it -> Canary.of(it).isEmpty());
    }

    private static void warn(String setting, String name) {
        LOG.log(
                Level.WARNING,
                "{0} has {1}, which matches no node so far; check the spelling",
                setting,
                name);
    }
}
