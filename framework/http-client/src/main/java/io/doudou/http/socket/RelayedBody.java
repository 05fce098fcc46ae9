package io.doudou.http.socket;

import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.wire.GrowingReads;
import io.doudou.http.wire.HeadWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A request body that a gateway sends while it arrives. Its beginning is kept, so that a small body
 * can be sent again to another node. Thread-safe: the sender of a failed attempt may still be
 * reading when the next one begins.
 */
public final class RelayedBody {

    /** The most bytes that are kept for a retry. */
    static final int KEPT_BYTES_MAX = 64 << 10;

    /** What a kept piece costs in addition to its bytes. */
    private static final int PIECE_BYTES = 32;

    private final GrowingReads source;
    private final long size;
    private final MemoryBudget budget;
    private final ReentrantLock reading = new ReentrantLock();

    // Guarded by this.
    private final List<byte[]> kept = new ArrayList<>(0);
    private long keptBytes;
    private long readBytes;
    private long readPieces;
    private boolean isForgotten;
    private boolean isSettled;

    /**
     * @param source is not closed here
     * @param size empty if it is unknown
     */
    public RelayedBody(InputStream source, OptionalLong size, MemoryBudget budget) {
        this.source = new GrowingReads(source);
        this.size = size.orElse(HeadWriter.CHUNKED);
        this.budget = budget;
    }

    /** The length, or {@link HeadWriter#CHUNKED}. */
    long size() {
        return size;
    }

    synchronized boolean isRepeatable() {
        return !isForgotten && !isSettled;
    }

    /**
     * A piece by its number; null after the last. Blocks.
     *
     * @throws IOException when the body breaks off or has the wrong size, or the piece was not kept
     */
    byte @Nullable [] piece(long number) throws IOException, InterruptedException {
        reading.lockInterruptibly();
        try {
            var known = kept(number);
            return known != null ? known : counted(source.next());
        } finally {
            reading.unlock();
        }
    }

    private synchronized byte @Nullable [] kept(long number) throws IOException {
        if (number == readPieces) {
            return null;
        }
        if (isForgotten) {
            throw new IOException("the body is too large to be sent again");
        }
        return kept.get((int) number);
    }

    /** A node would take the rest of a body that is too long for the next request. */
    private synchronized byte @Nullable [] counted(byte @Nullable [] piece) throws IOException {
        readBytes += piece == null ? 0 : piece.length;
        if (size >= 0 && (piece == null ? readBytes < size : readBytes > size)) {
            forget();
            throw new IOException("the body does not have its declared size of " + size + " bytes");
        }
        if (piece != null) {
            readPieces++;
            keep(piece);
        }
        return piece;
    }

    private void keep(byte[] piece) {
        var cost = piece.length + PIECE_BYTES;
        if (isForgotten || isSettled || readBytes > KEPT_BYTES_MAX || !budget.tryTakeSpare(cost)) {
            forget();
        } else {
            kept.add(piece);
            keptBytes += cost;
        }
    }

    /** No attempt follows the present one, which may still need the pieces that were kept. */
    synchronized void settle() {
        isSettled = true;
    }

    /** Releases the pieces that were kept. Idempotent. */
    synchronized void forget() {
        isForgotten = true;
        kept.clear();
        budget.giveBack(keptBytes);
        keptBytes = 0;
    }
}
