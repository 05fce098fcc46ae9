package io.doudou.gossip;

import static io.doudou.gossip.GossipOptions.DialectChoice.GO_DOUDOU;
import static io.doudou.gossip.HostileClusterTest.text;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.gossip.MemberEvent.MemberJoined;
import io.doudou.gossip.MemberEvent.MemberLeft;
import io.doudou.gossip.MemberEvent.MemberUpdated;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Dialect;
import io.doudou.gossip.wire.Status;
import io.doudou.option.Settings;
import io.doudou.plugin.MachineName;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Tests a running member: sockets, listeners, seeds and shutdown. */
@Timeout(60)
class ClusterTest {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final List<Cluster> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.reversed().forEach(Cluster::abandon);
    }

    @Test
    void aListenerGetsAllMembersAndThenEveryEventInOrder() throws Exception {
        var first = start(named("first"));
        var second = start(seeded("second", first));
        var received = listen(first);
        assertThat(names(received, 2)).containsExactlyInAnyOrder("first", "second");

        second.updateMeta(Bytes.of("new"));
        assertThat(next(received)).isInstanceOf(MemberUpdated.class);
        second.close();
        assertThat(next(received)).isInstanceOf(MemberLeft.class);
    }

    @Test
    void aListenerMayBlockAndCallTheCluster() throws Exception {
        var first = start(named("first"));
        var received = new LinkedBlockingQueue<String>();
        first.watch(event -> {
            first.ping(event.member().name());
            received.add(event.member().name() + first.members().size());
        });
        assertThat(received.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo("first1");

        start(seeded("second", first));

        assertThat(received.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo("second2");
    }

    @Test
    void aClosedWatchGetsNoMoreEvents() throws Exception {
        var first = start(named("first"));
        var received = new LinkedBlockingQueue<MemberEvent>();
        var watch = first.watch(received::add);
        next(received);
        watch.close();
        watch.close();
        var other = listen(first);
        names(other, 1);

        start(seeded("second", first));

        names(other, 1);
        assertThat(received).isEmpty();
    }

    @Test
    void closeLeavesTheClusterIsIdempotentAndStopsAllThreads() throws Exception {
        var stays = start(named("stays"));
        var received = listen(stays);
        names(received, 1);
        var leaves = start(seeded("leaves", stays));
        names(received, 1);

        leaves.close();
        leaves.close();

        assertThat(next(received)).isInstanceOf(MemberLeft.class);
        assertThat(leaves.workers()).isEmpty();
        assertThatThrownBy(leaves::stats)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("leaves is closed");
    }

    @Test
    void anInterruptedThreadLeavesTheClusterWhenItCloses() throws Exception {
        var stays = start(named("stays"));
        var leaves = start(seeded("leaves", stays));
        var received = listen(stays);
        names(received, 2);

        Thread.currentThread().interrupt();
        leaves.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(leaves.workers()).isEmpty();
        assertThat(next(received)).isInstanceOf(MemberLeft.class);
    }

    @Test
    void aCallbackLeavesTheClusterWhenItCloses() throws Exception {
        var closing =
                new ClusterApplication() {
                    @Override
                    public void received(Bytes payload) {
                        var own = started.getLast();
                        assertThatThrownBy(own::leave).isInstanceOf(IllegalStateException.class);
                        own.close();
                    }
                };
        var stays = start(named("stays"));
        start(Cluster.with(seeded("leaves", stays)).application(closing));
        var received = listen(stays);
        names(received, 2);

        stays.tellReliably("leaves", Bytes.of("stop"));

        assertThat(next(received)).isInstanceOf(MemberLeft.class);
    }

    @Test
    void aMemberThatLeftComesBack() throws Exception {
        var first = start(named("first"));
        var second = start(seeded("second", first));
        var received = listen(first);
        names(received, 2);

        second.leave();
        assertThat(next(received)).isInstanceOf(MemberLeft.class);
        second.rejoin();
        assertThat(next(received)).isInstanceOf(MemberJoined.class);
        second.leave();
        assertThat(next(received)).isInstanceOf(MemberLeft.class);
    }

    @Test
    void aPortThatIsTakenIsAClearError() {
        var first = start(named("first"));
        var port = first.self().address().port();

        assertThatThrownBy(() -> start(named("second").with(GossipOptions.PORT, port)))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("cannot listen on 127.0.0.1, port " + port)
                .hasMessageContaining("GDD_MEM_PORT");
    }

    @Test
    void aFailedStartFreesItsPort() {
        var settings = named("first").with(GossipOptions.PORT, FreePort.find());
        assertThatThrownBy(() -> Cluster.with(settings).meta(Bytes.of(new byte[513])).start())
                .isInstanceOf(IllegalArgumentException.class);

        assertThat(start(settings).members()).hasSize(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFailedStartLeavesNoOpenFile() throws Exception {
        var port = start(named("first")).self().address().port();
        var taken = named("second").with(GossipOptions.PORT, port);
        var attempts = 50;
        var before = openFiles();

        for (int i = 0; i < attempts; i++) {
            assertThatThrownBy(() -> start(taken)).isInstanceOf(UncheckedIOException.class);
        }

        assertThat(openFiles() - before).isLessThan(attempts);
    }

    private static long openFiles() throws IOException {
        try (var files = Files.list(Path.of("/proc/self/fd"))) {
            return files.count();
        }
    }

    @Test
    void aPublicAddressNeedsAKeyOrAPermission() {
        var open = named("open").with(GossipOptions.HOST, "8.8.8.8");

        assertThatThrownBy(() -> start(open))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("no key", "GDD_MEM_KEY", "GDD_MEM_PUBLIC=true");
        start(open.with(GossipOptions.PUBLIC, true));
        start(open.with(GossipOptions.KEY, "000102030405060708090a0b0c0d0e0f"));
    }

    @Test
    void metadataOverItsLimitIsRefusedAtTheStartAndLater() {
        var tooLong = Bytes.of("x".repeat(513));

        assertThatThrownBy(() -> Cluster.with(named("first")).meta(tooLong).start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("512");
        var first = start(named("first"));
        assertThatThrownBy(() -> first.updateMeta(tooLong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("512");
    }

    @Test
    void aStartWithoutASeedResponseFailsOnlyInStrictMode() {
        var unusedAddress = "127.0.0.1:" + FreePort.find();
        var lonely = start(named("first").with(GossipOptions.SEED, unusedAddress));
        assertThat(lonely.awaitJoined(Duration.ZERO)).isFalse();

        var strict =
                named("second")
                        .with(GossipOptions.SEED, unusedAddress)
                        .with(GossipOptions.STRICT, true)
                        .with(GossipOptions.JOIN_TIMEOUT, Duration.ofMillis(300));
        assertThatThrownBy(() -> start(strict))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("GDD_MEM_STRICT");
    }

    @Test
    void anIpv4AddressHasFourBytesForAnyBindAddress() {
        assertThat(start(named("one")).self().address().host().length()).isEqualTo(4);
        var all = named("all").with(GossipOptions.BIND, "").with(GossipOptions.HOST, "127.0.0.1");
        assertThat(start(all).self().address().host().length()).isEqualTo(4);
    }

    @Tag("system")
    @Test
    void anIpv6MemberAdvertisesItsAddressInBothDialects() throws Exception {
        var ip6 = named("first").with(GossipOptions.BIND, "::1");
        var first = start(ip6);
        var seed = "[::1]:" + first.self().address().port();
        var second = start(ip6.with(GossipOptions.NAME, "second").with(GossipOptions.SEED, seed));
        assertThat(second.members()).hasSize(2);
        assertThat(first.self().address().host().length()).isEqualTo(16);

        var text = start(ip6.with(GossipOptions.DIALECT, GO_DOUDOU));
        assertThat(text.self().address().host().toString()).contains(":");
    }

    @Test
    void aNodeTakesOverTheDialectAndTheProfileOfItsSeed() {
        var seed = start(named("seed").with(GossipOptions.DIALECT, GO_DOUDOU));
        var node = start(seeded("node", seed));

        assertThat(node.stats().dialect()).isEqualTo(Dialect.GO_DOUDOU);
        assertThat(node.members()).hasSize(2);
    }

    @Test
    void aHostWithALeadingDotIsAppendedToTheMachineName() {
        var node =
                start(
                        named("node")
                                .with(GossipOptions.HOST, ".usersvc-headless.default.svc")
                                .with(GossipOptions.DIALECT, GO_DOUDOU));

        assertThat(node.self().address().host())
                .hasToString(MachineName.text() + ".usersvc-headless.default.svc");
    }

    @Test
    void aRestartedNodeFindsItsClusterAgainWithoutASeed(@TempDir Path folder) throws Exception {
        var file = folder.resolve("members");
        var stays = start(named("stays"));
        var memory = GossipOptions.MEMBERS_FILE;
        var remembering = named("node").with(memory, file.toString());
        var before = start(remembering.with(GossipOptions.SEED, text(stays)));
        remembering = remembering.with(GossipOptions.PORT, before.self().address().port());
        eventually(() -> Files.exists(file));
        before.abandon();

        var again = start(remembering);

        assertThat(again.awaitJoined(SOON)).isTrue();
        assertThat(again.members())
                .filteredOn(member -> member.status() == Status.ALIVE)
                .extracting(Member::name)
                .contains("stays");
    }

    @Test
    void aBurstOfJoinsIsSavedAfterThePause(@TempDir Path folder) throws Exception {
        var file = folder.resolve("members");
        var ticker = new ManualTicker();
        var settings = named("node").with(GossipOptions.MEMBERS_FILE, file.toString());
        var node = start(Cluster.with(settings).ticker(ticker));
        var first = start(seeded("first", node));
        eventually(() -> Files.exists(file));
        var second = start(seeded("second", node));
        eventually(() -> node.members().size() == 3);

        ticker.advance(Duration.ofSeconds(2));
        // Wakes the event loop, which does not notice that this clock has moved.
        node.stats();

        eventually(SOON, () -> Files.readAllLines(file).size() == 2);
        assertThat(Files.readAllLines(file)).containsExactlyInAnyOrder(text(first), text(second));
    }

    @Test
    void aNodeFoundByOthersStillJoinsItsSeedsOnceTheyResolve() throws Exception {
        var known = new CountDownLatch(1);
        var first = start(named("first"));
        var slow = seeded("second", first).with(GossipOptions.JOIN_TIMEOUT, Duration.ofMillis(1));
        var second = start(Cluster.with(slow).names(name -> whenKnown(known, name)));
        var received = listen(second);
        first.join(text(second));
        assertThat(names(received, 2)).containsExactlyInAnyOrder("first", "second");

        known.countDown();

        assertThat(second.awaitJoined(SOON)).isTrue();
    }

    private static List<InetAddress> whenKnown(CountDownLatch known, String name) {
        try {
            known.await();
            return List.of(InetAddress.ofLiteral(name));
        } catch (InterruptedException interrupted) {
            return List.of();
        }
    }

    @Test
    void datagramsThatTheSystemRefusesAreCountedAndDoNoHarm() {
        var first = start(named("first"));
        // With a stopped clock the ping cannot time out.
        var second = start(Cluster.with(seeded("second", first)).ticker(new ManualTicker()));
        second.tell("first", Bytes.of("x".repeat(70_000)));

        assertThat(second.ping("first")).isPresent();
        assertThat(second.stats().drops()).containsEntry(Drop.DEFECT, 0L);
    }

    @Test
    void aMemberGoesOnAfterAnErrorOfItsApplication() throws Exception {
        var received = new LinkedBlockingQueue<String>();
        var failing =
                new ClusterApplication() {
                    @Override
                    public void received(Bytes payload) {
                        received.add(payload.text());
                        throw new AssertionError(payload.text());
                    }
                };
        var first = start(Cluster.with(named("first")).application(failing));
        var second = start(seeded("second", first));

        for (var message : List.of("one", "two")) {
            second.tellReliably("first", Bytes.of(message));
            assertThat(received.poll(SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo(message);
        }

        assertThat(first.members()).hasSize(2);
        assertThat(first.stats().drops()).containsEntry(Drop.DEFECT, 2L);
    }

    @Test
    void callsDuringShutdownCompleteOrAreRefused() throws Exception {
        for (int i = 0; i < 20; i++) {
            var member = start(named("member" + i));
            var callers = new ArrayList<Thread>();
            for (int caller = 0; caller < 4; caller++) {
                callers.add(Thread.startVirtualThread(() -> callUntilRefused(member)));
            }
            member.abandon();
            for (var caller : callers) {
                assertThat(caller.join(SOON)).isTrue();
            }
        }
    }

    private static void callUntilRefused(Cluster member) {
        try {
            var end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
            while (member.stats().connectionsAccepted() >= 0) {
                assertThat(System.nanoTime() - end).as("the cluster is closed").isNegative();
            }
        } catch (IllegalStateException closed) {
            // Expected once the cluster is closed.
        }
    }

    @Test
    void aMemberThatIsItsOwnOnlySeedWarnsOfNothing() {
        try (var log = new LogLines(Cluster.class)) {
            var port = FreePort.find();
            start(
                    named("seed")
                            .with(GossipOptions.PORT, port)
                            .with(GossipOptions.SEED, "127.0.0.1:" + port));
            assertThat(log.with("GDD_MEM_SEED")).isEmpty();
        }
    }

    @Test
    void aFormerMemberThatStaysAwayCausesNoWarning() {
        var logger = Logger.getLogger(Cluster.class.getName());
        var level = logger.getLevel();
        logger.setLevel(Level.FINE);
        try (var log = new LogLines(Cluster.class)) {
            var stays =
                    start(
                            named("stays")
                                    .with(
                                            GossipOptions.PROFILE,
                                            GossipOptions.ProfileChoice.STANDARD));
            start(seeded("crashes", stays)).abandon();

            eventually(SOON, () -> !log.with("stays: could not join").isEmpty());
            assertThat(log.with("WARNING stays: could not join")).isEmpty();
        } finally {
            logger.setLevel(level);
        }
    }

    private Cluster start(Settings settings) {
        return start(Cluster.with(settings));
    }

    private Cluster start(ClusterBuilder builder) {
        var cluster = builder.start();
        started.add(cluster);
        return cluster;
    }

    /** The slowest profile, so that a thread that stalls for seconds causes no suspicion. */
    private static Settings named(String name) {
        return Settings.none()
                .with(GossipOptions.NAME, name)
                .with(GossipOptions.BIND, "127.0.0.1")
                .with(GossipOptions.PROFILE, GossipOptions.ProfileChoice.WAN);
    }

    private static Settings seeded(String name, Cluster seed) {
        return named(name)
                .with(GossipOptions.SEED, text(seed))
                .with(GossipOptions.JOIN_TIMEOUT, SOON);
    }

    private static BlockingQueue<MemberEvent> listen(Cluster cluster) {
        var received = new LinkedBlockingQueue<MemberEvent>();
        cluster.watch(received::add);
        return received;
    }

    private static MemberEvent next(BlockingQueue<MemberEvent> received)
            throws InterruptedException {
        var event = received.poll(SOON.toSeconds(), TimeUnit.SECONDS);
        assertThat(event).as("something happens soon").isNotNull();
        return event;
    }

    private static List<String> names(BlockingQueue<MemberEvent> received, int count)
            throws InterruptedException {
        var names = new ArrayList<String>();
        while (names.size() < count) {
            names.add(next(received).member().name());
        }
        return names;
    }
}
