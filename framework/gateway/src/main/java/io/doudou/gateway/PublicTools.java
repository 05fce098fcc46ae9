package io.doudou.gateway;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.gateway.forward.Router;
import io.doudou.gateway.login.LoginRelay;
import io.doudou.gateway.port.GatewayFeature;
import io.doudou.gateway.routing.GatewayRoutes;
import io.doudou.gateway.routing.PublicService;
import io.doudou.gateway.routing.Routing;
import io.doudou.http.Body;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.Target;
import io.doudou.http.dispatch.ToolDocument;
import io.doudou.http.protocol.EnabledProtocols;
import io.doudou.http.tool.OfferedTool;
import io.doudou.http.tool.RouteRequest;
import io.doudou.http.tool.ToolEntry;
import io.doudou.http.tool.ToolProtocol;
import io.doudou.protocol.Head;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;

/**
 * The public tools of all services, at one endpoint. A call of one is forwarded like any request to
 * its route, so it can reach nothing that is not public. Thread-safe.
 */
final class PublicTools {

    private static final Logger LOG = System.getLogger(PublicTools.class.getName());

    /** The protocol's limit on the name of a tool. */
    private static final int NAME_CHARS_MAX = 128;

    /** The limit of many models, and of the compiler. */
    private static final int PORTABLE_CHARS_MAX = 64;

    private final GatewayRoutes routes;
    private final LoginRelay login;
    private final Dispatcher dispatcher;

    // Guarded by this.
    private List<PublicService> services = List.of();
    private Map<String, OfferedTool> tools = Map.of();
    private Set<String> reported = Set.of();

    private PublicTools(GatewayRoutes routes, LoginRelay login, Dispatcher dispatcher) {
        this.routes = routes;
        this.login = login;
        this.dispatcher = dispatcher;
    }

    /** Opens the endpoint if it is enabled, and returns a router that leaves its paths to it. */
    static Router before(
            Router router, GatewayFeature.Parts parts, GatewayRoutes routes, LoginRelay login) {
        var dispatcher = parts.server().dispatcher();
        var tools = new PublicTools(routes, login, dispatcher);
        var protocol = protocol();
        var server =
                protocol.offer("gateway", parts.settings(), dispatcher, tools::current)
                        .orElse(null);
        if (server == null) {
            return router;
        }
        var protocols = new EnabledProtocols(parts.server().threads()::watch);
        protocols.add(protocol.name(), server);
        dispatcher.setProtocols(protocols);
        return head -> server.admit(head) == null ? router.match(head) : null;
    }

    private static ToolProtocol protocol() {
        var missing = "the gateway needs doudou-mcp and its files in META-INF/services";
        return ServiceLoader.load(ToolProtocol.class, PublicTools.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(missing));
    }

    /** Clients keep the list, so they must not get an incomplete one. */
    private synchronized Map<String, OfferedTool> current() {
        if (!routes.isReady()) {
            throw new Fault(
                    503, "upstream.unreachable", "The gateway has not read the registry yet.");
        }
        var now = routes.services();
        // The table keeps its list until a service changes.
        if (now != services) {
            var problems = new LinkedHashSet<String>();
            tools = offered(now, problems);
            services = now;
            problems.stream()
                    .filter(each -> !reported.contains(each))
                    .forEach(each -> LOG.log(Level.WARNING, each));
            reported = problems;
        }
        return tools;
    }

    private Map<String, OfferedTool> offered(List<PublicService> all, Set<String> problems) {
        var offered = new TreeMap<String, OfferedTool>();
        var owners = new HashMap<String, String>();
        for (var service :
                all.stream().sorted(Comparator.comparing(PublicService::name)).toList()) {
            for (var json : service.description().at("tools").elements()) {
                var own = new ToolEntry(json);
                var name = service.name().replaceAll("[^A-Za-z0-9]", "-") + "_" + own.name();
                var owner = owners.putIfAbsent(name, service.name());
                var entry = own.at(name, service.description().at("root").text() + own.path());
                var problem =
                        "the tool "
                                + own.name()
                                + " of "
                                + service.name()
                                + " is not offered, because ";
                if (owner != null) {
                    problems.add(
                            problem
                                    + "a tool of "
                                    + owner
                                    + " has the name "
                                    + name
                                    + "; rename one");
                } else if (name.length() > NAME_CHARS_MAX) {
                    problems.add(
                            problem
                                    + name
                                    + " has more than "
                                    + NAME_CHARS_MAX
                                    + " characters; shorten it");
                } else {
                    if (name.length() > PORTABLE_CHARS_MAX) {
                        problems.add(
                                "the tool %s has more than %s characters, which many agents refuse; shorten it with @Tool(\"...\")"
                                        .formatted(name, PORTABLE_CHARS_MAX));
                    }
                    tool(service, entry).ifPresent(tool -> offered.put(name, tool));
                }
            }
        }
        return offered;
    }

    /** Empty if another service has the route, which the table reports. */
    private Optional<OfferedTool> tool(PublicService service, ToolEntry entry) {
        var ofService = ToolDocument.access(entry.json());
        return service.routes().stream()
                .filter(route ->
                        route.method().equals(entry.method()) && route.path().equals(entry.path()))
                .findFirst()
                .map(route -> login.access(route.access()))
                .map(ofGateway ->
                        new OfferedTool(
                                entry,
                                caller -> ofGateway.allows(caller) && ofService.allows(caller),
                                List.of(ofGateway, ofService),
                                request -> forward(service.name(), entry, request)));
    }

    private Response forward(String service, ToolEntry entry, RouteRequest call) throws Exception {
        var target = new Target(call.path(), call.query());
        var head = new CallHead(call.method(), target.text(), call.headers());
        var routing = routes.route(head);
        if (routing instanceof Routing.Refused refused) {
            throw refused.fault();
        }
        int bodyBytes = call.body() instanceof Body.Bytes bytes ? bytes.content().length : 0;
        var choice =
                Objects.requireNonNull(dispatcher.fallback())
                        .choose(head, target, bodyBytes, call.remoteAddress());
        if (choice == null
                || !(routing instanceof Routing.Forward to
                        && to.destination().service().equals(service))
                || !choice.found().endpoint().route().path().equals(entry.path())) {
            throw RouteRequest.otherRoute();
        }
        var request =
                dispatcher.request(
                        call.method(),
                        target,
                        choice.found(),
                        call.headers(),
                        call.body(),
                        call.remoteAddress(),
                        Request.Protocol.OTHER);
        return choice.found().endpoint().chain().handle(request);
    }

    private record CallHead(String method, String target, HeaderList headers) implements Head {

        @Override
        public boolean isHttp2() {
            return false;
        }
    }
}
