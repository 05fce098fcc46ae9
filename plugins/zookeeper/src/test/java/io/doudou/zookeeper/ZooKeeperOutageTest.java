package io.doudou.zookeeper;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.WorkerStatuses.lastFailures;
import static io.doudou.zookeeper.ZooKeeperFaultsTest.count;
import static io.doudou.zookeeper.ZooKeeperFaultsTest.open;
import static io.doudou.zookeeper.ZooKeeperFaultsTest.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;

import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Arrays;

/** A real server whose operator has to do something before it takes registrations. */
@Tag("system")
@Timeout(180)
class ZooKeeperOutageTest {

    /** Far below the server's heap, which holds the latest transactions and must not run out. */
    private static final int DISK_MEGABYTES = 8;

    private static final int ENTRY_BYTES = 500_000;

    @Test
    void registrationSucceedsOnceTheLoginIsAccepted() throws Exception {
        try (var server = new ZooKeeperHost();
                var registry = open(login(server, "secret"))) {
            registry.register(service("a"));
            server.begin("-Dzookeeper.DigestAuthenticationProvider.enabled=false");
            eventually(() -> lastFailures(registry.workers()).contains("GDD_ZOOKEEPER_PASSWORD"));
            server.kill();
            server.begin();
            eventually(() -> count(registry) == 1);
        }
    }

    @Test
    void aUserWhoIsGivenTheRightsLaterIsRegisteredThen() throws Exception {
        try (var server = new ZooKeeperHost()) {
            server.begin();
            try (var admin = new Session(login(server, "of the admin"), Duration.ofSeconds(6))) {
                eventually(despiteOutages(() -> hasRoot(admin)));
                server.kill();
                try (var registry = open(login(server, "secret"))) {
                    registry.register(service("a"));
                    server.begin();
                    eventually(() ->
                            lastFailures(registry.workers()).contains("GDD_ZOOKEEPER_PASSWORD"));
                    eventually(() -> isOpenedToAll(admin));
                    eventually(() -> count(registry) == 1);
                }
            }
        }
    }

    /** Creates a root that only the admin may add to. */
    private static boolean hasRoot(Session admin) {
        var own = Arrays.asList(new ACL(ZooDefs.Perms.ALL, new Id("auth", "")));
        return admin.send(client -> client.create().orSetData().withACL(own).forPath(Paths.ROOT))
                .isPresent();
    }

    /** False until the admin has a new session; the old one expired with the server. */
    private static boolean isOpenedToAll(Session admin) {
        var all = Arrays.asList(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")));
        try {
            admin.send(client -> client.setACL().withACL(all).forPath(Paths.ROOT));
            return true;
        } catch (Unreachable notYet) {
            return false;
        }
    }

    @Test
    void aServerWhoseDiskWasFullKnowsTheNodesAgainWhenItHasSpace() throws Exception {
        try (var server = new ZooKeeperHost()) {
            var disk = server.onSmallDisk(DISK_MEGABYTES);
            server.begin();
            try (var registry = open(server.settings())) {
                registry.register(service("a"));
                eventually(() -> count(registry) == 1);
                fill(server.settings());
                registry.register(service("b"));
                assertThat(lastFailures(registry.workers()))
                        .contains("ZooKeeper at 127.0.0.1", "a full disk");
                disk.resize(10 * DISK_MEGABYTES);
                server.kill();
                server.begin();
                eventually(() -> count(registry) == 2);
            }
        }
    }

    /** Writes until the disk is full, which makes the server exit. */
    private static void fill(Settings settings) {
        var entry = new byte[ENTRY_BYTES];
        try (var session = new Session(settings, Duration.ofSeconds(30))) {
            session.send(client -> client.create().forPath("/fill", entry));
            while (true) {
                session.send(client -> client.setData().forPath("/fill", entry));
            }
        } catch (Unreachable full) {
            // Expected: the server has exited.
        }
    }

    private static Settings login(ZooKeeperHost server, String password) {
        return server.settings()
                .with(ZooKeeperOptions.USER, "shop")
                .with(ZooKeeperOptions.PASSWORD, password);
    }
}
