package io.doudou.http.client;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.Passing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.option.Settings;
import io.doudou.registry.Endpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.registry.Shape;
import io.doudou.selector.Selection;
import io.doudou.selector.Selector;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Calls to nodes that differ in their methods, their failures and their speed. */
class DifferentNodesTest extends RegisteredNodesTest {

    private static final String FAILED = "failed";

    private final ManualTicker clock;

    // Node and method: "a count".
    private final Set<String> broken = ConcurrentHashMap.newKeySet();
    private final Set<String> slow = ConcurrentHashMap.newKeySet();

    DifferentNodesTest() {
        var clock = new ManualTicker();
        super(Settings.none(), clock);
        this.clock = clock;
    }

    @BeforeEach
    void joinTwo() throws IOException {
        join("a", new RawNode(connection -> serve("a", connection)));
        join("b", new RawNode(connection -> serve("b", connection)));
    }

    private void serve(String name, RawNode.RawConnection connection) throws Exception {
        for (var request = connection.request(); request != null; request = connection.request()) {
            var called = name + " " + request.requestLine().split(" ", -1)[1].substring(1);
            clock.advance(Duration.ofMillis(slow.contains(called) ? 500 : 1));
            connection.send(
                    broken.contains(called)
                            ? RawNode.response("500 Broken", "application/json", "{}")
                            : RawNode.ok(name));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void aNewMethodGoesOnlyToNodesThatAnnounceIt(String newVersion) {
        offer("a", newVersion, Map.of(), "get", "count");
        offer("b", "1", Map.of(), "get");
        assertThat(calls("count", 10)).containsOnly("a");
        assertThat(calls("get", 10)).containsOnly("a", "b");

        offer("b", newVersion, Map.of(), "get", "count");
        eventually(() -> invoke("count").equals("b"));
    }

    @Test
    void aNodeThatAnnouncesNoMethodsMayHaveAll() {
        offer("a", "", Map.of(), "count");
        assertThat(calls("count", 10)).containsOnly("a", "b");
    }

    @Test
    void aMethodThatNoNodeAnnouncesMayHaveBeenRenamed() {
        offer("a", "", Map.of(), "get");
        offer("b", "", Map.of(), "get");
        assertThat(calls("fetch", 10)).containsOnly("a", "b");
    }

    @Test
    void aCallThatIsNotIdempotentIsNotRepeatedForTheCodeOfAFaultAlone() throws IOException {
        var problem = "{\"status\":404,\"code\":\"route.unknown\",\"detail\":\"No route.\"}";
        join(
                "old",
                RawNode.responding(
                        RawNode.response("404 Not Found", "application/problem+json", problem)));
        assertThat(calls("count", 10)).containsOnly("a", "b");
        var posts =
                Stream.generate(() -> invoke(clients.client("usersvc"), "POST", "add")).limit(10);
        assertThat(posts).containsOnlyOnce(FAILED);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 125, 1000})
    void aMethodThatIsBrokenOnOneNodeFailsForFewerThanOneInTwentyCalls(int millisBetweenCalls) {
        broken.add("a count");
        var others = new ArrayList<String>();
        int failures = 0;
        for (int counted = -9; counted <= 200; counted++) {
            if (invoke("count").equals(FAILED) && counted > 0) {
                assertThat(++failures * 20).isLessThan(counted);
            }
            others.addAll(calls("get", 2));
            clock.advance(Duration.ofMillis(millisBetweenCalls));
        }
        assertThat(Collections.frequency(others, "a")).isEqualTo(others.size() / 2);
    }

    @Test
    void thePauseDoublesWithEachFailedTrialAndEndsWithASuccess() {
        broken.add("a count");
        calls("count", 10);
        for (int seconds = 1; seconds <= 8; seconds *= 2) {
            clock.advance(Duration.ofSeconds(seconds).minusMillis(200));
            assertThat(calls("count", 30)).containsOnly("b");
            clock.advance(Duration.ofMillis(200));
            assertThat(calls("count", 4)).containsOnlyOnce(FAILED);
        }
        broken.clear();
        clock.advance(Duration.ofSeconds(32));
        assertThat(calls("count", 4)).containsExactlyInAnyOrder("a", "a", "b", "b");
    }

    @Test
    void aMethodThatFailsEverywhereEjectsNoNode() {
        broken.addAll(List.of("a count", "b count"));
        for (int i = 0; i < 5; i++) {
            assertThat(calls("count", 20)).containsOnly(FAILED);
            assertThat(calls("get", 2)).containsOnly("a", "b");
            clock.advance(Duration.ofSeconds(1));
        }
        broken.clear();
        assertThat(calls("count", 2)).containsOnly("a", "b");
    }

    @Test
    void aNodeWithManyBrokenMethodsIsAvoidedAsAWhole() {
        for (int i = 0; i < 5; i++) {
            broken.add("a method" + i);
            calls("method" + i, 2);
        }
        assertThat(calls("get", 4)).containsOnly("b");
    }

    @Test
    void aSlowNodeGetsFewCallsUntilItIsFastAgain() {
        slow.add("a get");
        calls("get", 12);
        clock.advance(Duration.ofSeconds(1));
        assertThat(calls("get", 100)).containsOnlyOnce("a");
        slow.clear();
        clock.advance(Duration.ofSeconds(2));
        assertThat(calls("get", 4)).containsExactlyInAnyOrder("a", "a", "b", "b");
    }

    @Test
    void aMethodThatBecomesSlowEverywhereKeepsItsNodes() {
        calls("get", 10);
        slow.addAll(List.of("a get", "b get"));
        assertThat(Collections.frequency(calls("get", 40), "a")).isEqualTo(20);
    }

    @Test
    void aSlowNodeIsBetterThanABrokenOne() {
        slow.add("a get");
        calls("get", 12);
        broken.add("b get");
        calls("get", 5);
        assertThat(calls("get", 20)).containsOnly("a");
    }

    @Test
    void theSelectorOfAProgramIsNotOverruledForSpeed() {
        slow.add("a get");
        var own = clients.client("usersvc", Selection.by(Selector.roundRobin()));
        assertThat(Stream.generate(() -> invoke(own, "GET", "get")).limit(40).filter("a"::equals))
                .hasSize(20);
    }

    @Test
    void aNodeOutOfServiceGetsCallsOnlyWhenNoOtherIsLeft() {
        offer("a", "", Map.of("doudou-serving", "false"));
        broken.add("b count");
        assertThat(calls("count", 10)).containsOnly(FAILED);
        assertThat(calls("get", 10)).containsOnly("b");
        node("b").close();
        assertThat(calls("get", 10)).containsOnly("a");
    }

    private void offer(
            String name, String version, Map<String, String> metadata, String... methods) {
        var endpoints =
                Stream.of(methods)
                        .map(each ->
                                new Endpoint("Users." + each, Shape.NONE, Shape.NONE, Map.of()))
                        .toList();
        var node = new Node(name, node(name).address(), metadata);
        registry.register(new Service("usersvc", version, Map.of(), endpoints, List.of(node)));
    }

    private List<String> calls(String method, int count) {
        return Stream.generate(() -> invoke(method)).limit(count).toList();
    }

    private String invoke(String method) {
        return invoke(clients.client("usersvc"), "GET", method);
    }

    /** The name of the node that responded, or {@link #FAILED}. */
    private String invoke(Client client, String verb, String method) {
        var call = Call.of(method, verb, "/" + method).procedure("Users." + method, Passing.NAMED);
        var limit = new TimeLimit(clock.nanos() + Duration.ofMinutes(1).toNanos(), false, "late");
        try {
            return NodeClients.body(client.send(call.outgoing(), limit, NodeResponse.Shape.WHOLE));
        } catch (Fault fault) {
            return FAILED;
        }
    }
}
