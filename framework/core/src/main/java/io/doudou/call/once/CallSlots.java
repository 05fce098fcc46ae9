package io.doudou.call.once;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;

import java.util.BitSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/*
 * The calls of one route get numbered keys, so two equal calls both take effect. The arguments are
 * no part of a key: a second attempt with a new generated id would then be a second call that
 * nothing notices.
 *
 * The called service refuses a key that it has stored with other arguments. The call then tries the
 * next free number. If only the order of the calls has changed, it finds its own result there.
 * Otherwise it runs, and the refused number stays free until the attempt ends, which reports it.
 * So a call never gets the result of other arguments, and never fails for good.
 *
 * A call that fails has stored no key, or has an unknown outcome, and its retry needs the same
 * number in both cases. So only a success takes one.
 *
 * The calls of parallel threads take turns. Otherwise one that fails could leave a free number below
 * a stored one, and the next attempt would run the stored call again under that number.
 */

/** Chooses the keys for the calls of one route in one attempt. Thread-safe. */
public final class CallSlots {

    /**
     * Keeps an attempt whose calls all differ from a number of requests that grows with their
     * square. Parallel calls come in any order, so they have to try all.
     */
    private static final int FOREIGN_TRIES_MAX = 100;

    /** For a service that refuses every key. */
    private static final int TRIES_MAX = 10_000;

    private final IntFunction<String> keys;
    private final Thread handler;
    private final ReentrantLock turn = new ReentrantLock(true);
    private volatile boolean hasForeignCall;

    // Guarded by turn.
    private boolean isParallel;
    private final BitSet taken = new BitSet();
    private final BitSet foreign = new BitSet();

    CallSlots(IntFunction<String> keys, Thread handler) {
        this.handler = handler;
        this.keys = keys;
    }

    /**
     * Makes a call.
     *
     * @param send takes the key
     * @param isReused tells the refusal of a key that is stored with other arguments
     */
    public <T> T call(Function<String, T> send, Predicate<Fault> isReused) {
        try {
            turn.lockInterruptibly();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted before the call was sent", interrupted);
        }
        try {
            isParallel |= !Thread.currentThread().equals(handler);
            return callInTurn(send, isReused);
        } finally {
            hasForeignCall = !foreign.isEmpty();
            turn.unlock();
        }
    }

    private <T> T callInTurn(Function<String, T> send, Predicate<Fault> isReused) {
        int tries = 0;
        for (int slot = taken.nextClearBit(0); ; slot = taken.nextClearBit(slot + 1)) {
            if (tries >= FOREIGN_TRIES_MAX && !isParallel && foreign.get(slot)) {
                continue;
            }
            try {
                T result = send.apply(keys.apply(slot));
                taken.set(slot);
                foreign.clear(slot);
                return result;
            } catch (Fault refusal) {
                if (!isReused.test(refusal) || ++tries == TRIES_MAX) {
                    throw refusal;
                }
                foreign.set(slot);
            }
        }
    }

    /** Whether a key is stored for a call that this attempt has not made. */
    boolean hasForeignCall() {
        return hasForeignCall;
    }
}
