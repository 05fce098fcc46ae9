package io.doudou.work;

import org.jspecify.annotations.Nullable;

/** A part of {@link Work} that two threads cannot share as it is, such as a transaction. */
public interface ConfinedPart {

    /** The part that the other thread gets under the same key; null for none. */
    @Nullable ConfinedPart handOver(Handover way);

    /** Whether this is a transaction that the statements of the current thread join. */
    default boolean isOpenTransaction() {
        return false;
    }

    /** Tells an open transaction of an event that its rollback would not take back; may throw. */
    default void beforeEvent() {}
}
