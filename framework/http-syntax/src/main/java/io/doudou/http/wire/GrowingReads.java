package io.doudou.http.wire;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Reads a stream in pieces whose buffers grow with its speed, so that a thread that waits for a
 * silent stream holds next to no memory. Not thread-safe.
 */
public final class GrowingReads {

    private static final int BYTES_MIN = 256;
    private static final int BYTES_MAX = 32 << 10;

    private final InputStream source;
    private int bytes = BYTES_MIN;

    public GrowingReads(InputStream source) {
        this.source = source;
    }

    /** The result of one read; null at the end. Blocks. */
    public byte @Nullable [] next() throws IOException {
        var buffer = new byte[bytes];
        var count = source.read(buffer, 0, buffer.length);
        if (count < 0) {
            return null;
        }
        bytes = Math.clamp(4L * count, BYTES_MIN, BYTES_MAX);
        return count == buffer.length ? buffer : Arrays.copyOf(buffer, count);
    }
}
