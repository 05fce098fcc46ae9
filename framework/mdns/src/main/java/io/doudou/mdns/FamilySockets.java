package io.doudou.mdns;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ProtocolFamily;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Optional;

/**
 * The two sockets of one IP version: one on port 5353, which all programs of a machine share, and
 * one on a private port for sending queries, so that no other program gets their responses.
 */
final class FamilySockets implements AutoCloseable {

    private static final Logger LOG = System.getLogger(FamilySockets.class.getName());

    private static final int PORT = 5353;

    /** The hop limit: others ignore packets that are not from the same network (RFC 6762, 11). */
    private static final int HOPS = 255;

    /** The receive buffer: responses of many nodes arrive at once. */
    private static final int RECEIVE_BYTES = 1 << 20;

    private final InetSocketAddress group;
    private final InetAddress loopback;
    private final DatagramChannel shared;
    private final DatagramChannel own;

    private FamilySockets(
            String group, String loopback, DatagramChannel shared, DatagramChannel own) {
        this.group = new InetSocketAddress(InetAddress.ofLiteral(group), PORT);
        this.loopback = InetAddress.ofLiteral(loopback);
        this.shared = shared;
        this.own = own;
    }

    static FamilySockets ipv4(Selector selector) throws IOException {
        return open("224.0.0.251", "127.0.0.1", StandardProtocolFamily.INET, selector);
    }

    /** Opens the sockets; empty without IPv6. */
    static Optional<FamilySockets> ipv6(Selector selector) {
        try {
            return Optional.of(open("ff02::fb", "::1", StandardProtocolFamily.INET6, selector));
        } catch (IOException | UnsupportedOperationException absent) {
            LOG.log(Level.DEBUG, "multicast DNS without IPv6: {0}", absent.getMessage());
            return Optional.empty();
        }
    }

    private static FamilySockets open(
            String group, String loopback, ProtocolFamily family, Selector selector)
            throws IOException {
        var shared = channel(family, PORT, selector);
        try {
            return new FamilySockets(group, loopback, shared, channel(family, 0, selector));
        } catch (IOException | RuntimeException e) {
            shared.close();
            throw e;
        }
    }

    private static DatagramChannel channel(ProtocolFamily family, int port, Selector selector)
            throws IOException {
        var channel = DatagramChannel.open(family);
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, port != 0);
            channel.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BYTES);
            channel.setOption(StandardSocketOptions.IP_MULTICAST_TTL, HOPS);
            channel.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, true);
            channel.bind(new InetSocketAddress(port));
            channel.configureBlocking(false);
            channel.register(selector, SelectionKey.OP_READ);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Joins the multicast group on these interfaces, too. */
    void join(List<NetworkInterface> interfaces) {
        for (var network : interfaces) {
            try {
                shared.join(group.getAddress(), network);
            } catch (IOException | IllegalArgumentException without) {
                LOG.log(
                        Level.DEBUG,
                        "no multicast DNS over {0} with {1}: {2}",
                        network.getName(),
                        group.getAddress(),
                        without.getMessage());
            }
        }
    }

    /** Multicasts a packet; returns whether it was sent. */
    boolean toGroup(byte[] packet, NetworkInterface network, boolean isQuery) {
        var from = isQuery ? own : shared;
        try {
            from.setOption(StandardSocketOptions.IP_MULTICAST_IF, network);
            return from.send(ByteBuffer.wrap(packet), group) > 0;
        } catch (IOException | IllegalArgumentException unreachable) {
            LOG.log(
                    Level.DEBUG,
                    "multicast DNS cannot send over {0} to {1}: {2}",
                    network.getName(),
                    group.getAddress(),
                    unreachable.getMessage());
            return false;
        }
    }

    /** Sends a response to an address of this family. */
    void reply(byte[] packet, InetSocketAddress to) {
        if (!isOfThisFamily(to.getAddress())) {
            return;
        }
        try {
            shared.send(ByteBuffer.wrap(packet), to);
        } catch (IOException unreachable) {
            LOG.log(Level.DEBUG, "multicast DNS cannot respond to {0}: {1}", to, unreachable);
        }
    }

    /** Reads up to this many packets of each socket; returns whether that was all. */
    boolean receive(ByteBuffer buffer, int packetsMax, Sockets.Inbox inbox) throws IOException {
        var isAllOwn = receive(own, buffer, packetsMax, inbox);
        return receive(shared, buffer, packetsMax, inbox) && isAllOwn;
    }

    private boolean receive(
            DatagramChannel channel, ByteBuffer buffer, int packetsMax, Sockets.Inbox inbox)
            throws IOException {
        for (int i = 0; i < packetsMax; i++) {
            buffer.clear();
            if (!(channel.receive(buffer) instanceof InetSocketAddress from)) {
                return true;
            }
            buffer.flip();
            var packet = new byte[buffer.remaining()];
            buffer.get(packet);
            if (isOfThisFamily(from.getAddress()) && from.getPort() != 0) {
                inbox.receive(packet, withSenderAddress(from));
            }
        }
        return false;
    }

    /** A socket for IPv6 may receive IPv4 as well, which has a socket of its own. */
    private boolean isOfThisFamily(InetAddress address) {
        return address instanceof Inet4Address == loopback instanceof Inet4Address;
    }

    /** Packets over loopback on a machine without a network have no sender address. */
    private InetSocketAddress withSenderAddress(InetSocketAddress from) {
        return from.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(loopback, from.getPort())
                : from;
    }

    @Override
    public void close() {
        for (var channel : List.of(shared, own)) {
            try {
                channel.close();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "could not close a socket", e);
            }
        }
    }
}
