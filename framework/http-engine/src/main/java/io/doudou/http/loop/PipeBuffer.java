package io.doudou.http.loop;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import org.jspecify.annotations.Nullable;

/**
 * The bytes on their way in one direction of a {@link PipeChannel}. They are copied, so writer and
 * reader share no memory. Thread-safe.
 */
final class PipeBuffer {

    /** A writer waits while this many bytes are unread. */
    static final int BYTES_MAX = 64 << 10;

    // Guarded by this.
    private @Nullable ByteBuf unread;
    private boolean isWriterWaiting;
    private boolean isReaderWaiting;
    private boolean isEnded;
    private boolean isAbandoned;

    /** Takes as many bytes as fit, and returns their number; leaves the source unchanged. */
    synchronized int write(ByteBuf source) {
        int count = Math.min(source.readableBytes(), BYTES_MAX - size());
        if (count > 0) {
            if (unread == null) {
                unread = Unpooled.buffer(count);
            }
            unread.writeBytes(source, source.readerIndex(), count);
        }
        isWriterWaiting = count < source.readableBytes();
        return count;
    }

    /** Whether half of it is free. Otherwise the writer is told when that changes. */
    synchronized boolean isWritable() {
        isWriterWaiting = size() > BYTES_MAX / 2;
        return !isWriterWaiting;
    }

    private int size() {
        return unread == null ? 0 : unread.readableBytes();
    }

    /** All unread bytes; null if there are none. */
    synchronized @Nullable ByteBuf read() {
        var bytes = unread;
        unread = null;
        return bytes;
    }

    /** Whether there are bytes or their end. Otherwise the reader is told when that changes. */
    synchronized boolean isReadable() {
        isReaderWaiting = unread == null && !isEnded;
        return !isReaderWaiting;
    }

    /** Whether the caller has to tell the reader of something to read. */
    synchronized boolean takeWaitingReader() {
        boolean isDue = isReaderWaiting && (unread != null || isEnded);
        isReaderWaiting &= !isDue;
        return isDue;
    }

    /** Whether the caller has to tell the writer that it may go on. */
    synchronized boolean takeWaitingWriter() {
        boolean isDue = isWriterWaiting && unread == null;
        isWriterWaiting &= !isDue;
        return isDue;
    }

    /** The writer adds no more bytes. */
    synchronized void end() {
        isEnded = true;
    }

    synchronized boolean isEnded() {
        return isEnded;
    }

    /** Whether the last byte was read. */
    synchronized boolean isExhausted() {
        return isEnded && unread == null;
    }

    /** The reader takes no more bytes. */
    synchronized void abandon() {
        isAbandoned = true;
        unread = null;
    }

    synchronized boolean isAbandoned() {
        return isAbandoned;
    }
}
