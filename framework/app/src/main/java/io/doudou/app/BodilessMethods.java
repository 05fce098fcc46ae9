package io.doudou.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Member;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the methods that write, and have never taken a body. Earlier callers of a method whose body
 * was removed may still send one, and a route without a contract may be meant to ignore it.
 */
final class BodilessMethods {

    private static final Set<String> VERBS = Set.of("POST", "PUT", "PATCH");

    private BodilessMethods() {}

    /** Their routes, such as {@code POST /orders/{id}/cancel}, with the names in their queries. */
    static Map<String, Set<String>> of(List<Routes> services) {
        var routes = new HashMap<String, Set<String>>();
        var hadBody = new HashSet<String>();
        for (var service : services) {
            var candidates =
                    service.list().stream()
                            .filter(it -> it.consumes().isEmpty() && VERBS.contains(it.method()))
                            .map(BodilessMethods::text)
                            .toList();
            for (var method : candidates.isEmpty() ? List.<Block>of() : methods(service)) {
                var route = method.get(Attribute.ROUTE);
                if (method.members().stream().anyMatch(Member::isBody)) {
                    hadBody.add(route);
                } else if (candidates.contains(route)) {
                    routes.computeIfAbsent(route, _ -> new HashSet<>()).addAll(queryNames(method));
                }
            }
        }
        // Two versions of an interface may share a route.
        routes.keySet().removeAll(hadBody);
        return routes;
    }

    private static List<String> queryNames(Block method) {
        return method.members().stream()
                .filter(it -> it.kind() == Member.Kind.QUERY && !it.has(Attribute.REMOVED))
                .map(Member::name)
                .toList();
    }

    private static String text(Route route) {
        return route.method() + " " + route.path();
    }

    private static List<Block> methods(Routes service) {
        var type = service.contract();
        try (var in = type.getResourceAsStream("/" + Contract.FOLDER + type.getName())) {
            var contract =
                    in == null
                            ? Contract.EMPTY
                            : Contract.parse(new String(in.readAllBytes(), UTF_8));
            return contract.sections().stream().flatMap(it -> it.operations().stream()).toList();
        } catch (IOException broken) {
            throw new UncheckedIOException("cannot read the contract of " + type.getName(), broken);
        }
    }
}
