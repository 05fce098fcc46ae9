package io.doudou.data;

import io.doudou.call.DetachedTasks;
import io.doudou.work.ConfinedPart;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;

/** The transaction of each thread on one database. Thread-safe. */
final class CurrentSession {

    private static final String STILL_JOINED =
            "Spring does not know database.transaction, so code with NOT_SUPPORTED or NEVER joins"
                    + " it, as with SUPPORTS: let Spring begin the outer transaction";

    /** Bound by {@link Database#transaction}, and entered by the transactions of jOOQ and JDBC. */
    private final Work.Key<ConfinedPart> key = new Work.Key<>();

    private final Libraries libraries;
    private final boolean isStrict;
    private final EarlyEvents events;
    private final StartedThreads threads;

    /**
     * @param isStrict whether a transaction also binds threads that earlier releases left out of it
     */
    CurrentSession(Libraries libraries, boolean isStrict, EarlyEvents events) {
        this.threads = new StartedThreads(this::bound, events.connections(), isStrict);
        this.events = events;
        this.libraries = libraries;
        this.isStrict = isStrict;
    }

    /** The transaction of this thread; null outside of one. */
    @Nullable Session get() {
        if (key.get() instanceof Bound bound) {
            var session = bound.session;
            if (session.libraries().isOutsideSpring() && libraries.spring().wantsNone()) {
                libraries.hint(STILL_JOINED);
            }
            return session.isOpen() ? session : null;
        }
        return entered();
    }

    /** The transaction of the thread that this one works for, if it cannot join that; else null. */
    @Nullable ForeignTransaction foreign() {
        return key.get() instanceof ForeignTransaction foreign ? foreign : null;
    }

    StartedThreads threads() {
        return threads;
    }

    /** Not a transaction of Spring, which may be one around a whole test. */
    private @Nullable Session bound() {
        return key.get() instanceof Bound bound && bound.session.isOpen() ? bound.session : null;
    }

    /** Whether this thread has a transaction of another object on the same database. */
    boolean isInTwin() {
        return Work.current().has(part -> part instanceof Bound bound && bound.isTwinOf(this));
    }

    private @Nullable Session entered() {
        var entry = innermost();
        return entry == null || isSuspended(entry.session.libraries()) ? null : entry.session;
    }

    private boolean isSuspended(LibraryParts parts) {
        return parts.isOfSpring() && (parts.isSuspended() || libraries.spring().wantsNone());
    }

    <T extends @Nullable Object, X extends Throwable> T call(Session session, CallableOp<T, X> work)
            throws X {
        session.libraries().setOutsideSpring(!libraries.spring().wantsNone());
        threads.watch();
        DetachedTasks.watch();
        var restore = libraries.includeSpring();
        try {
            return key.<T, X>call(new Bound(session), work);
        } finally {
            restore.run();
        }
    }

    /** Makes a transaction that of this thread, until it ends. */
    void enter(Session session) {
        key.enter(new Entry(session, innermost()));
    }

    /** Forgets a transaction that was entered, and ends now. */
    void leave(Session session) {
        var entry = innermost();
        if (entry != null && entry.session.equals(session)) {
            entry = entry.suspended;
        }
        key.enter(entry);
    }

    /** Skips the transactions that another thread has ended. */
    private @Nullable Entry innermost() {
        var entry = (Entry) key.entered();
        while (entry != null && !entry.session.isOpen()) {
            entry = entry.suspended;
        }
        return entry;
    }

    /** Spring keeps its state in its own thread, so no other can join its transaction. */
    private @Nullable ConfinedPart forOtherThread(@Nullable Session session, Handover way) {
        if (session == null || !session.isOpen()) {
            return null;
        }
        boolean joins =
                way == Handover.AWAITED
                        && !session.libraries().isOfSpring()
                        && (isStrict || SoleTransaction.of(session) != null);
        return joins ? new Bound(session) : new ForeignTransaction(session, way, isStrict);
    }

    private final class Bound implements ConfinedPart {
        private final Session session;

        Bound(Session session) {
            this.session = session;
        }

        boolean isTwinOf(CurrentSession other) {
            return other != CurrentSession.this
                    && session.isOpen()
                    && events.connections().address().equals(other.events.connections().address());
        }

        @Override
        public @Nullable ConfinedPart handOver(Handover way) {
            return forOtherThread(session, way);
        }

        @Override
        public boolean isOpenTransaction() {
            return session.isOpen();
        }

        @Override
        public void beforeEvent() {
            events.check(session);
        }
    }

    /** Asked only on the thread that has entered it. */
    private final class Entry implements ConfinedPart {
        private final Session session;
        private final @Nullable Entry suspended;

        Entry(Session session, @Nullable Entry suspended) {
            this.session = session;
            this.suspended = suspended;
        }

        @Override
        public @Nullable ConfinedPart handOver(Handover way) {
            return forOtherThread(entered(), way);
        }

        @Override
        public void beforeEvent() {
            var open = entered();
            if (open != null) {
                events.check(open);
            }
        }

        @Override
        public boolean isOpenTransaction() {
            return entered() != null;
        }
    }
}
