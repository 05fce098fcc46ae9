package io.doudou.http.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/** Compresses another stream while it is read (RFC 1952). Not thread-safe. */
public final class GzipInput extends InputStream {

    /** The fastest level, as in nginx: a response is compressed once and read once. */
    private static final int LEVEL = Deflater.BEST_SPEED;

    /** The native memory of zlib for one stream, plus this object's buffer. */
    public static final int HELD_BYTES = 272 << 10;

    private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 4, (byte) 255};
    private static final int PIECE_BYTES = 8 << 10;

    private final InputStream in;
    private final Runnable whenClosed;
    private final Deflater deflater = new Deflater(LEVEL, true);
    private final CRC32 sum = new CRC32();
    private final byte[] piece = new byte[PIECE_BYTES];
    private byte[] frame = HEADER;
    private int framed;
    private boolean closed;

    public GzipInput(InputStream in, Runnable whenClosed) {
        this.in = in;
        this.whenClosed = whenClosed;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        Objects.checkFromIndexSize(from, length, into.length);
        int count = 0;
        while (count == 0 && length > 0) {
            count =
                    framed < frame.length
                            ? frame(into, from, length)
                            : deflated(into, from, length);
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            deflater.end();
            whenClosed.run();
            in.close();
        }
    }

    private int frame(byte[] into, int from, int length) {
        var count = Math.min(length, frame.length - framed);
        System.arraycopy(frame, framed, into, from, count);
        framed += count;
        return count;
    }

    /** The next compressed bytes; 0 when there are none yet, -1 after the trailer. */
    private int deflated(byte[] into, int from, int length) throws IOException {
        if (frame != HEADER) {
            return -1;
        }
        var count = deflater.deflate(into, from, length);
        if (count == 0 && deflater.finished()) {
            frame = trailer();
            framed = 0;
        } else if (count == 0) {
            feed();
        }
        return count;
    }

    private void feed() throws IOException {
        var count = in.read(piece);
        if (count < 0) {
            deflater.finish();
        } else {
            sum.update(piece, 0, count);
            deflater.setInput(piece, 0, count);
        }
    }

    private byte[] trailer() {
        return ByteBuffer.allocate(8)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt((int) sum.getValue())
                .putInt((int) deflater.getBytesRead())
                .array();
    }
}
