package io.doudou.gossip;

import java.io.IOException;

/** An open connection. Used by the event loop only. */
sealed interface Connection permits AcceptedConnection, OpenedConnection {

    /** Reads and writes as much as is possible without waiting. */
    void ready(long nowNanos) throws IOException;

    /** When {@link #expire} is due; this may change as the connection proceeds. */
    long deadlineNanos();

    /** Called when the deadline has passed. */
    void expire();

    /** Called when the connection broke. */
    void onFailure(IOException why);

    /** The buffered bytes of its incomplete message. */
    int heldBytes();

    /** Closes it without sending anything. */
    void close();
}
