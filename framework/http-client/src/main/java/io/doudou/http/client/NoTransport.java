package io.doudou.http.client;

import io.doudou.http.socket.NodeTransport;
import io.doudou.registry.Sighting;

/** Stands for the connections to a node that is called within the process. */
record NoTransport(String label) implements NodeTransport {
    @Override
    public void registered(Sighting.Status status) {}

    @Override
    public boolean isInDoubt() {
        return false;
    }

    @Override
    public boolean isFull() {
        return false;
    }

    @Override
    public void closeIdle() {}

    @Override
    public void close() {}
}
