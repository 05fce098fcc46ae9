package io.doudou.memory;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.util.function.LongConsumer;

/**
 * Says which reads are charged to the {@link DecodingBudget}, and for how long. Other reads of the
 * same thread, such as those of a handler from its database, are not charged.
 *
 * <pre>{@code
 * Decoding.scope(() -> handle(Decoding.charged(() -> JsonReader.read(...))));
 * }</pre>
 */
public final class Decoding {

    private static final int SMALL_BYTES_MAX = 2 << 10;

    private static final ScopedValue<Decoding> CURRENT = ScopedValue.newInstance();

    private final Thread owner = Thread.currentThread();
    private final DecodingBudget.Share share;
    private final long outerBytes;
    private boolean isCharging;

    private Decoding(DecodingBudget.Share share) {
        this.share = share;
        this.outerBytes = share.heldBytes();
    }

    /** Whether an input is too short to be worth counting. */
    public static boolean isSmall(long inputBytes) {
        return inputBytes <= SMALL_BYTES_MAX;
    }

    /** Runs work, and then releases what was {@link #charged} in it. */
    public static <T extends @Nullable Object, X extends Throwable> T scope(CallableOp<T, X> work)
            throws X {
        return new Decoding(share()).run(work);
    }

    /** Like {@link #scope}, with another budget than that of the process. */
    public static <T extends @Nullable Object, X extends Throwable> T within(
            DecodingBudget budget, CallableOp<T, X> work) throws X {
        return new Decoding(budget.new Share()).run(work);
    }

    /**
     * Charges what readers build in {@code read} until the scope ends; without one, until it
     * returns.
     *
     * @throws io.doudou.fault.Fault {@link DecodingBudget#tooLarge} or {@link DecodingBudget#busy}
     */
    public static <T extends @Nullable Object, X extends Throwable> T charged(CallableOp<T, X> read)
            throws X {
        var scope = current();
        if (scope == null) {
            return chargedBriefly(read);
        }
        boolean wasCharging = scope.isCharging;
        scope.isCharging = true;
        try {
            return read.call();
        } finally {
            scope.isCharging = wasCharging;
        }
    }

    /** Like {@link #charged}, but only until it returns. */
    public static <T extends @Nullable Object, X extends Throwable> T chargedBriefly(
            CallableOp<T, X> read) throws X {
        var scope = new Decoding(share());
        scope.isCharging = true;
        return scope.run(read);
    }

    /** Charges objects that are about to be built; see {@link #charged}. */
    public static void charge(long bytes) {
        charge(0, bytes);
    }

    /** Charges memory that is in use already, and so does not queue for it. */
    public static void hold(long bytes) {
        charge(bytes, 0);
    }

    private static void charge(long inputBytes, long builtBytes) {
        if (isSmall(inputBytes + builtBytes)) {
            return;
        }
        charged(() -> {
            try (var meter = new Meter(share(), inputBytes)) {
                meter.add(builtBytes);
                return meter.keep(builtBytes);
            }
        });
    }

    /** Releases what was charged in the current scope so far. */
    public static void release() {
        var scope = current();
        if (scope != null) {
            scope.giveBack();
        }
    }

    /**
     * Counts the buffers of a writer, and throws a fault with status 503 for one that does not fit.
     *
     * @return null unless this thread holds the objects of a large message
     */
    public static @Nullable LongConsumer buffers() {
        var scope = current();
        return scope == null || scope.share.heldBytes() == 0 ? null : scope.share::buffer;
    }

    /** Whether this thread is within {@link #charged}. */
    public static boolean isCharging() {
        var scope = current();
        return scope != null && scope.isCharging;
    }

    /** Nested scopes have one share, so that a thread never waits for itself. */
    static DecodingBudget.Share share() {
        var scope = current();
        return scope == null ? DecodingBudget.PROCESS_WIDE.new Share() : scope.share;
    }

    /** A forked thread inherits the binding, but not the scope. */
    private static @Nullable Decoding current() {
        var scope = CURRENT.isBound() ? CURRENT.get() : null;
        return scope != null && scope.owner == Thread.currentThread() ? scope : null;
    }

    private <T extends @Nullable Object, X extends Throwable> T run(CallableOp<T, X> work)
            throws X {
        long outerBufferBytes = share.bufferBytes();
        try {
            return ScopedValue.where(CURRENT, this).call(work);
        } finally {
            // A writer that has failed leaves its buffer counted.
            if (share.bufferBytes() > outerBufferBytes) {
                share.buffer(outerBufferBytes - share.bufferBytes());
            }
            giveBack();
        }
    }

    private void giveBack() {
        if (share.heldBytes() > outerBytes) {
            share.giveBack(share.heldBytes() - outerBytes);
        }
    }
}
