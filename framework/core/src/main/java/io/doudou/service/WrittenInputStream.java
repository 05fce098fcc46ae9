package io.doudou.service;

import io.doudou.call.CallScope;
import io.doudou.stream.Source;
import io.doudou.stream.progress.WriterSources;
import io.doudou.work.Cancellation;
import io.doudou.work.Work;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalLong;

/** The bytes that a writer produces on its own thread, from the first read on. Not thread-safe. */
final class WrittenInputStream extends InputStream {

    private static final int CHUNK_BYTES = 16 * 1024;
    private static final int CHUNKS_AHEAD = 4;

    private final Source<byte[]> chunks;
    private ByteBuffer chunk = ByteBuffer.allocate(0);

    /** The server may close a download before it tells the request that its caller has left. */
    private volatile boolean isClosed;

    WrittenInputStream(Download.Writer writer) {
        var scope = withoutDeadline(CallScope.current());
        this.chunks =
                Source.<byte[]>from(sink ->
                                scope.call(() -> WriterSources.around(() -> write(writer, sink))))
                        .ahead(CHUNKS_AHEAD);
    }

    private static CallScope withoutDeadline(CallScope scope) {
        return new CallScope(
                scope.requestId(),
                OptionalLong.empty(),
                scope.traceParent(),
                scope.traceState(),
                scope.metadata());
    }

    private boolean write(Download.Writer writer, Source.Sink<byte[]> sink) throws Exception {
        var out = new BufferedOutputStream(new Chunks(sink), CHUNK_BYTES);
        var request = Cancellation.of(Work.current());
        int writesBefore = request == null ? 0 : request.writes();
        try {
            writer.writeTo(out);
        } catch (Exception failure) {
            if (request != null
                    && (isClosed || request.hasCallerLeft())
                    && request.writes() != writesBefore) {
                System.getLogger(Download.class.getName())
                        .log(
                                Level.WARNING,
                                "the writer of a download was cancelled after it had changed data,"
                                        + " so its work may be half done: make the changes in the"
                                        + " method itself");
            }
            throw failure;
        }
        out.flush();
        return true;
    }

    @Override
    public int read() throws IOException {
        return fill() ? chunk.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(bytes, offset, count);
        return count;
    }

    private boolean fill() {
        if (!chunk.hasRemaining()) {
            var next = chunks.next();
            chunk = next == null ? chunk : ByteBuffer.wrap(next);
        }
        return chunk.hasRemaining();
    }

    @Override
    public int available() {
        return chunk.remaining();
    }

    @Override
    public void close() {
        isClosed = true;
        chunks.close();
    }

    /** Passes on copies, because the writer may use its array again. */
    private static final class Chunks extends OutputStream {

        private final Source.Sink<byte[]> sink;

        Chunks(Source.Sink<byte[]> sink) {
            this.sink = sink;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                for (int at = offset, end = offset + length; at < end; ) {
                    int count = Math.min(CHUNK_BYTES, end - at);
                    sink.put(Arrays.copyOfRange(bytes, at, at + count));
                    at += count;
                }
            } catch (InterruptedException left) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the receiver of the download has left");
            }
        }
    }
}
