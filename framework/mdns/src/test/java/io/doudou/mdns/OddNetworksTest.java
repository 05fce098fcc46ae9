package io.doudou.mdns;

import static io.doudou.testkit.Eventually.seen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.mdns.wire.Recorded;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Tests missing networks, a taken port, and a flood of packets. */
@Tag("system")
@Timeout(60)
class OddNetworksTest {

    private static final Service GREETER =
            Service.of("greeter", List.of(new Node("a", "127.0.0.1:6060", Map.of())));

    @Test
    void aPortInExclusiveUseIsReportedAndLeavesNoOpenFile() throws Exception {
        try (var network = OwnNetwork.open()) {
            var holder =
                    network.call(() -> {
                        var socket = new DatagramSocket(null);
                        socket.setReuseAddress(false);
                        socket.bind(new InetSocketAddress(5353));
                        return socket;
                    });
            assertThatThrownBy(() -> network.registry(Settings.none()))
                    .hasRootCauseInstanceOf(java.net.BindException.class)
                    .cause()
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll("UDP port 5353", "GDD_REGISTRY");

            var attempts = 50;
            var before = openFiles();
            for (int i = 0; i < attempts; i++) {
                assertThatThrownBy(() -> network.registry(Settings.none()))
                        .hasCauseInstanceOf(Unreachable.class);
            }
            assertThat(openFiles() - before).isLessThan(attempts);

            holder.close();
            network.registry(Settings.none()).close();
        }
    }

    @Test
    void aMachineWithoutANetworkSaysOnceWhatToDoAndServesItself() throws Exception {
        var log = new LogLines(Sockets.class);
        try (log;
                var network = OwnNetwork.without();
                var registry = network.registry(Settings.none())) {
            registry.register(GREETER);
            assertThat(registry.lookup("greeter")).containsExactly(GREETER);
            assertThat(registry.lookup("other")).isEmpty();
            assertThat(registry.list()).containsExactly("greeter");
        }
        assertThat(log.with("WARNING"))
                .singleElement()
                .asString()
                .contains("GDD_MDNS_INTERFACES", "GDD_REGISTRY", "container");
    }

    @Test
    void aMissingInterfaceIsReported() throws Exception {
        var log = new LogLines(Sockets.class);
        var settings = Settings.none().with(MdnsOptions.INTERFACES, "eth7");
        try (log;
                var network = OwnNetwork.open();
                var registry = network.registry(settings)) {
            assertThat(registry.lookup("greeter")).isEmpty();
        }
        assertThat(log.with("WARNING")).hasSize(1);
    }

    @Test
    void aFloodOfCorruptedPacketsIsSurvived() throws Exception {
        try (var network = OwnNetwork.open();
                var here = network.registry(Settings.none());
                var there = network.registry(Settings.none())) {
            var service = Service.of("survivor", GREETER.nodes());
            there.register(service);
            network.call(() -> flood(20_000));
            try (var watch = here.watch("survivor")) {
                // Queries may be lost while the flood fills the buffers.
                assertThat(seen(watch, found -> !found.isEmpty())).containsExactly(service);
            }
        }
    }

    @Test
    void closingTwiceIsHarmless() throws Exception {
        try (var network = OwnNetwork.open()) {
            var registry = network.registry(Settings.none());
            var watch = registry.watch("greeter");
            registry.close();
            registry.close();
            watch.close();
            watch.close();
            assertThat(watch.next()).isEmpty();
        }
    }

    private static long openFiles() throws IOException {
        try (var files = Files.list(Path.of("/proc/self/fd"))) {
            return files.count();
        }
    }

    private static boolean flood(int packets) throws Exception {
        var random = new SplittableRandom(1);
        var recorded = new ArrayList<>(Recorded.packets().values());
        try (var socket = new DatagramSocket()) {
            var to = new InetSocketAddress(InetAddress.ofLiteral("224.0.0.251"), 5353);
            for (int i = 0; i < packets; i++) {
                var packet = recorded.get(random.nextInt(recorded.size())).clone();
                packet[random.nextInt(packet.length)] ^= (byte) (1 << random.nextInt(8));
                socket.send(new DatagramPacket(packet, packet.length, to));
            }
        }
        return true;
    }
}
