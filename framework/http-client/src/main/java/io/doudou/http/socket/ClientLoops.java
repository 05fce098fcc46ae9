package io.doudou.http.socket;

import io.doudou.http.loop.Engine;
import io.doudou.time.Ticker;
import io.netty.channel.EventLoop;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.StreamSupport;

/** The event loops on which a client opens its connections. Thread-safe. */
final class ClientLoops {

    private final List<ClientLoop> all;
    private final AtomicInteger next = new AtomicInteger();

    ClientLoops(Engine engine, Ticker ticker) {
        this.all =
                StreamSupport.stream(engine.loops().spliterator(), false)
                        .map(loop -> new ClientLoop((EventLoop) loop, engine::connection, ticker))
                        .toList();
    }

    /** The next loop, round-robin. */
    ClientLoop any() {
        return all.get(Math.floorMod(next.getAndIncrement(), all.size()));
    }
}
