package io.doudou.data;

import io.doudou.data.Transaction.Isolation;
import io.doudou.fault.Fault;
import io.doudou.option.Durations;
import io.doudou.work.ConfinedPart;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Marks work whose writes must all belong to one transaction, as those of a call or an event that
 * takes effect once. The transactions that it opens are nested, so it checks their terms. Confined
 * to one thread.
 */
final class SoleTransaction implements ConfinedPart {

    static final String IMPLICIT_COMMIT =
            "this statement would commit the key of a call or event that takes effect once, before"
                    + " its work is done: change the schema elsewhere, and use delete instead of"
                    + " truncate";

    static final String OTHER_DATABASE =
            "a call or event that takes effect once writes through another Database object than"
                    + " that of its Inbox, so a repeat may double this write: use the same object,"
                    + " or make the write idempotent";

    private static final Work.Key<SoleTransaction> CURRENT = new Work.Key<>();

    private final Transactions owner;
    private final Session session;
    private final String name;
    private final Transaction terms;
    private final boolean isStrict;
    private final int statementsBefore;
    private boolean hasOwnTransaction;

    /**
     * @param name of the handler, by which an inbox takes its terms
     * @param terms those of the current transaction
     * @param isStrict whether terms that it does not keep are refused, or cause a warning
     */
    SoleTransaction(Transactions owner, String name, Transaction terms, boolean isStrict) {
        this.owner = owner;
        this.session = Objects.requireNonNull(owner.current());
        this.name = name;
        this.terms = terms;
        this.isStrict = isStrict;
        this.statementsBefore = session.statements();
    }

    <T> T call(Callable<T> work) throws Exception {
        try {
            return CURRENT.call(this, work::call);
        } catch (Fault refusal) {
            if (hasOwnTransaction) {
                owner.libraries()
                        .hint(
                                name
                                        + " has thrown a Fault after its database.transaction had"
                                        + " returned, so that is rolled back too: to keep a row,"
                                        + " write it in Inbox.keep");
            }
            throw refusal;
        }
    }

    /** Whether this thread runs such work in this database. */
    static boolean isIn(Transactions database) {
        return current().filter(it -> it.owner.equals(database)).isPresent();
    }

    /** Whether this thread runs such work in another database. */
    static boolean isOutside(Transactions database) {
        return current().filter(it -> !it.owner.equals(database)).isPresent();
    }

    /** The work that this transaction is for; null if it is an ordinary one. */
    static @Nullable SoleTransaction of(Session session) {
        return current().filter(it -> it.session.equals(session)).orElse(null);
    }

    static <T> T without(Callable<T> work) throws Exception {
        return CURRENT.call(null, work::call);
    }

    private static Optional<SoleTransaction> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** A thread that does not join the transaction only asks which database it is in. */
    @Override
    public @Nullable ConfinedPart handOver(Handover way) {
        return session.isOpen() ? this : null;
    }

    /** Notes that a transaction has returned which would be committed without the annotation. */
    void noteOwnTransaction() {
        hasOwnTransaction = true;
    }

    /**
     * Checks a transaction that the work begins.
     *
     * @throws StatementRefused if it would be weaker than by itself
     */
    void check(Transaction wanted) {
        var reason =
                unkept(wanted)
                        .map(it ->
                                "%s takes effect once, so its transaction is part of the inbox's, which %s: state its terms with Inbox.of(database).with(\"%s\", terms)"
                                        .formatted(name, it, name))
                        .or(this::oldSnapshot);
        if (reason.isPresent() && isStrict) {
            session.abort(reason.get(), null);
            session.requireNotAborted();
        }
        reason.ifPresent(it ->
                owner.connections()
                        .callSiteWarnings()
                        .warn(it + " (an error from doudou.defaults 0.5.0 on)"));
    }

    private Optional<String> unkept(Transaction wanted) {
        if (wanted.isolation().isPresent() && !keeps(wanted.isolation().get())) {
            return Optional.of("is not " + wanted.isolation().get());
        }
        if (wanted.attemptsMax() > terms.attemptsMax()) {
            return Optional.of("has fewer than " + wanted.attemptsMax() + " attempts");
        }
        return wanted.limit()
                .filter(limit -> terms.limit().filter(it -> it.compareTo(limit) <= 0).isEmpty())
                .map(limit -> "may take longer than " + Durations.format(limit));
    }

    /**
     * A stricter level is no substitute for read committed, where a query after a lock sees the
     * latest rows.
     */
    private boolean keeps(Isolation level) {
        var connections = owner.connections();
        if (connections.dialect().engine().hasOneWriter()) {
            return true;
        }
        // The one connection of a test ignores all levels.
        int actual =
                connections.isHeld()
                        ? terms.isolation().orElse(Isolation.READ_COMMITTED).level()
                        : session.isolationLevel();
        return level == Isolation.REPEATABLE_READ
                ? actual >= level.level()
                : actual == level.level();
    }

    private Optional<String> oldSnapshot() {
        boolean isOld =
                owner.connections().dialect().isMySql()
                        && !session.isNested()
                        && session.statements() > statementsBefore
                        && session.isolationLevel() == Connection.TRANSACTION_REPEATABLE_READ;
        return isOld
                ? Optional.of(
                        "%s takes effect once, so its transaction has the snapshot of an earlier statement, and would not see the rows behind a lock: move that statement into it, or state READ_COMMITTED with Inbox.of(database).with(\"%<s\", terms)"
                                .formatted(name))
                : Optional.empty();
    }
}
