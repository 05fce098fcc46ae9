package io.doudou.data;

import io.doudou.data.sql.Action;

import java.sql.SQLException;

/**
 * The state of Spring's transactions that JDBC does not show. The defaults apply without Spring.
 */
interface SpringState {

    /** Whether the thread runs code that wants no transaction, as with NOT_SUPPORTED. */
    default boolean wantsNone() {
        return false;
    }

    /** Reports a transaction on this database that its statements cannot join. */
    default void requireShared() {}

    /** Whether a transaction runs on a decorator, which may not have taken a connection yet. */
    default boolean runsOnDecorator() {
        return false;
    }

    /** Whether JPA on this database is bound to a transaction, which may have ended. */
    default boolean bindsJpa() {
        return false;
    }

    /** Whether a connection of this database stays bound while its transaction is set aside. */
    default boolean bindsIdleConnection() {
        return false;
    }

    /** Whether the timeout of the current transaction has passed. */
    default boolean isOverdue() {
        return false;
    }

    /** Notes that the current transaction ends, although its listeners will still see it. */
    default void noteEnd() {}

    /** Runs work while the framework does not see its current transaction. */
    default void hidingTransaction(Action<SQLException> work) throws SQLException {
        work.run();
    }

    /** There REQUIRED and REQUIRES_NEW look the same, and listeners would run before the commit. */
    static SQLException begunInside() {
        return new SQLException(
                "Spring cannot begin a transaction inside one that it did not begin: begin the"
                    + " outer one with @Transactional or TransactionTemplate, which DAOs and the"
                    + " outbox join; for @Once and once(), replace Inbox.of with"
                    + " SpringInbox.of(database, transactionManager)");
    }
}
