package io.doudou.http.client;

import static io.doudou.http.client.NodeClients.longLimit;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.NodeResponse.Shape;
import io.doudou.option.Settings;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Calls wait for a lost node only until the loss is detected. A stopped process is simulated by a
 * node that accepts connections and never responds.
 */
@Timeout(60)
class LostNodeTest extends RegisteredNodesTest {

    /** Longer than a client waits before it probes a node, and than it waits for the probe. */
    private static final Duration SILENCE = Duration.ofMillis(1100);

    private final Semaphore probed = new Semaphore(0);
    private final ManualTicker clock;

    LostNodeTest() {
        var manual = new ManualTicker();
        super(Settings.none(), manual);
        clock = manual;
    }

    /** A node that receives requests and never responds. */
    private RawNode stopped(Semaphore requested) throws IOException {
        return RawNode.withProbes(connection -> {
            if (connection.request().requestLine().contains("/user")) {
                requested.release();
            } else {
                probed.release();
            }
            connection.in().readAllBytes();
        });
    }

    /** Moves the clock until the stopped node is probed, and then until the probe has failed. */
    private void letProbeFail() throws InterruptedException {
        clock.advance(SILENCE);
        probed.acquire();
        clock.advance(SILENCE);
    }

    private ServiceException failure(Future<String> call) {
        var failure = catchThrowableOfType(ExecutionException.class, call::get);
        return (ServiceException) failure.getCause();
    }

    @Test
    void repeatableCallsLeaveANodeThatHasStoppedAndNoOtherCallGoesThere() throws Exception {
        var requested = new Semaphore(0);
        join("stopped", stopped(requested));
        join("b");
        var calls = new ArrayList<Future<String>>();
        for (int i = 0; i < 50; i++) {
            calls.add(threads.submit(() -> call("GET")));
        }
        eventually(() ->
                calls.stream().filter(Future::isDone).count() + requested.availablePermits()
                        == calls.size());
        letProbeFail();
        for (var call : calls) {
            assertThat(call.get()).isEqualTo("b");
        }
        int before = requested.drainPermits();
        assertThat(before).isPositive();
        for (int i = 0; i < 20; i++) {
            assertThat(call("POST")).isEqualTo("b");
        }
        assertThat(requested.availablePermits()).isZero();
    }

    @Test
    void aSlowCallStaysWithItsNodeAsLongAsThatResponds() throws Exception {
        var requested = new CountDownLatch(1);
        var probe = new CountDownLatch(1);
        join(
                "slow",
                RawNode.withProbes(connection -> {
                    if (connection.request().requestLine().startsWith("OPTIONS * ")) {
                        probe.countDown();
                    } else {
                        requested.countDown();
                        probe.await();
                    }
                    connection.send(RawNode.ok("slow"));
                }));
        clients.client("usersvc");
        var call = threads.submit(() -> call("GET"));
        requested.await();
        clock.advance(SILENCE);
        probe.await();
        assertThat(call.get()).isEqualTo("slow");
        assertThat(node("slow").connections()).isEqualTo(2);
    }

    @Test
    void callsToADeadNodeAreGivenUpAtOnceAndRepeatedWhereTheyMayBe() throws Exception {
        var requested = new Semaphore(0);
        join("a", stopped(requested));
        var post = threads.submit(() -> call("POST"));
        var get = threads.submit(() -> call("GET"));
        requested.acquire(2);
        join("b");
        announce("a", "dead");

        assertThat(failure(post))
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("POST of usersvc at " + node("a").address())
                .hasMessageContaining("the registry says that the node is dead")
                .hasMessageContaining("the call may have been executed")
                .returns("usersvc", ServiceException::service)
                .returns(node("a").address(), ServiceException::node);
        assertThat(get.get()).isEqualTo("b");
    }

    @Test
    void aSuspectKeepsOnlyTheCallsThatMayNotBeRepeated() throws Exception {
        var requested = new Semaphore(0);
        var refuted = new CountDownLatch(1);
        join(
                "a",
                new RawNode(connection -> {
                    connection.request();
                    requested.release();
                    refuted.await();
                    connection.send(RawNode.ok("a"));
                }));
        var post = threads.submit(() -> call("POST"));
        var get = threads.submit(() -> call("GET"));
        requested.acquire(2);
        join("b");
        announce("a", "suspect");

        assertThat(get.get()).isEqualTo("b");
        refuted.countDown();
        assertThat(post.get()).isEqualTo("a");
    }

    @Test
    void aNodeThatIsNoLongerRegisteredAndHasStoppedIsGivenUp() throws Exception {
        var requested = new Semaphore(0);
        join("a", stopped(requested));
        var post = threads.submit(() -> call("POST"));
        requested.acquire();
        leave("a");
        letProbeFail();
        assertThat(failure(post))
                .isInstanceOf(Unknown.class)
                .hasMessageContaining("no longer registered and does not respond");
    }

    @Test
    void aNodeThatLeavesFinishesItsCalls() throws Exception {
        var requested = new Semaphore(0);
        var mayFinish = new Semaphore(0);
        var isFirst = new AtomicBoolean(true);
        join(
                "a",
                RawNode.responding(
                        RawNode.ok("a"),
                        request -> {
                            // The client may call again before it knows that the node leaves.
                            if (isFirst.getAndSet(false)) {
                                requested.release();
                                mayFinish.acquireUninterruptibly();
                            }
                        }));
        var post = threads.submit(() -> call("POST"));
        requested.acquire();
        join("b");
        leave("a");
        eventually(() -> call("POST").equals("b"));
        mayFinish.release();
        assertThat(post.get()).isEqualTo("a");
    }

    @Test
    void aStreamFromADeadNodeBreaksOff() throws Exception {
        var go = new CountDownLatch(1);
        join(
                "a",
                new RawNode(connection -> {
                    connection.request();
                    connection.send("HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nfour");
                    go.await();
                }));
        var request = Call.of("GetFile", "GET", "/file").outgoing();
        var response = clients.client("usersvc").send(request, longLimit(), Shape.STREAM);
        try (var stream = ((NodeResponse.Flow) response.content()).stream()) {
            assertThat(stream.readNBytes(4)).asString().isEqualTo("four");
            join("b");
            announce("a", "dead");
            assertThatThrownBy(stream::read)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the registry says that the node is dead");
        } finally {
            go.countDown();
        }
    }

    @Test
    void aCallerThatIsStoppingSaysThatItsOwnClientIsClosed() throws Exception {
        var requested = new Semaphore(0);
        join("a", stopped(requested));
        var inProgress = threads.submit(() -> call("GET"));
        requested.acquire();
        clients.close();
        assertThat(failure(inProgress)).hasMessageContaining("this client was closed");
        assertThatThrownBy(() -> call("GET"))
                .isInstanceOf(Unreachable.class)
                .hasMessage("the client of usersvc was closed because its application is stopping");
    }
}
