package io.doudou.call.login;

import io.doudou.work.Work;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Tells the streams of a request that its login has ended before its expiry. */
public final class Logout {

    private static final Work.Key<BooleanSupplier> CURRENT = new Work.Key<>();

    private Logout() {}

    /**
     * Handles a request; to be called by a filter that runs before the authentication.
     *
     * @param hasHappened thread-safe; empty when the request has no login that a logout can end
     */
    public static <R> R watch(
            Optional<BooleanSupplier> hasHappened, ScopedValue.CallableOp<R, Exception> handling)
            throws Exception {
        return hasHappened.isEmpty() && CURRENT.get() == null
                ? handling.call()
                : CURRENT.call(hasHappened.orElse(null), handling);
    }

    /** Whether the user of the current request has logged out, if that can happen. */
    public static Optional<BooleanSupplier> current() {
        return Optional.ofNullable(CURRENT.get());
    }
}
