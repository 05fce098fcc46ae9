package io.doudou.http.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.HeaderList;
import io.doudou.fault.Unreachable;
import io.doudou.http.retry.RetryRules;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.Overload;
import io.doudou.option.Settings;
import io.doudou.selector.Selector;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Calls to a new node. Concurrent calls are made from within a call, so that one thread is enough.
 */
class SlowStartTest {

    @AutoClose
    private final InMemoryNodes nodes =
            new InMemoryNodes(Map.of("old", 1, "older", 1, "new", 1, "heavy", 9), this::serve);

    private final ManualTicker clock = nodes.clock;
    private final Map<String, Runnable> atNextCall = new HashMap<>();
    private final Set<String> shedsNextCall = new HashSet<>();
    private BalancedClient client =
            client(Balancing.standard(TurnsOrWeights::create, InMemoryNodes.RULES));

    @Test
    void aNewNodeBeginsWithOneCallAtATimeAndTheOthersShareTheRest() {
        establish("old", "older");
        nodes.join("new");
        var served = whileBusy("new", () -> calls(60));
        assertThat(served).containsOnly("old", "older").filteredOn("old"::equals).hasSize(30);
    }

    @Test
    void aPromptResponseAllowsOneMoreConcurrentCall() {
        joinBesideOld();
        calls(100);
        assertThat(whileBusy("new", () -> whileBusy("new", () -> calls(10)))).containsOnly("old");
        assertFullShare(whileBusy("new", () -> whileBusy("new", () -> calls(10))));
    }

    @Test
    void aLateResponseIsFollowedByARestAndHalvesTheConcurrentCalls() {
        joinBesideOld();
        calls(2);
        whileBusy("new", () -> callsAfter(10, 2));
        assertThat(calls(150)).containsOnly("old");
        assertThat(whileBusy("new", () -> calls(10))).containsOnly("old");
    }

    @Test
    void aNewNodeRestsAfterItHasShedACall() {
        joinBesideOld();
        shedsNextCall.add("new");
        assertThat(calls(10)).containsOnly("old");
        assertFullShare(callsAfter(100, 10));
    }

    @Test
    void sequentialCallsTakeTurnsAlthoughTheNewNodeIsSlow() {
        joinBesideOld();
        assertFullShare(callsWithNewNodeTaking(500));
    }

    @Test
    void aNewNodeThatTakesSecondsIsEjected() {
        joinBesideOld();
        assertThat(callsWithNewNodeTaking(2000)).filteredOn("new"::equals).hasSize(5);
    }

    @Test
    void aLongCallDoesNotStarveTheNode() {
        joinBesideOld();
        assertFullShare(whileBusy("new", () -> callsAfter(100, 10)));
    }

    @Test
    void manyPromptResponsesEstablishTheNodeEarly() {
        joinBesideOld();
        calls(10_000);
        callsAfter(10_000, 2);
        nodes.leave("old");
        nodes.join("older");
        assertThat(whileBusy("older", () -> calls(10))).containsOnly("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neitherCallsNorTimeAloneEstablishANode(boolean hasManyCalls) {
        nodes.join("old");
        calls(hasManyCalls ? 2000 : 900);
        callsAfter(hasManyCalls ? 9000 : 600_000, 1);
        nodes.join("new");
        assertFullShare(whileBusy("new", () -> calls(10)));
    }

    @Test
    void aNewNodeGetsAllCallsWhenTheEstablishedOnesHaveLeft() {
        joinBesideOld();
        var served =
                whileBusy(
                        "new",
                        () -> {
                            nodes.leave("old");
                            return calls(10);
                        });
        assertThat(served).containsOnly("new");
    }

    @Test
    void aNodeThatShedsDoesNotStandIn() {
        joinBesideOld();
        var served =
                whileBusy(
                        "new",
                        () -> {
                            shedsNextCall.add("old");
                            // The retry stays in progress, so that no response widens the window.
                            return whileBusy("new", () -> calls(10));
                        });
        assertFullShare(served);
    }

    @Test
    void aNodeThatWasUnreachableIsNewAgain() {
        establish("old", "new");
        atNextCall.put(
                "new",
                () -> {
                    throw refused();
                });
        calls(2);
        clock.advance(Duration.ofMinutes(5));
        assertThat(whileBusy("new", () -> calls(10))).containsOnly("old");
    }

    @Test
    void aCanaryKeepsItsSmallShare() {
        establish("old");
        nodes.join("heavy");
        assertThat(whileBusy("heavy", () -> calls(10))).containsOnlyOnce("old");
    }

    @Test
    void theSelectorOfAProgramIsNotOverruled() {
        client = client(Balancing.custom(Selector.roundRobin(), InMemoryNodes.RULES));
        joinBesideOld();
        assertFullShare(whileBusy("new", () -> calls(10)));
    }

    private static void assertFullShare(List<String> served) {
        assertThat(served).filteredOn("new"::equals).hasSize(served.size() / 2);
    }

    private static Unreachable refused() {
        var failure = new Unreachable("connection refused");
        failure.initOrigin("usersvc", "new:1");
        return failure;
    }

    private void joinBesideOld() {
        establish("old");
        nodes.join("new");
    }

    private void establish(String... names) {
        Stream.of(names).forEach(nodes::join);
        calls(1000 * names.length);
        callsAfter(10_000, names.length);
    }

    /** Makes calls while another is in progress on a node. */
    private List<String> whileBusy(String name, Supplier<List<String>> calls) {
        var served = new ArrayList<String>();
        atNextCall.put(name, () -> served.addAll(calls.get()));
        assertThat(Stream.generate(this::call).limit(3).anyMatch(name::equals)).isTrue();
        return served;
    }

    private List<String> callsWithNewNodeTaking(int millis) {
        var served = new ArrayList<String>();
        for (int i = 0; i < 20; i++) {
            atNextCall.put("new", () -> clock.advance(Duration.ofMillis(millis)));
            served.add(call());
        }
        return served;
    }

    private List<String> callsAfter(int millis, int count) {
        clock.advance(Duration.ofMillis(millis));
        return calls(count);
    }

    private List<String> calls(int count) {
        return Stream.generate(this::call).limit(count).toList();
    }

    private String call() {
        var limit = new TimeLimit(clock.nanos() + Duration.ofHours(1).toNanos(), false, "late");
        return client.send(NodeClients.GET, limit, NodeResponse.Shape.WHOLE).node();
    }

    private NodeResponse serve(String name) {
        Optional.ofNullable(atNextCall.remove(name)).ifPresent(Runnable::run);
        var body = new NodeResponse.Whole(new byte[0]);
        return shedsNextCall.remove(name)
                ? new NodeResponse(name, 503, HeaderList.of(Overload.HEADER, Overload.HERE), body)
                : new NodeResponse(name, 200, HeaderList.of(), body);
    }

    private BalancedClient client(Balancing balancing) {
        var random = new Random(1);
        var filters =
                new CallFilters(
                        new TraceStart(Settings.none(), random),
                        new CertificateLogin(Settings.none()));
        var retries = new RetryRules(1, Duration.ZERO, Duration.ZERO, random);
        return new BalancedClient(nodes.peers, balancing, filters, retries, Duration.ZERO, clock);
    }
}
