package io.doudou.app;

import io.doudou.http.broker.Deliveries;
import io.doudou.http.broker.HttpBroker;
import io.doudou.http.client.CallProtocols;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.protocol.EnabledProtocols;
import io.doudou.http.protocol.ServedRoutes;
import io.doudou.protocol.Protocol;
import io.doudou.transport.Transport;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sets up all incoming traffic other than plain HTTP requests: other protocols and broker
 * deliveries on the same port, and calls over the transport. Used by the thread that starts the
 * application.
 */
final class IncomingCalls {

    private final Protocols protocols;
    private final Function<String, ServedRoutes> routes;
    private final Map<String, Protocol.Server> servers = new HashMap<>();

    /**
     * @param routes creates the routes for a protocol, by its name
     */
    IncomingCalls(Protocols protocols, Function<String, ServedRoutes> routes) {
        this.protocols = protocols;
        this.routes = routes;
    }

    /** Accepts calls and messages on the port of the dispatcher. */
    void open(Dispatcher dispatcher, HandlerThreads threads, Optional<HttpBroker> broker) {
        var enabled = new EnabledProtocols(threads::watch);
        protocols.enabled().forEach(name -> enabled.add(name, server(name)));
        dispatcher.setProtocols(
                broker.isPresent()
                        ? new Deliveries(broker.get(), enabled, threads.watch("deliveries"))
                        : enabled);
    }

    /** The names of the protocols that the port accepts. */
    List<String> enabled() {
        return protocols.enabled();
    }

    /** Whether the program has a protocol that the port does not accept. */
    boolean isDisabled(String protocol) {
        return protocols.names().contains(protocol) && !enabled().contains(protocol);
    }

    /** Whether callers in this protocol send the paths of routes, and so need the root path. */
    boolean isByPath(String protocol) {
        return !protocols.names().contains(protocol) || server(protocol).isByPath();
    }

    private Protocol.Server server(String name) {
        return servers.computeIfAbsent(name, _ -> protocols.named(name).serve(routes.apply(name)));
    }

    /** Starts to accept calls over the transport; empty when there is only HTTP. */
    Optional<TransportListener> listenOnTransport(CallProtocols callProtocols) {
        var transport = callProtocols.customTransport();
        if (transport.isPresent()) {
            for (var name : protocols.names()) {
                var handler = server(name).over(callProtocols.name());
                if (handler.isPresent()) {
                    return Optional.of(
                            new TransportListener(name, transport.get().listen("", handler.get())));
                }
            }
        }
        return Optional.empty();
    }

    /** The calls that arrive over a transport, and their protocol. */
    record TransportListener(String protocol, Transport.Arrivals arrivals) {}
}
