package io.doudou.http.loop;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.FileRegion;
import io.netty.channel.socket.DuplexChannel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.Channels;
import java.util.concurrent.RejectedExecutionException;

/**
 * One end of a connection in memory, between two event loops. It behaves as a socket does: a writer
 * waits for a slow reader, and the bytes before a close still arrive. Netty's own local channel has
 * no such limit, and needs event loops of another kind.
 */
final class PipeChannel extends AbstractChannel implements DuplexChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final ChannelConfig config = new Config();
    private final Pipes pipes;
    private final InetSocketAddress server;
    private final PipeBuffer in;
    private final PipeBuffer out;
    private volatile @Nullable PipeChannel peer;
    private volatile boolean isClosed;
    private volatile boolean isReadWanted;

    /** The end of a client, which is not connected yet. */
    PipeChannel(Pipes pipes, InetSocketAddress server) {
        this(pipes, server, new PipeBuffer(), new PipeBuffer());
    }

    private PipeChannel(Pipes pipes, InetSocketAddress server, PipeBuffer in, PipeBuffer out) {
        super(null);
        this.pipes = pipes;
        this.server = server;
        this.in = in;
        this.out = out;
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer messages) throws IOException {
        while (messages.current() != null && !out.isAbandoned() && writeFirst(messages)) {
            // Continue with the next message.
        }
        if (out.isAbandoned()) {
            later(this::closeAfterRest);
        } else {
            tellReader();
        }
    }

    /** Returns false if the buffer is full. */
    private boolean writeFirst(ChannelOutboundBuffer messages) throws IOException {
        if (messages.current() instanceof ByteBuf bytes) {
            int size = bytes.readableBytes();
            int count = out.write(bytes);
            messages.removeBytes(count);
            return count == size;
        }
        if (!out.isWritable()) {
            return false;
        }
        var probe = (FileRegion) messages.current();
        probe.transferTo(Channels.newChannel(new NoBytes()), probe.transferred());
        if (probe.transferred() == probe.count()) {
            messages.remove();
        }
        return true;
    }

    /** The server writes a region only to learn when it may write. */
    private static final class NoBytes extends OutputStream {

        @Override
        public void write(int unexpected) throws IOException {
            throw new IOException("a connection in memory sends no files");
        }
    }

    @Override
    protected Object filterOutboundMessage(Object message) {
        if (message instanceof ByteBuf || message instanceof FileRegion) {
            return message;
        }
        throw new UnsupportedOperationException("cannot send " + message.getClass().getName());
    }

    private void tellReader() {
        var other = peer;
        if (other != null && out.takeWaitingReader()) {
            other.later(other::readIfWanted);
        }
    }

    private void tellWriter() {
        var other = peer;
        if (other != null && in.takeWaitingWriter()) {
            other.later(((Operations) other.unsafe())::resumeWriting);
        }
    }

    private void later(Runnable task) {
        try {
            eventLoop().execute(task);
        } catch (RejectedExecutionException loopEnded) {
            doClose();
        }
    }

    @Override
    protected void doBeginRead() {
        isReadWanted = true;
        if (in.isReadable()) {
            later(this::readIfWanted);
        }
    }

    private void readIfWanted() {
        if (!isReadWanted || isClosed) {
            return;
        }
        if (in.isExhausted()) {
            unsafe().close(voidPromise());
        } else if (in.isReadable()) {
            isReadWanted = false;
            deliver();
        }
    }

    private void deliver() {
        var bytes = in.read();
        if (bytes != null) {
            tellWriter();
            pipeline().fireChannelRead(bytes).fireChannelReadComplete();
        }
    }

    /** A response may be unread when the writing of its request fails. */
    private void closeAfterRest() {
        if (!isClosed) {
            deliver();
            unsafe().close(voidPromise());
        }
    }

    @Override
    protected void doShutdownOutput() {
        out.end();
        tellReader();
    }

    @Override
    protected void doClose() {
        if (!isClosed) {
            isClosed = true;
            out.end();
            in.abandon();
            tellReader();
            tellWriter();
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException("a connection in memory has no port");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new Operations();
    }

    private final class Operations extends AbstractUnsafe {

        @Override
        public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            if (!promise.setUncancellable() || !ensureOpen(promise)) {
                return;
            }
            var accept = pipes.serverAt(server);
            if (accept == null) {
                promise.tryFailure(new ConnectException("Connection refused: " + server));
                close(voidPromise());
                return;
            }
            var other = new PipeChannel(pipes, server, out, in);
            other.peer = PipeChannel.this;
            peer = other;
            accept.accept(other);
            promise.trySuccess();
            pipeline().fireChannelActive();
        }

        void resumeWriting() {
            flush0();
        }
    }

    /** Accepts the options of a socket, which have no meaning here. */
    private final class Config extends DefaultChannelConfig {

        Config() {
            super(PipeChannel.this);
        }

        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            var _ = super.setOption(option, value);
            return true;
        }

        @Override
        @SuppressWarnings("unchecked") // The option has this type.
        public <T> T getOption(ChannelOption<T> option) {
            return option == ChannelOption.SO_SNDBUF
                    ? (T) Integer.valueOf(PipeBuffer.BYTES_MAX)
                    : super.getOption(option);
        }

        @Override
        protected void autoReadCleared() {
            isReadWanted = false;
        }
    }

    @Override
    public ChannelFuture shutdownOutput() {
        return shutdownOutput(newPromise());
    }

    @Override
    public ChannelFuture shutdownOutput(ChannelPromise promise) {
        if (eventLoop().inEventLoop()) {
            ((Operations) unsafe()).shutdownOutput(promise);
        } else {
            later(() -> ((Operations) unsafe()).shutdownOutput(promise));
        }
        return promise;
    }

    @Override
    public ChannelFuture shutdownInput() {
        return shutdownInput(newPromise());
    }

    @Override
    public ChannelFuture shutdownInput(ChannelPromise promise) {
        return promise.setFailure(new UnsupportedOperationException("close the connection"));
    }

    @Override
    public ChannelFuture shutdown() {
        return close();
    }

    @Override
    public ChannelFuture shutdown(ChannelPromise promise) {
        return close(promise);
    }

    @Override
    public boolean isOutputShutdown() {
        return out.isEnded();
    }

    @Override
    public boolean isInputShutdown() {
        return isClosed;
    }

    @Override
    public boolean isShutdown() {
        return isClosed;
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public boolean isActive() {
        return !isClosed && peer != null;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    /** Both ends are on the server's address, as with a connection to the loopback address. */
    @Override
    protected SocketAddress localAddress0() {
        return server;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return server;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
