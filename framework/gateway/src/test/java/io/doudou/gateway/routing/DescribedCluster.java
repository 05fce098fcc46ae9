package io.doudou.gateway.routing;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Local;
import io.doudou.call.HeaderList;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Unreachable;
import io.doudou.gateway.forward.Kind;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.testkit.ManualTicker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A registry whose nodes exist only as descriptions, and the gateways that follow it. */
final class DescribedCluster implements AutoCloseable {

    final ManualTicker ticker = new ManualTicker();
    final Registry registry = Registry.inMemory();
    final AtomicInteger dice = new AtomicInteger();
    final Map<String, Description> descriptions = new ConcurrentHashMap<>();

    private final List<GatewayRoutes> gateways = new ArrayList<>();
    private long clock;

    /** Starts a gateway, and waits until it is ready. */
    GatewayRoutes gateway(Map<String, String> environment) {
        var gateway = startGateway(registry, environment);
        eventually(gateway::isReady);
        return gateway;
    }

    GatewayRoutes startGateway(Registry followed, Map<String, String> environment) {
        var settings = RoutingSettings.of(Local.settings(environment), List.of());
        var gateway =
                GatewayRoutes.start(
                        settings, followed, this::fetch, (_, _) -> false, dice::get, ticker);
        gateways.add(gateway);
        return gateway;
    }

    private Description fetch(String address, Description known) {
        var description = descriptions.get(address);
        if (description == null) {
            throw new Unreachable("connection refused");
        }
        return description;
    }

    /**
     * Starts a node, later than all before.
     *
     * @param routes such as {@code GET /books/{id}}, optionally followed by the access rule
     */
    Service node(String service, String version, String id, String... routes) {
        descriptions.put(address(id), description(service, ++clock, routes));
        return register(service, version, new Node(id, address(id), Map.of("public", "" + clock)));
    }

    Service register(String service, String version, Node node) {
        var registered = new Service(service, version, Map.of(), List.of(), List.of(node));
        registry.register(registered);
        return registered;
    }

    static String address(String id) {
        return "http://" + id + ".invalid:80";
    }

    static Description description(String service, long started, String... routes) {
        var all = Stream.of(routes).map(DescribedCluster::route).toList();
        var part =
                Json.object()
                        .put("name", service)
                        .put("protocols", Json.texts(List.of("grpc")))
                        .put("routes", all);
        var json = Json.object().put("started", started).put("services", List.of(part));
        return Description.parse(json.compact().getBytes(UTF_8));
    }

    private static Json route(String text) {
        var words = text.split(" ", -1);
        if (words[0].equals(Claim.GRPC)) {
            return Json.object().put("method", "POST").put("procedure", words[1]);
        }
        return Json.object()
                .put("name", words[0] + words[1])
                .put("method", words[0])
                .put("path", words[1])
                .put("access", words.length > 2 ? words[2] : "");
    }

    /** The ids of the nodes for a request such as {@code GET /books/7}, or else its status. */
    static String ask(GatewayRoutes gateway, String request, String... headers) {
        var words = request.split(" ", -1);
        var kind = words[0].equals(Claim.GRPC) ? Kind.GRPC : Kind.HTTP;
        var method = kind == Kind.GRPC ? "POST" : words[0];
        return switch (gateway.route(method, words[1], HeaderList.of(headers), kind)) {
            case Routing.Forward forward when forward.destination().nodes().isEmpty() -> "503";
            case Routing.Forward forward ->
                    forward.destination().nodes().stream()
                            .map(Node::id)
                            .sorted()
                            .collect(Collectors.joining(" "));
            case Routing.Refused refused -> "" + refused.fault().status();
            case Routing.Unknown _ -> "unknown";
        };
    }

    /** Waits until a request has this outcome. */
    static void await(GatewayRoutes gateway, String request, String outcome, String... headers) {
        eventually(() -> ask(gateway, request, headers).equals(outcome));
    }

    @Override
    public void close() {
        gateways.forEach(GatewayRoutes::close);
        registry.close();
    }
}
