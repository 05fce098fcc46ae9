package io.doudou.http.dispatch;

import io.doudou.fault.Cancelled;
import io.doudou.http.Body;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.work.Cancellation;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Gives a method that runs to its end a thread of its own, unless the HTTP server has. A transport
 * and a caller in this process give up by an interrupt, which then ends only their wait.
 */
public record MethodThread(Handler chain) implements Handler {

    /** Deeper calls share a stack, whose overflow ends a chain that is endless. */
    private static final int DEPTH_MAX = 8;

    private static final Work.Key<Integer> DEPTH = new Work.Key<>();

    /** Whether a call from the current thread stays on it, as one must that joins a transaction. */
    public static boolean staysOnCallingThread() {
        return depth() >= DEPTH_MAX || Work.isInTransaction();
    }

    private static int depth() {
        return Objects.requireNonNullElse(DEPTH.get(), 0);
    }

    @Override
    public Response handle(Request request) throws Exception {
        boolean isOfServer =
                Cancellation.ofThisThread() != null && !request.remoteAddress().equals("memory");
        return isOfServer || staysOnCallingThread() ? chain.handle(request) : onOwnThread(request);
    }

    private Response onOwnThread(Request request) throws Exception {
        if (Thread.currentThread().isInterrupted()) {
            throw new Cancelled("the caller left before the handler began");
        }
        var work = Work.handOverCurrent(Handover.AWAITED).with(DEPTH, depth() + 1);
        var cancellation = new Cancellation();
        var response = new CompletableFuture<Response>();
        Thread.startVirtualThread(() -> respond(work, cancellation, request, response));
        try {
            return response.get();
        } catch (InterruptedException left) {
            cancellation.callerLeft();
            var _ = response.thenAccept(MethodThread::discard);
            Thread.currentThread().interrupt();
            throw left;
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof Exception cause ? cause : failed;
        }
    }

    private void respond(
            Work work,
            Cancellation cancellation,
            Request request,
            CompletableFuture<Response> response) {
        try {
            response.complete(work.call(() -> cancellation.call(() -> chain.handle(request))));
        } catch (Throwable failure) {
            response.completeExceptionally(failure);
        }
    }

    private static void discard(Response unsent) {
        if (unsent.body() instanceof Body.Stream stream) {
            try {
                stream.close();
            } catch (IOException unread) {
                // The body has no reader.
            }
        }
    }
}
