package io.doudou.data;

/**
 * Refuses an event that goes to its broker during a transaction. Its receiver could run before the
 * commit, and would run after a rollback.
 */
record EarlyEvents(Connections connections, boolean isStrict) {

    private static final String PROBLEM =
            "this event would be sent before its transaction commits, and also if that is rolled"
                + " back: publish through Outbox.of(database, broker), or in database.unchecked(()"
                + " -> ...) if that is meant";

    void check(Session session) {
        // The inbox has a warning of its own, and gives the event the same id in each attempt.
        if (connections.tenants().isUnchecked()
                || session.isReadOnly()
                || SoleTransaction.of(session) != null) {
            return;
        }
        if (session.libraries().isOfSpring()) {
            // It may be one that Spring has put around a whole test.
            connections.callSiteWarnings().warn(PROBLEM);
        } else if (isStrict) {
            throw new IllegalStateException(PROBLEM);
        } else {
            connections
                    .callSiteWarnings()
                    .warn(PROBLEM + " (an error from doudou.defaults 0.6.0 on)");
        }
    }
}
