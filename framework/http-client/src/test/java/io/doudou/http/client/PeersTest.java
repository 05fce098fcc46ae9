package io.doudou.http.client;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.http.IncrementalRegistry;
import io.doudou.http.retry.Breaker;
import io.doudou.http.socket.NodeAddress;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;
import io.doudou.selector.NodeFilter;
import io.doudou.selector.Selection;
import io.doudou.task.Workers;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The nodes of a service are remembered and updated by a watch, without further lookups. */
class PeersTest {

    private final FailingRegistry registry = new FailingRegistry();
    private final NodeClients clients = new NodeClients(1024);
    private final BlockingQueue<String> connected = new LinkedBlockingQueue<>();
    private final ManualTicker ticker = new ManualTicker();
    private final Workers workers = new Workers(ticker);
    private final Peers peers = peers(registry);

    @AfterEach
    void close() {
        peers.close();
        workers.close();
        registry.close();
        clients.close();
    }

    private Peers peers(Registry from) {
        return peers(from, Selection.ANY);
    }

    private Peers peers(Registry from, Selection selection) {
        return new Peers("usersvc", from, selection, this::connect, workers, ticker);
    }

    private Optional<Peer> connect(Node node) {
        if (node.id().equals("broken")) {
            throw new IllegalStateException("cannot connect");
        }
        connected.add(node.id());
        var rules = new Breaker.Rules(5, Duration.ofSeconds(1));
        var client = clients.to(NodeAddress.parse(node.address()));
        var breaker = new Breaker(rules, NodeClients.TICKER);
        return Optional.of(new Peer(node, client::send, client, breaker));
    }

    private void join(String id) {
        registry.register(service(id));
    }

    private void leave(String id) {
        registry.deregister(service(id));
    }

    private static Service service(String id) {
        return Service.of("usersvc", List.of(new Node(id, "http://127.0.0.1:1", Map.of())));
    }

    @Test
    void theRegistryIsAskedOnceHoweverManyCallsAreMade() {
        join("a");
        for (int i = 0; i < 1000; i++) {
            assertThat(peers.current().nodes()).hasSize(1);
        }
        assertThat(registry.requests).containsExactly("watch", "lookup");
    }

    /** Once a watch is open, a lookup may return before all nodes have responded. */
    @Test
    void aCustomSelectionLooksUpBeforeItWatches() {
        join("a");
        var west = Selection.among(NodeFilter.label("zone", "west"));
        try (var particular = peers(registry, west)) {
            assertThat(particular.current().nodes()).isEmpty();
            assertThat(registry.requests).containsExactly("lookup", "watch");
        }
    }

    @Test
    void aCustomSelectionWaitsForAMatchingNode() {
        var east = new Node("east", "http://127.0.0.1:1", Map.of("zone", "east"));
        var west = new Node("west", "http://127.0.0.1:2", Map.of("zone", "west"));
        var services =
                List.of(Service.of("usersvc", List.of(east)), Service.of("usersvc", List.of(west)));
        var wanted = Selection.among(NodeFilter.label("zone", "west"));
        try (var slow = new IncrementalRegistry(services);
                var peers = peers(slow, wanted)) {
            assertThat(peers.current().nodes()).containsExactly(west);
        }
    }

    @Test
    void changesArriveWithoutACall() throws InterruptedException {
        join("a");
        peers.current();
        join("b");
        assertThat(connected.poll(10, TimeUnit.SECONDS)).isEqualTo("a");
        assertThat(connected.poll(10, TimeUnit.SECONDS)).isEqualTo("b");
    }

    @Test
    void aWatchThatFailedIsHealthyAfterItsNextUpdate() throws InterruptedException {
        join("a");
        peers.current();
        join("broken");
        ticker.awaitSleepers(1);
        assertThat(workers.statuses().getFirst().failingSince()).isPresent();
        leave("broken");
        eventually(() -> {
            ticker.advance(Duration.ofSeconds(1));
            return workers.statuses().getFirst().failingSince().isEmpty();
        });
    }

    @Test
    void whileTheRegistryIsDownTheLastKnownNodesAreUsed() {
        join("a");
        peers.current();
        registry.isDown = true;
        assertThat(peers.current().nodes()).extracting(Node::id).containsExactly("a");
    }

    @Test
    void aRegistryThatWasDownAtFirstIsRetried() throws InterruptedException {
        join("a");
        registry.isDown = true;
        assertThatThrownBy(peers::current).isInstanceOf(Unreachable.class);
        registry.isDown = false;
        registry.lookupsFail = true;
        assertThatThrownBy(peers::current).isInstanceOf(Unreachable.class);
        registry.lookupsFail = false;
        assertThat(peers.current().nodes()).hasSize(1);
        join("b");
        assertThat(List.of(connected.take(), connected.take())).containsExactly("a", "b");
    }

    @Test
    void theLastNodesStayForAWhileWhenTheRegistryHasLostAll() throws InterruptedException {
        loseOnlyNode();
        assertThat(peers.current().nodes())
                .singleElement()
                .returns("a", Node::id)
                .returns(Map.of("status", "suspect"), Node::metadata);
        ticker.advance(Peers.LOST_RETENTION);
        eventually(() -> peers.current().nodes().isEmpty());
    }

    @Test
    void nodesThatTheRegistryHasFoundAgainStay() throws InterruptedException {
        loseOnlyNode();
        join("a");
        eventually(() -> peers.current().nodes().getFirst().metadata().isEmpty());
        ticker.advance(Peers.LOST_RETENTION);
        assertThat(peers.current().nodes()).hasSize(1);
        assertThat(connected).containsExactly("a");
    }

    private void loseOnlyNode() throws InterruptedException {
        join("a");
        var before = peers.current().nodes();
        leave("a");
        // The retention begins a moment before the change is visible.
        ticker.awaitSleepers(1);
        eventually(() -> !peers.current().nodes().equals(before));
    }

    @Test
    void nodesThatTheRegistryReportsAsLeftAreForgottenAtOnce() {
        try (var inMemory = Registry.inMemory();
                var known = peers(inMemory)) {
            var service = service("a");
            inMemory.register(service);
            assertThat(known.current().nodes()).hasSize(1);
            inMemory.deregister(service);
            eventually(() -> known.current().nodes().isEmpty());
        }
    }

    /** Records lookups and watches, can fail, and does not report that a node has left. */
    private static final class FailingRegistry implements Registry {

        final List<String> requests = new CopyOnWriteArrayList<>();
        volatile boolean isDown;
        volatile boolean lookupsFail;
        private final Registry delegate = Registry.inMemory();

        private void recordRequest(String what, boolean fails) {
            requests.add(what);
            if (fails) {
                throw new Unreachable("the registry is away");
            }
        }

        @Override
        public void register(Service service) {
            delegate.register(service);
        }

        @Override
        public void deregister(Service service) {
            delegate.deregister(service);
        }

        @Override
        public List<Service> lookup(String name) {
            recordRequest("lookup", isDown || lookupsFail);
            return delegate.lookup(name);
        }

        @Override
        public List<String> list() {
            return delegate.list();
        }

        @Override
        public Watch watch(String name) {
            recordRequest("watch", isDown);
            return delegate.watch(name);
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
