package io.doudou.http.inbound;

import io.netty.channel.Channel;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;

import java.nio.channels.WritableByteChannel;

/**
 * Detects when a socket is writable again: an empty write that waits in the connection's queue
 * behind earlier bytes. Confined to its event loop.
 *
 * <p>Netty lets a file region write itself to the socket, and retries one that writes nothing when
 * the system reports the socket as writable.
 */
public final class WritableProbe extends AbstractReferenceCounted implements FileRegion {

    private boolean wasCalled;
    private boolean isWritable;

    /**
     * Calls {@code ready} on the loop when all earlier bytes are sent and the socket is writable;
     * never if the connection closes first.
     *
     * @param isEager whether it is enough that all earlier bytes are sent
     */
    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel.
    public static void await(Channel channel, boolean isEager, Runnable ready) {
        var probe = new WritableProbe();
        probe.wasCalled = isEager;
        // Writes from the first handler, bypassing TLS, which accepts only byte buffers.
        channel.pipeline()
                .firstContext()
                .writeAndFlush(probe)
                .addListener(sent -> {
                    if (sent.isSuccess()) {
                        ready.run();
                    }
                });
    }

    @Override
    public long transferTo(WritableByteChannel socket, long position) {
        isWritable = wasCalled;
        wasCalled = true;
        return transferred();
    }

    /** Netty considers a region sent when it has transferred this many bytes. */
    @Override
    public long count() {
        return 1;
    }

    @Override
    public long transferred() {
        return isWritable ? 1 : 0;
    }

    @Override
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // Netty calls it by this name.
    public long transfered() {
        return transferred();
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public FileRegion retain() {
        super.retain();
        return this;
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }

    @Override
    protected void deallocate() {}
}
