package io.doudou.http.socket;

import io.doudou.http.loop.Waiting;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.time.Duration;

/**
 * Sends a {@link RelayedBody} while the response may already arrive. The producer is a virtual
 * thread of its own, which waits for the network and for the client.
 */
final class RelaySender extends BodySender {

    /** Small, because a gateway may have thousands of uploads to a node that does not read. */
    private static final int AHEAD_BYTES_MAX = 32 << 10;

    /** How long to wait for a 100, which not all servers send (RFC 9110, 10.1.1). */
    private static final Duration CONTINUE_WAIT = Duration.ofSeconds(1);

    private final RelayedBody body;
    private final Ticker ticker;
    private final Thread thread;
    private volatile boolean maySend;

    RelaySender(
            RelayedBody body,
            boolean expectsContinue,
            Exchange exchange,
            ClientLoop loop,
            Ticker ticker) {
        super(exchange, loop, new Waiting(), ticker);
        this.body = body;
        this.ticker = ticker;
        this.maySend = !expectsContinue;
        this.thread = Thread.ofVirtual().name("doudou-relay").unstarted(this::run);
    }

    @Override
    void start() {
        thread.start();
    }

    @Override
    void stop() {
        thread.interrupt();
    }

    /** On the loop: the node has asked for the body. */
    void continued() {
        maySend = true;
        producer.wake();
    }

    private void run() {
        try {
            producer.until(() -> state() != State.WAITING);
            producer.until(() -> maySend, ticker.nanos() + CONTINUE_WAIT.toNanos(), ticker);
            send();
        } catch (InterruptedException stopped) {
            // The exchange is over.
        } catch (IOException | RuntimeException | Error failure) {
            loop.run(() -> exchange.unsendable(failure));
        }
    }

    private void send() throws IOException, InterruptedException {
        var produced = 0L;
        for (var number = 0L; !exchange.isReleased(); number++) {
            var piece = body.piece(number);
            var bytes = piece == null ? new byte[0] : piece;
            produced += bytes.length;
            var isLast = piece == null || produced == body.size();
            loop.run(() -> write(bytes, isLast));
            if (isLast) {
                return;
            }
            awaitNetwork(produced);
        }
    }

    private void awaitNetwork(long produced) throws InterruptedException {
        producer.until(() -> unsentBytes(produced) <= AHEAD_BYTES_MAX);
    }
}
