package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.NodeKeys;
import io.doudou.http.Opened;
import io.doudou.http.server.RawHttp2;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import javax.net.SocketFactory;

/**
 * Clients that stop in the middle of a large download, and a process with little memory.
 *
 * <p>The kernel buffers some megabytes for each stalled connection. Thousands of them use all the
 * memory that Linux allows for TCP, which delays the connections of every process on the machine.
 */
@Isolated("fills the socket buffers of many connections")
@Timeout(300)
@Tag("thorough")
class SlowDownloadsTest {

    /** {@code -Dstalled=10000 -Dmemory=512m} tries what docs/operate/limits.md says. */
    private static final int STALLED = Integer.getInteger("stalled", 3000);

    private static final String MEMORY = "-Xmx" + System.getProperty("memory", "160m");

    /** Fewer, because TLS handshakes take most of the time. */
    private static final int STALLED_OVER_TLS = 200;

    private static final String SMALL_MEMORY = "-Xmx64m";

    /** The downloads of these clients are five times as large as the small heap. */
    private static final int FEW_STALLED = 20;

    /** Enables C2, because the first JIT tier has no intrinsics for encryption. */
    private static final String ENABLE_C2 = "-XX:TieredStopAtLevel=4";

    private static final int STREAMS = 90;
    private static final int RECEIVE_BUFFER_BYTES = 4 << 10;

    /** A TLS record can be read only when all of it has arrived. */
    private static final int RECEIVE_BUFFER_BYTES_OF_TLS = 64 << 10;

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String STATUS_OK = "HTTP/1.1 200 ";
    private static final String INITIAL_WINDOW_SIZE_0 = "000400000000";

    @TempDir private Path folder;
    @AutoClose private final Opened opened = new Opened();

    private URI start(Map<String, String> settings, String... options) throws IOException {
        var programs = opened.add(new StartedPrograms(folder, command -> command, options));
        var all = new HashMap<>(settings);
        all.put("GDD_WRITE_TIMEOUT", "10m");
        var program = programs.start(ProgramWithFiles.class, all, "--port=0", "--host=127.0.0.1");
        return URI.create(StartedPrograms.address(program));
    }

    @Test
    void stalledAndOtherClientsAreServed() throws Exception {
        assertServedWithoutTls(FEW_STALLED, SMALL_MEMORY);
    }

    @Test
    @Tag("timing")
    void thousandsOfStalledClientsAndOthersAreServed() throws Exception {
        assertServedWithoutTls(STALLED, MEMORY);
    }

    private void assertServedWithoutTls(int stalled, String memory) throws IOException {
        var address = start(Map.of(), memory);
        assertServed(address, SocketFactory.getDefault(), stalled, RECEIVE_BUFFER_BYTES);
    }

    @Test
    void stalledAndOtherClientsAreServedOverTls() throws Exception {
        assertServedOverTls(FEW_STALLED);
    }

    @Test
    @Tag("timing")
    void hundredsOfStalledClientsAndOthersAreServedOverTls() throws Exception {
        assertServedOverTls(STALLED_OVER_TLS);
    }

    private void assertServedOverTls(int stalled) throws Exception {
        var keys = NodeKeys.local();
        var address = start(keys.serverEnvironment(), SMALL_MEMORY, ENABLE_C2);
        var sockets = NodeKeys.trusting(keys).getSocketFactory();
        assertServed(address, sockets, stalled, RECEIVE_BUFFER_BYTES_OF_TLS);
    }

    private void assertServed(URI address, SocketFactory sockets, int stalled, int bufferBytes)
            throws IOException {
        var first = sendGet(address, sockets.createSocket(), "/large");
        for (int i = 0; i < stalled; i++) {
            var slow = sockets.createSocket();
            slow.setReceiveBufferSize(bufferBytes);
            assertThat(statusPrefix(sendGet(address, slow, "/large")))
                    .as("client %d", i)
                    .isEqualTo(STATUS_OK);
        }
        assertThat(statusPrefix(sendGet(address, sockets.createSocket(), "/small")))
                .isEqualTo(STATUS_OK);
        // Reads more than was buffered when this client stalled.
        first.getInputStream().skipNBytes(ProgramWithFiles.LARGE / 2);
    }

    private Socket sendGet(URI address, Socket client, String path) throws IOException {
        opened.add(client);
        client.setSoTimeout(TIMEOUT_MILLIS);
        client.connect(new InetSocketAddress(address.getHost(), address.getPort()));
        var request = "GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n";
        client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    private static String statusPrefix(Socket client) throws IOException {
        var begin = client.getInputStream().readNBytes(STATUS_OK.length());
        return new String(begin, StandardCharsets.US_ASCII);
    }

    @Test
    void clientsAreServedWhileHttp2WindowsAreClosed() throws Exception {
        var address = start(Map.of(), MEMORY);
        for (int i = 0; i < STALLED / STREAMS; i++) {
            var client = opened.add(new RawHttp2(address.getPort()));
            client.frame(RawHttp2.SETTINGS, 0, 0, INITIAL_WINDOW_SIZE_0);
            for (int stream = 1; stream < 2 * STREAMS; stream += 2) {
                client.get(stream, "/large");
            }
            for (int stream = 1; stream < 2 * STREAMS; stream += 2) {
                client.next(RawHttp2.HEADERS);
            }
        }
        assertThat(statusPrefix(sendGet(address, new Socket(), "/small"))).isEqualTo(STATUS_OK);
    }
}
