package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The transactions that libraries have open within one {@link Session}. Not thread-safe. */
final class LibraryParts {

    private final List<Part> open = new ArrayList<>();

    private boolean wasJoined;
    private boolean isOfSpring;
    private boolean isSuspended;

    Part begin(JdbcTransactions owner) {
        var part = new Part(owner);
        open.add(part);
        return part;
    }

    int count() {
        return open.size();
    }

    /** Notes a write on the connection of this owner; null for a DAO. */
    void noteWrite(@Nullable JdbcTransactions writer) {
        for (var part : open) {
            part.hasWrites = true;
            part.hasForeignWrites |= !part.owner.equals(writer);
        }
    }

    void noteJoin() {
        wasJoined = true;
    }

    boolean wasJoined() {
        return wasJoined;
    }

    void noteSpring() {
        isOfSpring = true;
    }

    /** Whether Spring began the session. */
    boolean isOfSpring() {
        return isOfSpring;
    }

    void setSuspended(boolean isOn) {
        isSuspended = isOn;
    }

    /** Whether Spring has set the session aside for a transaction with REQUIRES_NEW. */
    boolean isSuspended() {
        return isSuspended;
    }

    /** One library's transaction, since its beginning or its last commit. */
    final class Part {
        private final JdbcTransactions owner;
        private boolean hasWrites;
        private boolean hasForeignWrites;

        private Part(JdbcTransactions owner) {
            this.owner = owner;
        }

        boolean hasWrites() {
            return hasWrites;
        }

        /** Whether other code has written, which the library cannot know. */
        boolean hasForeignWrites() {
            return hasForeignWrites;
        }

        void end() {
            open.remove(this);
        }
    }
}
