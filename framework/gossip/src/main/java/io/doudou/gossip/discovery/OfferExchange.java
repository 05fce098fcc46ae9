package io.doudou.gossip.discovery;

import io.doudou.gossip.ClusterApplication;
import io.doudou.gossip.wire.Bytes;
import io.doudou.task.Worker;
import io.doudou.task.Workers;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * Passes messages from the event loop of the cluster, which must not wait, to the registry, which
 * reads them on its own thread. Messages that arrive faster than they are read are dropped;
 * catalogs come again with the next exchange.
 */
final class OfferExchange implements ClusterApplication, AutoCloseable {

    /** The most waiting messages. */
    static final int WAITING_MAX = 64;

    private final BlockingQueue<Bytes> waiting = new ArrayBlockingQueue<>(WAITING_MAX);
    private final Worker reader;
    private volatile Bytes local = Bytes.NIL;

    /**
     * @param receiver gets each message of another member, on the reading thread
     */
    OfferExchange(Consumer<byte[]> receiver, Workers workers) {
        this.reader =
                workers.create("gossip-offers", () -> receiver.accept(waiting.take().toArray()));
    }

    /**
     * Starts the reading thread. The states that came with the join go to {@code first} before, on
     * this thread.
     */
    void start(Consumer<byte[]> first) {
        try {
            List.copyOf(waiting).forEach(message -> first.accept(message.toArray()));
        } finally {
            reader.start();
        }
    }

    /** Sets the state that is sent to others. */
    void setLocalState(byte[] state) {
        local = state.length == 0 ? Bytes.NIL : Bytes.of(state);
    }

    @Override
    public Bytes localState(boolean joins) {
        return local;
    }

    @Override
    public void merged(Bytes state, boolean joins) {
        waiting.offer(state);
    }

    /** Handled like user state, because a requested catalog has the same format. */
    @Override
    public void received(Bytes payload) {
        waiting.offer(payload);
    }

    @Override
    public void close() {
        reader.close();
    }
}
