package io.doudou.http.client;

import io.doudou.codec.binary.Encodings;
import io.doudou.http.Call;
import io.doudou.http.PausedTicker;
import io.doudou.http.loop.Engine;
import io.doudou.http.socket.NodeResponse.Shape;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Tests with the nodes of one service in a registry, and a client that finds them there. */
abstract class RegisteredNodesTest {

    final Registry registry = Registry.inMemory();
    private final Map<String, RawNode> nodes = new HashMap<>();
    final Engine engine = Engine.start();
    final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    final Ticker ticker;
    final Clients clients;

    /**
     * The clock of the client stands still, so that it probes no node, however busy the machine.
     */
    RegisteredNodesTest(Settings settings) {
        this(settings, new PausedTicker());
    }

    RegisteredNodesTest(Settings settings, Ticker clock) {
        ticker = clock;
        clients =
                new Clients(
                        settings,
                        engine,
                        registry,
                        CallProtocols.PLAIN,
                        Encodings.standard(),
                        new Random(1),
                        clock);
    }

    @AfterEach
    void close() {
        clients.close();
        registry.close();
        nodes.values().forEach(RawNode::close);
        threads.close();
        engine.close();
    }

    /** Registers a node that responds with its name. */
    void join(String name) throws IOException {
        join(name, RawNode.responding(RawNode.ok(name)));
    }

    void join(String name, RawNode node) {
        nodes.put(name, node);
        announce(name, "");
    }

    /** Registers a node again with a status, such as {@code suspect}; empty for none. */
    void announce(String name, String status) {
        registry.register(service(name, status.isEmpty() ? Map.of() : Map.of("status", status)));
    }

    void leave(String name) {
        registry.deregister(service(name, Map.of()));
    }

    private Service service(String name, Map<String, String> metadata) {
        return Service.of("usersvc", List.of(new Node(name, node(name).address(), metadata)));
    }

    RawNode node(String name) {
        return nodes.get(name);
    }

    /** The body of the response to a request with this method. */
    String call(String method) {
        return call(method, "/user");
    }

    String call(String method, String path) {
        var request = Call.of(method, method, path).outgoing();
        return NodeClients.body(
                clients.client("usersvc").send(request, NodeClients.longLimit(), Shape.WHOLE));
    }
}
