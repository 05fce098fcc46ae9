package io.doudou.http.dispatch;

import io.doudou.fault.Fault;

import java.util.function.Supplier;

/**
 * Turns calls that nest without end within the process into one clear error.
 *
 * <p>No depth tells an endless chain from honest recursion, so the stack is the limit. When it
 * overflows deep in such calls, the error passes all levels without a response or a log entry, and
 * the outermost call fails in its place.
 */
public final class NestedCalls {

    /** An overflow below this depth is taken for a defect in one method. */
    private static final int DEEP = 8;

    private static final ScopedValue<NestedCalls> CURRENT = ScopedValue.newInstance();

    private int depth;
    private int deepest;
    private String service = "";
    private String method = "";

    private NestedCalls() {}

    /**
     * Runs a call of a service that this process serves.
     *
     * @throws Fault 508 when it has led to more nested calls than the stack holds
     */
    public static <T> T run(String service, String method, Supplier<T> call) {
        if (CURRENT.isBound()) {
            return CURRENT.get().nest(service, method, call);
        }
        var calls = new NestedCalls();
        try {
            return ScopedValue.where(CURRENT, calls).call(call::get);
        } catch (StackOverflowError overflow) {
            if (calls.deepest < DEEP) {
                throw overflow;
            }
            throw calls.endless();
        }
    }

    /** Whether the outermost call will report a stack overflow on this thread. */
    static boolean areDeep() {
        return CURRENT.isBound() && CURRENT.get().deepest >= DEEP;
    }

    private <T> T nest(String calledService, String calledMethod, Supplier<T> call) {
        if (++depth > deepest) {
            deepest = depth;
            service = calledService;
            method = calledMethod;
        }
        try {
            return call.get();
        } finally {
            depth--;
        }
    }

    private Fault endless() {
        return new Fault(
                508,
                "call.endless",
                ("%s of %s calls itself without end: the stack overflowed after %s nested calls. A"
                                + " client of a service that this program serves stays in the"
                                + " process. To forward to other nodes, serve the routes under"
                                + " another name with Routes.named, or run doudou proxy.")
                        .formatted(method, service, deepest));
    }
}
