package io.doudou.redis.wire;

import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ClusterConnectionProvider;
import redis.clients.jedis.util.JedisClusterCRC16;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells which node of a cluster has a key. Jedis keeps that map; only this class needs it.
 * Thread-safe.
 */
final class Slots implements AutoCloseable {

    private final ClusterConnectionProvider cluster;

    private Slots(ClusterConnectionProvider cluster) {
        this.cluster = cluster;
    }

    /** Asks the configured addresses for the map. */
    static Slots discover(Server server) throws IOException {
        var seeds =
                server.addresses().stream()
                        .map(each -> new HostAndPort(each.host(), each.port()))
                        .collect(Collectors.toSet());
        try {
            return new Slots(new ClusterConnectionProvider(seeds, configuration(server)));
        } catch (JedisException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    @SuppressWarnings("deprecation") // Its successor cannot take our reloading certificates.
    private static JedisClientConfig configuration(Server server) {
        var configuration =
                DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                        .timeoutMillis(server.timeoutMillis())
                        .credentialsProvider(() -> credentials(server));
        server.tls().ifPresent(sockets -> configuration.ssl(true).sslSocketFactory(sockets));
        return configuration.build();
    }

    private static RedisCredentials credentials(Server server) {
        var address = server.addresses().getFirst();
        var hasOwn = !address.password().isEmpty();
        var user = hasOwn ? address.user() : server.user();
        var password = hasOwn ? address.password() : server.password().get();
        return new DefaultRedisCredentials(
                user.isEmpty() ? null : user, password.isEmpty() ? null : password);
    }

    /** Host and port of the primary that has a key; empty while its slot has none. */
    Optional<String> primaryOf(byte[] key) {
        return Optional.ofNullable(cluster.getNode(JedisClusterCRC16.getSlot(key)))
                .map(HostAndPort::toString);
    }

    Set<String> primaries() {
        return cluster.getPrimaryNodes().keySet();
    }

    /** Asks any node for the map again; keeps the old one if none responds. */
    void renew() {
        cluster.renewSlotCache();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
