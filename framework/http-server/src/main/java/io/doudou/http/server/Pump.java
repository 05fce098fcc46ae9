package io.doudou.http.server;

import io.doudou.http.loop.SwitchedConnection;
import io.doudou.http.memory.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.socket.DuplexChannel;

import java.util.concurrent.atomic.AtomicLong;

/**
 * One direction of a tunnel. It reads on only when the other side has taken the last bytes. Called
 * on the event loop of the connection that it reads, except for {@link #progress} and the choice of
 * how it ends, which belong to the loop of the other.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel; that is handled.
final class Pump implements SwitchedConnection.Receiver {

    private final Channel from;
    private final Channel to;
    private final MemoryBudget budget;
    private final AtomicLong sentBytes = new AtomicLong();
    private final AtomicLong receivedBytes = new AtomicLong();
    private boolean endsOnlyOutput;

    Pump(Channel from, Channel to, MemoryBudget budget) {
        this.from = from;
        this.to = to;
        this.budget = budget;
    }

    @Override
    public void received(ByteBuf bytes) {
        var count = bytes.readableBytes();
        receivedBytes.addAndGet(count);
        var written = to.writeAndFlush(bytes);
        if (written.isDone()) {
            sent(count);
            return;
        }
        budget.count(count);
        from.config().setAutoRead(false);
        written.addListener(done -> {
            budget.giveBack(count);
            sent(count);
        });
    }

    private void sent(int count) {
        if (sentBytes.addAndGet(count) == receivedBytes.get()) {
            from.config().setAutoRead(true);
        }
    }

    @Override
    public void closed() {
        to.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> end());
    }

    private void end() {
        if (endsOnlyOutput && to instanceof DuplexChannel socket) {
            socket.shutdownOutput();
        } else {
            to.close();
        }
    }

    /** Leaves the other side's connection half open at the end, for the caller to close. */
    void endOnlyOutput() {
        endsOnlyOutput = true;
    }

    boolean endsOnlyOutput() {
        return endsOnlyOutput;
    }

    /** Zero while nothing waits; otherwise a number that changes when bytes are taken. */
    long progress() {
        var sent = sentBytes.get();
        return sent == receivedBytes.get() ? 0 : sent + 1;
    }
}
