package io.doudou.data;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.ref.Cleaner;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Reports a library's transaction that no code can end any more, and frees its connection and
 * locks. The DAO calls that joined it have returned, so nothing else would show their loss.
 */
final class AbandonedTransaction {

    private static final Logger LOG = System.getLogger(Database.class.getName());
    private static final Cleaner CLEANER = Cleaner.create();

    private final Database database;
    private final Connection borrowed;
    private final Cleaner.Cleanable watch;

    private volatile boolean hasEnded;

    /** Watches until {@link #ended}, or until the garbage collector finds the owner. */
    AbandonedTransaction(Object owner, Database database, Connection borrowed) {
        this.database = database;
        this.borrowed = borrowed;
        this.watch = CLEANER.register(owner, this::rollBack);
    }

    void ended() {
        hasEnded = true;
        watch.clean();
    }

    private void rollBack() {
        if (hasEnded) {
            return;
        }
        try {
            database.commitTurns().run(borrowed::rollback);
        } catch (SQLException failure) {
            LOG.log(Level.DEBUG, "a rollback failed, so its connection is closed", failure);
        }
        database.discard(borrowed);
        LOG.log(
                Level.ERROR,
                database
                        + ": a library's transaction was never ended, so it is rolled back with the"
                        + " later statements and events of its thread: close every session and"
                        + " connection");
    }
}
