package io.doudou.redis.wire;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;
import io.doudou.redis.option.Address;
import io.doudou.redis.option.RedisOptions;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Addresses and credentials of a Redis server.
 *
 * @param addresses those of a primary and its replicas, or of the Sentinels
 * @param sentinel present when the addresses are those of Sentinels
 * @param isCluster whether the addresses are those of nodes of a Redis Cluster
 * @param user empty for the default user
 * @param password that of now, because its file may be replaced; empty for none
 * @param database the number of the database; 0 is the default
 * @param tls makes encrypted connections; empty when no address wants one
 * @param timeout for opening a connection, and for each reply
 */
public record Server(
        List<Address> addresses,
        Optional<Sentinel> sentinel,
        boolean isCluster,
        String user,
        Supplier<String> password,
        int database,
        Optional<SSLSocketFactory> tls,
        Duration timeout) {

    private static final Logger LOG = System.getLogger(Server.class.getName());

    /**
     * What Sentinels need to know.
     *
     * @param primary the name under which they monitor the server
     * @param password their own; empty for none
     */
    record Sentinel(String primary, String password) {}

    /**
     * Reads the server from settings.
     *
     * @param fallbackOption the option with the address when {@code GDD_REDIS_ADDRESS} is not set
     * @throws IllegalArgumentException naming the option, the value and the rule it breaks
     */
    public static Server of(Settings settings, Option<String> fallbackOption) {
        var addresses = addresses(settings, fallbackOption);
        var isTls = addresses.stream().anyMatch(Address::isEncrypted);
        if (!isTls && !settings.get(RedisOptions.TLS_CERTIFICATE).isBlank()) {
            throw new IllegalArgumentException(
                    "GDD_REDIS_TLS_CERTIFICATE is set, but connections are not encrypted: set"
                            + " GDD_REDIS_TLS=true");
        }
        return new Server(
                addresses,
                sentinel(settings),
                isCluster(settings, addresses),
                settings.get(RedisOptions.USER),
                password(settings),
                settings.get(RedisOptions.DATABASE),
                isTls ? Optional.of(sockets(settings)) : Optional.empty(),
                settings.get(RedisOptions.TIMEOUT));
    }

    private static Supplier<String> password(Settings settings) {
        var last = new AtomicReference<>(settings.get(RedisOptions.PASSWORD));
        return () -> {
            try {
                last.set(settings.withCurrentSecrets().get(RedisOptions.PASSWORD));
            } catch (IllegalArgumentException unreadable) {
                LOG.log(Level.WARNING, "the last password is used: {0}", unreadable.getMessage());
            }
            return last.get();
        };
    }

    private static List<Address> addresses(Settings settings, Option<String> fallbackOption) {
        var sentinels = settings.get(RedisOptions.SENTINELS);
        var all =
                sentinels.isBlank()
                        ? Address.list(settings.get(RedisOptions.ADDRESS, fallbackOption))
                        : Address.list(sentinels);
        return settings.get(RedisOptions.TLS) ? all.stream().map(Address::encrypted).toList() : all;
    }

    private static Optional<Sentinel> sentinel(Settings settings) {
        return settings.get(RedisOptions.SENTINELS).isBlank()
                ? Optional.empty()
                : Optional.of(
                        new Sentinel(
                                settings.get(RedisOptions.SENTINEL_PRIMARY),
                                settings.get(RedisOptions.SENTINEL_PASSWORD)));
    }

    /** The Sentinels themselves, which have their own password and no databases. */
    Server asSentinels(Sentinel login) {
        return new Server(addresses, Optional.empty(), false, "", login::password, 0, tls, timeout);
    }

    /** Nodes of this cluster, as servers of their own. */
    Server asNodes(List<Address> nodes) {
        return new Server(nodes, Optional.empty(), false, user, password, 0, tls, timeout);
    }

    private static boolean isCluster(Settings settings, List<Address> addresses) {
        if (!settings.get(RedisOptions.CLUSTER)) {
            return false;
        }
        if (sentinel(settings).isPresent()) {
            throw new IllegalArgumentException(
                    "GDD_REDIS_CLUSTER is true, but a cluster has no Sentinels: remove"
                            + " GDD_REDIS_SENTINELS");
        }
        if (settings.get(RedisOptions.DATABASE) > 0
                || addresses.stream().anyMatch(each -> each.database() > 0)) {
            throw new IllegalArgumentException(
                    "GDD_REDIS_CLUSTER is true, but a cluster has only the database 0: remove"
                            + " GDD_REDIS_DATABASE, or the number after the address");
        }
        if (Server.class.getResource("/redis/clients/jedis/Jedis.class") == null
                && ModuleLayer.boot().findModule("redis.clients.jedis").isEmpty()) {
            throw new IllegalArgumentException(
                    "GDD_REDIS_CLUSTER is true, which needs the library redis.clients:jedis: run"
                            + " doudou add redis-cluster");
        }
        return true;
    }

    private static SSLSocketFactory sockets(Settings settings) {
        return Trust.context(
                        settings,
                        RedisOptions.TRUST,
                        RedisOptions.TLS_CERTIFICATE,
                        RedisOptions.TLS_KEY)
                .getSocketFactory();
    }

    /** The addresses, for error messages. */
    public String name() {
        return addresses.stream().map(Address::toString).collect(Collectors.joining(", "));
    }

    /** Opens a connection. Host names are resolved each time, because servers move. */
    Socket connect(Address address) throws IOException {
        var socket = new Socket();
        try {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis());
            socket.setSoTimeout(timeoutMillis());
            return address.isEncrypted() ? encrypted(socket, address, tls.orElseThrow()) : socket;
        } catch (IOException | RuntimeException failure) {
            socket.close();
            throw failure;
        }
    }

    int timeoutMillis() {
        return Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    }

    private Socket encrypted(Socket socket, Address address, SSLSocketFactory factory)
            throws IOException {
        var encrypted =
                (SSLSocket) factory.createSocket(socket, address.host(), address.port(), true);
        encrypted.startHandshake();
        return encrypted;
    }

    /** Without the password, so that it can be logged. */
    @Override
    public String toString() {
        return name();
    }
}
