package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.codec.Codecs;
import io.doudou.http.HttpOptions;
import io.doudou.http.Routes;
import io.doudou.http.broker.Deliveries;
import io.doudou.http.broker.HttpBroker;
import io.doudou.http.client.CallProtocols;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.protocol.ServedRoutes;
import io.doudou.http.protocol.SpokenProtocols;
import io.doudou.option.Settings;
import io.doudou.protocol.Protocol;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Sets up all incoming traffic other than plain HTTP requests: other protocols and broker
 * deliveries on the same port, and calls over the transport. Used by the thread that starts the
 * application.
 */
final class IncomingCalls {

    private final Dispatcher dispatcher;
    private final List<Routes> announced;
    private final Protocols protocols;
    private final Codecs codecs;
    private final Settings settings;
    private final Ticker ticker;
    private final BooleanSupplier isReady;
    private final Map<String, Protocol.Server> servers = new HashMap<>();

    /**
     * Prepares the protocols of an application.
     *
     * @param announced the services under their names in the registry
     * @param isReady whether the application has started and is not stopping
     */
    IncomingCalls(
            Dispatcher dispatcher,
            List<Routes> announced,
            Protocols protocols,
            Codecs codecs,
            Settings settings,
            Ticker ticker,
            BooleanSupplier isReady) {
        this.dispatcher = dispatcher;
        this.announced = announced;
        this.protocols = protocols;
        this.codecs = codecs;
        this.settings = settings;
        this.ticker = ticker;
        this.isReady = isReady;
    }

    /** Accepts calls and messages on the port of the dispatcher. */
    void open(HandlerThreads threads, Broker broker) {
        var spoken = new SpokenProtocols(threads::pace);
        protocols.spoken().forEach(name -> spoken.add(name, server(name)));
        dispatcher.speak(
                broker instanceof HttpBroker http
                        ? new Deliveries(http, spoken, threads.pace("deliveries"))
                        : spoken);
    }

    /** The path prefix for callers in this protocol; often empty. */
    String root(String protocol) {
        var isByPath = !protocols.names().contains(protocol) || server(protocol).isByPath();
        return isByPath ? settings.get(HttpOptions.ROUTE_ROOT_PATH) : "";
    }

    private Protocol.Server server(String name) {
        return servers.computeIfAbsent(name, this::serve);
    }

    private Protocol.Server serve(String name) {
        return protocols
                .named(name)
                .serve(
                        new ServedRoutes(
                                name, dispatcher, announced, codecs, settings, ticker, isReady));
    }

    /** Starts to accept calls over the transport; empty when there is only HTTP. */
    Optional<Carried> carried(CallProtocols callProtocols) {
        return callProtocols
                .other()
                .flatMap(
                        transport ->
                                protocols.names().stream()
                                        .flatMap(
                                                name ->
                                                        over(name, callProtocols, transport)
                                                                .stream())
                                        .findFirst());
    }

    private Optional<Carried> over(
            String protocol, CallProtocols callProtocols, Transport transport) {
        return server(protocol)
                .over(callProtocols.name())
                .map(answerer -> new Carried(protocol, transport.listen("", answerer)));
    }

    /** The calls that arrive over a transport, and their protocol. */
    record Carried(String protocol, Transport.Arrivals arrivals) {}
}
