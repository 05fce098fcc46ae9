package io.doudou.data.outbox;

import io.doudou.data.outbox.StoredEvent.Position;

import java.util.List;

/**
 * Selects events that are due, and hides them from other processes. An event with a key is claimed
 * only together with all earlier events of its lane. Results are in the order of publication.
 */
sealed interface Claims permits LockingClaims, LeasingClaims {

    /**
     * Searches the table for events without a pending predecessor. This may read every row.
     *
     * @param due the rows that this process may take now
     */
    List<StoredEvent> firstOfLanes(int max, Selection due);

    /**
     * Claims the next events of each of these lanes, and reads no other rows.
     *
     * @param max the number for each lane
     */
    List<StoredEvent> batchesOf(List<Position> lanes, int max, Selection due);
}
