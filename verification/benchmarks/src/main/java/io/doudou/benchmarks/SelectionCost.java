package io.doudou.benchmarks;

import com.sun.management.ThreadMXBean;

import io.doudou.call.CallScope;
import io.doudou.call.HeaderList;
import io.doudou.codec.binary.Encodings;
import io.doudou.http.Call;
import io.doudou.http.Outgoing;
import io.doudou.http.Passing;
import io.doudou.http.client.CallProtocols;
import io.doudou.http.client.Client;
import io.doudou.http.client.Clients;
import io.doudou.http.loop.Engine;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.option.Settings;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Remote;
import io.doudou.protocol.Served;
import io.doudou.protocol.Value;
import io.doudou.registry.Endpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.Shape;
import io.doudou.selector.Selection;
import io.doudou.selector.Selector;
import io.doudou.time.Ticker;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the time and allocation of choosing one of 1,000 nodes. A call takes the whole path of a
 * real client, with breakers and records, to a protocol that responds at once.
 */
final class SelectionCost {

    private static final int NODES = 1000;
    private static final int CALLS = 300_000;

    /** The first three are the warm-up; the result is the median of the others. */
    private static final int ROUNDS = 7;

    private static final long SEED = 1;
    private static final String SERVICE = "usersvc";
    private static final String PROTOCOL = "instant";

    private final Report report;

    private SelectionCost(Report report) {
        this.report = report;
    }

    static void measure(Report report) {
        report.progress("chooses among 1,000 nodes");
        var protocols =
                new CallProtocols(
                        CallProtocols.HTTP,
                        Optional.empty(),
                        Map.of(PROTOCOL, new InstantProtocol()));
        try (var engine = Engine.start();
                var registry = Registry.inMemory();
                var clients =
                        new Clients(
                                Settings.none(),
                                engine,
                                registry,
                                protocols,
                                Encodings.standard(),
                                new Random(SEED),
                                Ticker.system())) {
            registry.register(nodes(0, NODES / 10, "Users.Get", "Users.Count"));
            registry.register(nodes(NODES / 10, NODES, "Users.Get"));
            new SelectionCost(report).measureSelectors(clients);
        }
    }

    private void measureSelectors(Clients clients) {
        measureCalls("round_robin", clients.client(SERVICE), "Users.Get");
        measureCalls("new_method", clients.client(SERVICE), "Users.Count");
        BiConsumer<String, Selector> with =
                (name, selector) ->
                        measureCalls(
                                name, clients.client(SERVICE, Selection.by(selector)), "Users.Get");
        with.accept("random", Selector.random(new SplittableRandom(SEED)));
        with.accept("smooth_weighted", Selector.smoothWeighted());
        with.accept("least_loaded", Selector.leastLoaded());
        var keyed = CallScope.NONE.with("x-user-id", "john");
        keyed.call(() -> {
            with.accept("consistent_hash", Selector.consistentHash("x-user-id"));
            return null;
        });
    }

    private void measureCalls(String name, Client client, String procedure) {
        var request = Call.of(name, "GET", "/user").procedure(procedure, Passing.NAMED).outgoing();
        var times = new ArrayList<Double>();
        var garbage = new ArrayList<Double>();
        for (int round = 0; round < ROUNDS; round++) {
            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            var bytes = threads.getCurrentThreadAllocatedBytes();
            var begin = System.nanoTime();
            call(client, request);
            times.add((System.nanoTime() - begin) / (double) CALLS);
            garbage.add((threads.getCurrentThreadAllocatedBytes() - bytes) / (double) CALLS);
        }
        var warm = ROUNDS / 2;
        var nanos = ServerResults.median(times.subList(warm, ROUNDS));
        var allocated = ServerResults.median(garbage.subList(warm, ROUNDS));
        report.line("%-28s %7.1f ns, %5.1f bytes", "one of 1,000, " + name, nanos, allocated);
        report.result("rpc.select." + name + ".ns", nanos);
        report.result("rpc.select." + name + ".bytes", allocated);
    }

    private static void call(Client client, Outgoing request) {
        var limit = new TimeLimit(System.nanoTime() + Duration.ofHours(1).toNanos(), false, "late");
        for (int i = 0; i < CALLS; i++) {
            client.send(request, limit, NodeResponse.Shape.WHOLE);
        }
    }

    private static Service nodes(int from, int to, String... procedures) {
        var endpoints =
                Stream.of(procedures)
                        .map(name -> new Endpoint(name, Shape.NONE, Shape.NONE, Map.of()))
                        .toList();
        return new Service(
                SERVICE,
                "",
                Map.of(),
                endpoints,
                IntStream.range(from, to).mapToObj(SelectionCost::node).toList());
    }

    private static Node node(int number) {
        var metadata = Map.of("weight", Integer.toString(1 + number % 3), "protocol", PROTOCOL);
        return new Node("node-" + number, "127.0.0.1:" + (1024 + number), metadata);
    }

    /** Opens no connection. */
    private static final class InstantProtocol implements Protocol {

        private final Outcome done = new Outcome.Done(HeaderList.of(), Value.json(new byte[0]));

        @Override
        public Optional<Protocol.Client> client(Remote node) {
            return Optional.of(_ -> done);
        }

        @Override
        public Server serve(Served application) {
            throw new UnsupportedOperationException("this protocol has only a client");
        }
    }
}
