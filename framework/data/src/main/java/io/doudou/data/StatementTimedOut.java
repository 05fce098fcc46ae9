package io.doudou.data;

import io.doudou.fault.Fault;

import java.io.Serial;

/** The server has cancelled a statement, usually at its own timeout. A retry may succeed. */
final class StatementTimedOut extends StatementRefused {

    @Serial private static final long serialVersionUID = 1;

    StatementTimedOut(String message, Throwable cause) {
        super(message, cause);
    }

    @Override
    public Fault fault() {
        return new Fault(503, "database.timeout", "The database timed out.");
    }
}
