package io.doudou.http.client;

import static io.doudou.http.client.NodeClients.body;
import static io.doudou.http.client.NodeClients.longLimit;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Call;
import io.doudou.http.loop.Waiting;
import io.doudou.http.socket.NodeResponse.Shape;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** Small requests, which the calling thread writes without the event loop. */
@Timeout(120)
@Tag("thorough")
class DirectRequestsTest extends RawNodeTest {

    /** So many requests of 8 KB are more than the buffers of Linux hold by default. */
    private static final int UNREAD = 700;

    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    @Test
    void aSmallRequestIsSentWhileTheEventLoopsAreBusy() throws Exception {
        start(RawNode.responding(RawNode.ok("read"), request -> received.add(request.text())));
        post("opens the connection");
        received.clear();
        var resume = new Semaphore(0);
        clients.engine().loops().forEach(loop -> loop.execute(resume::acquireUninterruptibly));

        var call = new FutureTask<>(() -> post("small"));
        try {
            Thread.ofPlatform().start(call);
            assertThat(received.take()).isEqualTo("small");
        } finally {
            resume.release(clients.engine().loopCount());
        }

        assertThat(call.get()).isEqualTo("read");
        assertThat(node.connections()).isEqualTo(1);
    }

    /** A node may respond before it reads a request, so that the send buffer fills up. */
    @Test
    void requestsStayWholeAndInOrderWhenTheSendBufferIsFull() throws Exception {
        var mayRespond = new Semaphore(0);
        start(
                new RawNode(
                        smallBuffer(), connection -> respondBeforeReading(connection, mayRespond)));

        for (int i = 0; i < UNREAD; i++) {
            var call = posting(numbered(i));
            mayRespond.release();
            assertThat(call.get()).isEqualTo("early");
        }

        for (int i = 0; i < UNREAD; i++) {
            assertThat(received.take()).isEqualTo(numbered(i));
        }
        assertThat(node.connections()).isEqualTo(1);
    }

    private static ServerSocket smallBuffer() throws IOException {
        var server = new ServerSocket();
        server.setReceiveBufferSize(64 << 10);
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return server;
    }

    private void respondBeforeReading(RawNode.RawConnection connection, Semaphore mayRespond)
            throws IOException {
        for (int i = 0; i < UNREAD; i++) {
            mayRespond.acquireUninterruptibly();
            connection.send(RawNode.ok("early"));
        }
        for (int i = 0; i < UNREAD; i++) {
            received.add(connection.request().text());
        }
    }

    private static String numbered(int number) {
        return "%04d".formatted(number).repeat(2000);
    }

    /** Returns when the request is with the operating system or in the queue of its connection. */
    private FutureTask<String> posting(String text) throws InterruptedException {
        var call = new FutureTask<>(() -> post(text));
        var caller = Thread.ofPlatform().start(call);
        while (!isAwaitingResponse(caller) && !call.isDone()) {
            caller.join(Duration.ofMillis(1));
        }
        clients.engine().loops().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
        return call;
    }

    private static boolean isAwaitingResponse(Thread caller) {
        return LockSupport.getBlocker(caller) instanceof Waiting
                && caller.getState() == Thread.State.WAITING;
    }

    private String post(String text) {
        var call = Call.of("Note", "POST", "/note").content("text/plain", text);
        return body(client.send(call.outgoing(), longLimit(), Shape.WHOLE));
    }
}
