package io.doudou.http.protocol;

import io.doudou.fault.Fault;
import io.doudou.http.wire.PieceInput;
import io.doudou.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;

/** A response body of a protocol's frames; the server sends each of them as a whole. */
public final class PieceStream extends PieceInput {

    private final Reply.Pieces pieces;

    public PieceStream(Reply.Pieces pieces) {
        this.pieces = pieces;
    }

    @Override
    public byte @Nullable [] next() throws IOException {
        try {
            return pieces.next();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw (IOException)
                    new InterruptedIOException("interrupted between two pieces").initCause(stopped);
        } catch (IOException | RuntimeException broken) {
            throw broken;
        } catch (Exception broken) {
            throw new IOException(broken.getMessage(), broken);
        }
    }

    /** The end of the response; with a fault, it replaces the remaining frames. */
    public Reply.End end(@Nullable Fault reason) {
        return pieces.end(reason);
    }

    @Override
    public void close() {
        try {
            pieces.close();
        } catch (Exception closed) {
            throw new IllegalStateException("closing a response failed", closed);
        }
    }
}
