package io.doudou.work;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The context of one piece of work: caller, tenant, deadline and trace, the attempt of a method
 * that takes effect once, open transactions, and cancellation. Its parts never change.
 *
 * <p>Each module keeps its part under a {@link Key}, and in no holder of its own. So {@link
 * #handOver} takes all of them to another thread, and cannot forget one.
 */
public final class Work {

    /** The context of a thread that has none. */
    public static final Work NONE = new Work(new Object[0], false);

    private static final ScopedValue<Work> CURRENT = ScopedValue.newInstance();

    /** Parts that begin in one call and end in another, as the transactions of JDBC do. */
    private static final ThreadLocal<Work> ENTERED = ThreadLocal.withInitial(() -> NONE);

    /** Keys and their values in turn. They are few, so a search is faster than a hash. */
    private final Object[] parts;

    /** Spares most requests the cost of a thread-local variable. */
    private boolean mayHaveEntered;

    /** Immutable, so threads may race to set it. */
    private @Nullable Object view;

    private Work(Object[] parts, boolean mayHaveEntered) {
        this.parts = parts;
        this.mayHaveEntered = mayHaveEntered;
    }

    public static Work current() {
        return CURRENT.orElse(NONE);
    }

    /** The context that another thread gets from the current one. */
    public static Work handOverCurrent(Handover way) {
        var whole = current();
        var entered = ENTERED.get().parts;
        for (int i = 0; i < entered.length; i += 2) {
            if (isOpenTransaction(entered[i + 1]) && !isOpenTransaction(whole.find(entered[i]))) {
                whole = whole.put(entered[i], entered[i + 1]);
            }
        }
        return whole.handOver(way);
    }

    /** Whether the current thread has a transaction in any database. */
    public static boolean isInTransaction() {
        return Arrays.stream(current().parts).anyMatch(Work::isOpenTransaction)
                || Arrays.stream(ENTERED.get().parts).anyMatch(Work::isOpenTransaction);
    }

    /**
     * Whether the current thread is one that runs parallel streams, and the tasks of futures
     * without an executor. They work for other threads, but get nothing of their context.
     */
    public static boolean isOnCommonPool() {
        return Thread.currentThread() instanceof ForkJoinWorkerThread worker
                && worker.getPool().equals(ForkJoinPool.commonPool());
    }

    /** Tells the transactions of the current thread that it publishes an event. */
    public static void beforeEvent() {
        for (var parts : List.of(current().parts, ENTERED.get().parts)) {
            for (var part : parts) {
                if (part instanceof ConfinedPart confined && confined.isOpenTransaction()) {
                    confined.beforeEvent();
                }
            }
        }
    }

    private static boolean isOpenTransaction(@Nullable Object part) {
        return part instanceof ConfinedPart confined && confined.isOpenTransaction();
    }

    /**
     * The public view of the current work.
     *
     * @param create the same function in all calls, because its result is kept
     */
    public static <V> V view(Class<V> type, Function<Work, V> create) {
        var work = current();
        if (work.mayHaveEntered) {
            return create.apply(handOverCurrent(Handover.SCOPE));
        }
        var known = work.view;
        if (known == null) {
            known = create.apply(work);
            work.view = known;
        }
        return type.cast(known);
    }

    /** The context that another thread gets from this one. */
    public Work handOver(Handover way) {
        var result = this;
        for (int i = 0; i < parts.length; i += 2) {
            if (parts[i + 1] instanceof ConfinedPart confined) {
                result = result.put(parts[i], confined.handOver(way));
            }
        }
        return result;
    }

    public boolean isEmpty() {
        return parts.length == 0;
    }

    public boolean has(Predicate<Object> part) {
        for (int i = 1; i < parts.length; i += 2) {
            if (part.test(parts[i])) {
                return true;
            }
        }
        return false;
    }

    public boolean hasSameParts(Work other) {
        return Arrays.equals(parts, other.parts);
    }

    public boolean differsOnlyIn(Key<?> key, Work other) {
        return isWithin(other, key) && other.isWithin(this, key);
    }

    private boolean isWithin(Work other, Key<?> ignored) {
        for (int i = 0; i < parts.length; i += 2) {
            if (parts[i] != ignored && other.find(parts[i]) != parts[i + 1]) {
                return false;
            }
        }
        return true;
    }

    /** Null if this work has no such part. */
    @SuppressWarnings("unchecked") // Only a T is stored under this key.
    public <T> @Nullable T get(Key<T> key) {
        return (T) find(key);
    }

    /** Returns a copy with this part, or for null without it. */
    public <T> Work with(Key<T> key, @Nullable T part) {
        return put(key, part);
    }

    /** Returns a copy with two parts, for the cost of one. */
    public <T, U> Work with(Key<T> first, T firstPart, Key<U> second, U secondPart) {
        if (indexOf(first) < parts.length || indexOf(second) < parts.length) {
            return put(first, firstPart).put(second, secondPart);
        }
        var copy = Arrays.copyOf(parts, parts.length + 4);
        copy[parts.length] = first;
        copy[parts.length + 1] = firstPart;
        copy[parts.length + 2] = second;
        copy[parts.length + 3] = secondPart;
        return new Work(copy, mayHaveEntered);
    }

    /** Runs code in this context, and in no other. */
    public <R extends @Nullable Object, X extends Throwable> R call(CallableOp<? extends R, X> code)
            throws X {
        return ScopedValue.where(CURRENT, this).<R, X>call(code);
    }

    private @Nullable Object find(Object key) {
        int at = indexOf(key);
        return at < parts.length ? parts[at + 1] : null;
    }

    private Work put(Object key, @Nullable Object part) {
        int at = indexOf(key);
        if (part == null) {
            return at < parts.length ? without(at) : this;
        }
        var copy = Arrays.copyOf(parts, Math.max(parts.length, at + 2));
        copy[at] = key;
        copy[at + 1] = part;
        return new Work(copy, mayHaveEntered);
    }

    private Work without(int at) {
        var rest = Arrays.copyOf(parts, parts.length - 2);
        System.arraycopy(parts, at + 2, rest, at, rest.length - at);
        return new Work(rest, mayHaveEntered);
    }

    /** The length of the array if the key is not in it. */
    private int indexOf(Object key) {
        int at = 0;
        while (at < parts.length && parts[at] != key) {
            at += 2;
        }
        return at;
    }

    /** Names one part. Its values are thread-safe, or are a {@link ConfinedPart}. */
    public static final class Key<T> {

        public Key() {}

        /** The part of the current work; null if it has none. */
        public @Nullable T get() {
            return current().get(this);
        }

        /** Runs code with this part, or for null without it. */
        public <R extends @Nullable Object, X extends Throwable> R call(
                @Nullable T part, CallableOp<? extends R, X> code) throws X {
            return current().with(this, part).<R, X>call(code);
        }

        /** The last argument of {@link #enter} on this thread. */
        public @Nullable T entered() {
            return ENTERED.get().get(this);
        }

        /** Gives this thread a transaction that outlasts the current call; null takes it away. */
        public void enter(@Nullable T part) {
            ENTERED.set(ENTERED.get().with(this, part));
            if (!current().isEmpty()) {
                current().mayHaveEntered = true;
            }
        }
    }
}
