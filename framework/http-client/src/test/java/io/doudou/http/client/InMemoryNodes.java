package io.doudou.http.client;

import io.doudou.http.retry.Breaker;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.NodeTransport;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Sighting;
import io.doudou.selector.Selection;
import io.doudou.task.Workers;
import io.doudou.testkit.ManualTicker;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The nodes of one service, without sockets and on a manual clock. */
final class InMemoryNodes implements AutoCloseable {

    static final Breaker.Rules RULES = new Breaker.Rules(5, Duration.ofSeconds(1));

    final ManualTicker clock = new ManualTicker();
    final Peers peers;

    private final Registry registry = Registry.inMemory();
    private final Workers workers = new Workers(clock);
    private final Set<String> members = ConcurrentHashMap.newKeySet();

    /**
     * @param weights of the nodes that may join. All are registered at once, so that the watch
     *     cannot deliver an outdated list.
     * @param serve returns the response of the node with this name
     */
    InMemoryNodes(Map<String, Integer> weights, Function<String, NodeResponse> serve) {
        var all =
                weights.keySet().stream()
                        .sorted()
                        .map(name ->
                                new Node(
                                        name,
                                        name + ":1",
                                        Map.of("weight", "" + weights.get(name))));
        registry.register(Service.of("usersvc", all.toList()));
        var joined = Selection.among((_, node) -> members.contains(node.id()));
        peers =
                new Peers(
                        "usersvc",
                        registry,
                        joined,
                        node -> Optional.of(peer(node, serve)),
                        workers,
                        clock);
    }

    private Peer peer(Node node, Function<String, NodeResponse> serve) {
        return new Peer(
                node,
                (_, _, _) -> serve.apply(node.id()),
                new Transport(node.id()),
                new Breaker(RULES, clock));
    }

    void join(String name) {
        members.add(name);
        peers.lookUp();
    }

    void leave(String name) {
        members.remove(name);
        peers.lookUp();
    }

    @Override
    public void close() {
        peers.close();
        workers.close();
        registry.close();
    }

    private record Transport(String label) implements NodeTransport {
        @Override
        public void registered(Sighting.Status status) {}

        @Override
        public boolean isInDoubt() {
            return false;
        }

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public void closeIdle() {}

        @Override
        public void close() {}
    }
}
