package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

import java.util.Random;

/** The registry, broker and transport that the applications of one test share, without ports. */
record SharedMemory(Registry registry, Broker broker, Transport transport)
        implements AutoCloseable {

    /** Creates them in this process; {@code clock} times the broker's retries. */
    static SharedMemory create(Ticker clock) {
        return new SharedMemory(
                Registry.inMemory(),
                Broker.inMemory(clock, new Random()),
                Transport.inMemory(Ticker.system()));
    }

    @Override
    public void close() {
        broker.close();
        transport.close();
        registry.close();
    }
}
