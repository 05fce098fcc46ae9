package io.doudou.call;

import io.doudou.api.Api;
import io.doudou.work.Cancellation;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;

/**
 * Runs work to its end, even if its thread is interrupted meanwhile: for a stream, a job, or a
 * method that must outlast the time limit of the server.
 *
 * <pre>{@code
 * public Receipt pay(Order order) {
 *     return Uninterruptible.call(() -> {
 *         var receipt = bank.charge(order);
 *         return receipts.insert(receipt);
 *     });
 * }
 * }</pre>
 *
 * <p>The work runs on a thread of its own, in the current {@link CallScope} without its deadline.
 * It joins the open database transaction, and has the keys of a method that takes effect once. The
 * calling thread waits, and keeps its interrupt for later.
 */
@Api
public final class Uninterruptible {

    private Uninterruptible() {}

    /** Returns the result of the work, or throws its exception. */
    public static <T extends @Nullable Object, X extends Throwable> T call(
            ScopedValue.CallableOp<T, X> work) throws X {
        var run = new Run<>(withoutDeadline(CallScope.current()), work);
        join(Thread.ofVirtual().name("doudou-uninterruptible").start(run));
        return run.result();
    }

    private static CallScope withoutDeadline(CallScope scope) {
        return new CallScope(
                scope.requestId(),
                OptionalLong.empty(),
                scope.traceParent(),
                scope.traceState(),
                scope.metadata());
    }

    private static void join(Thread thread) {
        boolean wasInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException later) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The work and its outcome, which is read after its thread has ended. */
    private static final class Run<T extends @Nullable Object, X extends Throwable>
            implements Runnable {
        private final Work context = Work.handOverCurrent(Handover.AWAITED);
        private final Cancellation cancellation = Cancellation.apartFromCurrent();
        private final CallScope scope;
        private final ScopedValue.CallableOp<T, X> work;
        private @Nullable T result;
        private @Nullable Throwable failure;

        Run(CallScope scope, ScopedValue.CallableOp<T, X> work) {
            this.scope = scope;
            this.work = work;
        }

        @Override
        public void run() {
            try {
                context.call(() -> cancellation.call(() -> scope.call(this::runWork)));
            } catch (Throwable thrown) {
                failure = thrown;
            }
        }

        private boolean runWork() throws X {
            result = work.call();
            return true;
        }

        // The work throws only X or unchecked exceptions, and returns null only if T allows it.
        @SuppressWarnings({"unchecked", "NullAway"})
        T result() throws X {
            if (failure != null) {
                throw (X) failure;
            }
            return result;
        }
    }
}
