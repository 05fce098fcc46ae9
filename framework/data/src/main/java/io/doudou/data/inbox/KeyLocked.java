package io.doudou.data.inbox;

import java.io.Serial;

/** Rolls back a transaction whose key another one holds, without using up its attempts. */
final class KeyLocked extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    /** Without a cause, which would pass for a conflict. */
    KeyLocked() {
        super("another transaction holds the key", null, false, false);
    }
}
