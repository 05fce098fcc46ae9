package shop.ledger;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** A TCP proxy in front of a node on this machine, which can lose a response. */
final class LossyProxy implements AutoCloseable {

    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 200, HOST);
    private final AtomicBoolean losesNext = new AtomicBoolean();
    private final int target;

    LossyProxy(int target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /**
     * Closes the connection of the next call's response instead of passing it on, and waits for
     * that. A client's questions with {@code OPTIONS} are no calls: their loss makes none fail.
     */
    void loseResponse() {
        losesNext.set(true);
        eventually(() -> !losesNext.get());
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                var client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            } catch (IOException closed) {
                // The loop ends if it was the listener.
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                var server = new Socket(HOST, target)) {
            var isQuestion = new AtomicBoolean();
            Predicate<String> noteMethod =
                    request -> {
                        isQuestion.set(request.startsWith("OPTIONS "));
                        return true;
                    };
            Thread.startVirtualThread(() -> copy(client, server, noteMethod));
            copy(server, client, _ -> isQuestion.get() || !losesNext.getAndSet(false));
        } catch (IOException down) {
            // The client sees its connection end.
        }
    }

    private static void copy(Socket from, Socket to, Predicate<String> passes) {
        var bytes = new byte[8192];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            int count = from.getInputStream().read(bytes);
            while (count >= 0 && passes.test(new String(bytes, 0, count, ISO_8859_1))) {
                to.getOutputStream().write(bytes, 0, count);
                count = from.getInputStream().read(bytes);
            }
        } catch (IOException closed) {
            // The same as the end of the stream.
        }
    }

    /** Refuses new connections; the open ones end with the node. */
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
