package io.doudou.http.loop;

import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The servers that the other engines of this process reach in memory. A connection to one of them
 * carries the same bytes as a socket, so nothing else passes from a caller to a service.
 * Thread-safe.
 */
public final class Pipes {

    private final Map<InetSocketAddress, Consumer<Channel>> servers = new ConcurrentHashMap<>();

    /**
     * Takes over the connections to an address.
     *
     * @param accept registers the server's end of each with an event loop
     */
    public void listen(InetSocketAddress address, Consumer<Channel> accept) {
        servers.put(address, accept);
    }

    /** Leaves further connections to the operating system; open ones stay. */
    public void stopListening(InetSocketAddress address) {
        servers.remove(address);
    }

    @Nullable Consumer<Channel> serverAt(InetSocketAddress address) {
        return servers.get(address);
    }
}
