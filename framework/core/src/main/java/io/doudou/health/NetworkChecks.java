package io.doudou.health;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;

/** Checks of other systems on the network. Messages name the system. */
final class NetworkChecks {

    private NetworkChecks() {}

    /** Uses a channel because, unlike a socket, it can be interrupted while connecting. */
    static void connect(String host, int port) throws IOException {
        var address = new InetSocketAddress(resolve(host), port);
        try (var channel = SocketChannel.open()) {
            channel.connect(address);
        } catch (IOException refused) {
            throw new IOException("%s:%s: %s".formatted(host, port, reason(refused)), refused);
        }
    }

    static InetAddress resolve(String host) throws UnknownHostException {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException unknown) {
            var named = new UnknownHostException("the host \"%s\" is unknown".formatted(host));
            named.initCause(unknown);
            throw named;
        }
    }

    static String reason(IOException failure) {
        var message = failure.getMessage();
        return message == null ? failure.getClass().getSimpleName() : message;
    }
}
