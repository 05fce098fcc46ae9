package io.doudou.redis.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** A growing buffer for commands that are sent together. Not thread-safe. */
final class Bytes {

    private static final int INITIAL_CAPACITY = 1024;

    /** A buffer that has grown beyond this is not kept. */
    private static final int KEPT_MAX = 64 * 1024;

    private byte[] bytes = new byte[INITIAL_CAPACITY];
    private int length;

    int length() {
        return length;
    }

    void write(int value) {
        ensureCapacity(1);
        bytes[length++] = (byte) value;
    }

    void write(byte[] more) {
        ensureCapacity(more.length);
        System.arraycopy(more, 0, bytes, length, more.length);
        length += more.length;
    }

    /** Writes the buffer to the stream, and clears it. */
    void sendTo(OutputStream out) throws IOException {
        try {
            out.write(bytes, 0, length);
            out.flush();
        } finally {
            length = 0;
            if (bytes.length > KEPT_MAX) {
                bytes = new byte[INITIAL_CAPACITY];
            }
        }
    }

    private void ensureCapacity(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
        }
    }
}
