package io.doudou.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.registry.MicroForm;
import io.doudou.registry.MicroJson;
import io.doudou.registry.RenewedNodes;
import io.doudou.registry.Service;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

import java.util.Optional;

/**
 * Stores registrations as ephemeral znodes, which ZooKeeper removes when their session ends.
 * Thread-safe.
 */
final class EphemeralNodes implements RenewedNodes.Store {

    private static final int REQUEST_BYTES_MAX =
            Integer.getInteger(
                    ZKClientConfig.JUTE_MAXBUFFER, ZKClientConfig.CLIENT_MAX_PACKET_LENGTH_DEFAULT);

    /** An upper bound for the protocol overhead of a request or response. */
    private static final int OVERHEAD_BYTES = 100;

    private final Session session;

    EphemeralNodes(Session session) {
        this.session = session;
    }

    @Override
    public void write(Service single) {
        var path = Paths.ofNode(single);
        var value = MicroJson.write(MicroForm.of(single, single.nodes().getFirst(), "zookeeper"));
        requireSize(path, value);
        if (isOurs(path)) {
            session.send(client -> client.setData().forPath(path, value));
        } else {
            session.requireRoot();
            session.send(client -> client.delete().forPath(path));
            create(path, value);
        }
    }

    /**
     * Checks the size, because the server closes the connection without a response when a request
     * exceeds <a
     * href="https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#Unsafe+Options">its
     * limit</a>.
     */
    private static void requireSize(String path, byte[] value) {
        var bytes = path.getBytes(UTF_8).length + value.length + OVERHEAD_BYTES;
        if (bytes > REQUEST_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "%s has %s bytes, and ZooKeeper takes %s; the property jute.maxbuffer of servers and clients raises that"
                            .formatted(path, bytes, REQUEST_BYTES_MAX));
        }
    }

    /** Whether this session owns the znode; that of an earlier session will soon be removed. */
    private boolean isOurs(String path) {
        return owner(path).filter(owner -> owner == session.id()).isPresent();
    }

    private Optional<Long> owner(String path) {
        return session.send(client -> client.checkExists().forPath(path))
                .map(Stat::getEphemeralOwner);
    }

    /** ZooKeeper removes the parent some time after its last node. */
    private void create(String path, byte[] value) {
        session.send(client -> {
            try {
                return client.create()
                        .creatingParentContainersIfNeeded()
                        .withMode(CreateMode.EPHEMERAL)
                        .forPath(path, value);
            } catch (KeeperException.NodeExistsException repeated) {
                // The first attempt had succeeded, and its response was lost.
                return client.setData().forPath(path, value);
            }
        });
    }

    @Override
    public boolean renew(Service single) {
        return isOurs(Paths.ofNode(single));
    }

    @Override
    public void remove(Service single) {
        session.requireConnected();
        var path = Paths.ofNode(single);
        if (isOurs(path)) {
            session.send(client -> client.delete().forPath(path));
        }
    }
}
