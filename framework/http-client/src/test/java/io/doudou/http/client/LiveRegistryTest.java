package io.doudou.http.client;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.ClientOptions;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** Calls keep working while nodes join, become suspect and leave. */
@Timeout(60)
class LiveRegistryTest extends RegisteredNodesTest {

    LiveRegistryTest() {
        super(Settings.none().with(ClientOptions.SELECTOR, ClientOptions.Strategy.ROUND_ROBIN));
    }

    /** Calls until exactly these nodes respond, because the watch takes a moment. */
    private void awaitResponsesFrom(String... names) {
        awaitResponses("GET", names);
    }

    private void awaitResponses(String method, String... names) {
        eventually(() -> {
            var responders = new TreeSet<String>();
            for (int i = 0; i < 2 * names.length + 2; i++) {
                responders.add(call(method));
            }
            return responders.equals(Set.of(names));
        });
    }

    @Test
    void nodesGetCallsFromJoiningUntilLeaving() throws IOException {
        join("a");
        awaitResponsesFrom("a");
        join("b");
        join("c");
        awaitResponsesFrom("a", "b", "c");
        leave("b");
        awaitResponsesFrom("a", "c");
        leave("a");
        awaitResponsesFrom("c");
    }

    @Test
    void noCallFailsWhileNodesComeAndGoInAnOrderlyWay() throws Exception {
        join("first");
        var running = new AtomicBoolean(true);
        var responders = ConcurrentHashMap.<String>newKeySet();
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        Runnable calling =
                () -> {
                    while (running.get() && failures.isEmpty()) {
                        try {
                            responders.add(call("GET"));
                        } catch (RuntimeException failure) {
                            failures.add(failure);
                        }
                    }
                };
        var callers = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            callers.add(Thread.startVirtualThread(calling));
        }
        for (int i = 0; i < 10; i++) {
            var name = "node " + i;
            join(name);
            eventually(() -> responders.contains(name) || !failures.isEmpty());
            leave(name);
        }
        running.set(false);
        for (var caller : callers) {
            caller.join();
        }
        assertThat(failures).isEmpty();
        assertThat(responders).hasSize(11);
    }

    @Test
    void aNodeThatRefusesConnectionsIsTriedLast() throws IOException {
        join("a");
        join("b");
        awaitResponsesFrom("a", "b");
        // It is gone, and the registry does not know it yet.
        node("a").close();
        for (int i = 0; i < 20; i++) {
            assertThat(call("GET")).isEqualTo("b");
        }
    }

    @Test
    void allCallsOfALostNodeFailOver() throws Exception {
        int calls = 100;
        join("a");
        var left = new CountDownLatch(calls / 2);
        join(
                "b",
                new RawNode(connection -> {
                    connection.request();
                    left.countDown();
                    // Sends no response; the connection ends with the node.
                    left.await();
                }));
        var responses = new ArrayList<Future<String>>();
        for (int i = 0; i < calls; i++) {
            responses.add(threads.submit(() -> call("GET")));
        }
        for (var response : responses) {
            assertThat(response.get()).isEqualTo("a");
        }
        assertThat(left.getCount()).isZero();
    }

    @Test
    void aNodeThatAnswersNothingKeepsNoMoreCallsThanItHasConnections() throws Exception {
        int connections = Settings.none().get(ClientOptions.CONNECTIONS);
        join("a");
        var requested = new CountDownLatch(connections);
        var released = new CountDownLatch(1);
        var arrived = new Semaphore(0);
        join(
                "b",
                new RawNode(connection -> {
                    connection.request();
                    requested.countDown();
                    arrived.release();
                    released.await();
                }));
        // One by one: while both nodes have no free connection, a call may wait for either.
        for (int i = 0; i < 100 * connections && requested.getCount() > 0; i++) {
            threads.execute(() -> {
                call("GET");
                arrived.release();
            });
            arrived.acquire();
        }
        assertThat(requested.getCount()).isZero();
        for (int i = 0; i < 20; i++) {
            assertThat(call("GET")).isEqualTo("a");
        }
        released.countDown();
        threads.close();
    }

    /**
     * With POST, because a call that may be repeated leaves a node that becomes suspect meanwhile,
     * and closes its connection.
     */
    @Test
    void aSuspectIsTheLastResortAndKeepsItsConnections() throws IOException {
        join("a");
        join("b");
        awaitResponses("POST", "a", "b");
        announce("a", "suspect");
        awaitResponses("POST", "b");
        leave("b");
        awaitResponses("POST", "a");
        announce("a", "");
        join("c");
        awaitResponses("POST", "a", "c");
        assertThat(node("a").connections()).isEqualTo(1);
    }
}
