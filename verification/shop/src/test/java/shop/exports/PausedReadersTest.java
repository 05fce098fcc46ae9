package shop.exports;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.doudou.app.Application;
import io.doudou.app.Backbone;
import io.doudou.data.Database;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.stream.Source;
import io.doudou.testkit.DatabaseServer;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Clients pause a response, as {@code curl | less} does, while it holds a database connection. */
@Tag("system")
@SuppressWarnings("deprecation") // Backbone
class PausedReadersTest {

    private static final String HTTP = "Connection: close\r\n";
    private static final String WEBSOCKET =
            "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                    + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n";

    private static final String LAST_CHUNK = "\r\n0\r\n\r\n";

    private static DatabaseServer server;
    private static String url;
    private static Application shop;
    private static Database database;

    @BeforeAll
    static void start() throws Exception {
        server = DatabaseServer.postgres();
        url = server.newDatabase();
        shop = application(Map.of("GDD_DB_URL", url, "GDD_DB_READER_TIMEOUT", "500ms"));
        database = shop.use(Database.of(shop.settings()));
        Tables.update(database, Sale.class);
        database.jooq().execute("alter table sale alter column text type text");
        database.jooq()
                .execute(
                        "insert into sale select n, repeat('x', %s) from generate_series(1, %s) n"
                                .formatted(SaleExports.ROW_BYTES, SaleExports.ROWS));
        shop.serve(ExportsRoutes.of(new SaleExports(database))).start();
    }

    @AfterAll
    static void stop() {
        shop.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dao", "/producer", "/cursor", "/pipe"})
    void theConnectionComesBackAndTheClientSeesNoCompleteResponse(String path) throws Exception {
        try (var client = pause(shop, path, HTTP)) {
            awaitFreePool();

            var end = end(client.getInputStream());
            assertThat(end.endsWith(LAST_CHUNK) ? end : "response.stalled")
                    .contains("response.stalled");
        }
    }

    @Test
    void aMigrationGetsItsLock() throws Exception {
        try (var _ = pause(shop, "/dao", HTTP)) {
            database.transaction(() -> {
                database.jooq().execute("set local lock_timeout = '30s'");
                database.jooq().execute("alter table sale add column note text");
            });

            assertThat(SaleDao.of(database).get(1L)).isPresent();
        }
    }

    @Test
    void aPausedWebSocketEndsToo() throws Exception {
        try (var _ = pause(shop, "/producer", WEBSOCKET)) {
            awaitFreePool();
        }
    }

    @Test
    void aPausedGrpcClientGetsTheFault() throws Exception {
        var address = shop.address().replaceFirst("http", "grpc");
        try (var caller = application(Map.of("EXPORTS", address));
                var texts = ExportsClient.of(caller).producer()) {
            assertThat(texts.next()).isNotEmpty();
            awaitFreePool();

            assertThatThrownBy(() -> count(texts)).hasMessageContaining("did not read");
        }
    }

    @Test
    void aPausedCallerOnATransportGetsAFailure() {
        var settings = shop.settings();
        try (var backbone = Backbone.inMemory();
                var node = Application.with(settings, backbone);
                var caller = Application.with(settings, backbone)) {
            node.serve(ExportsRoutes.of(new SaleExports(database))).start();
            try (var texts = ExportsClient.of(caller).producer()) {
                assertThat(texts.next()).isNotEmpty();
                awaitFreePool();

                assertThatThrownBy(() -> count(texts)).isInstanceOf(RuntimeException.class);
            }
        }
    }

    @Test
    void aResponseWithoutAConnectionAndAReaderInTheProgramWait() throws Exception {
        try (var client = pause(shop, "/released", HTTP);
                var own = new SaleExports(database).dao()) {
            assertThat(own.next()).isNotNull();
            // This one begins later, so the others have waited for longer when it ends.
            try (var _ = pause(shop, "/producer", HTTP)) {
                eventually(() -> borrowed() == 1);
            }

            assertThat(end(client.getInputStream())).endsWith(LAST_CHUNK).doesNotContain("stalled");
            assertThat(count(own)).isEqualTo(SaleExports.ROWS - 1);
        }
    }

    /** At this pace, Linux reports the socket as writable only every 13 seconds. */
    @Test
    @Tag("timing")
    void aSlowSteadyReaderGetsEverything() throws Exception {
        try (var patient = application(Map.of("GDD_DB_URL", url, "GDD_DB_READER_TIMEOUT", "4s"))) {
            var exports = new SaleExports(patient.use(Database.of(patient.settings())));
            try (var client =
                    pause(patient.serve(ExportsRoutes.of(exports)).start(), "/dao", HTTP)) {
                for (int i = 0; i < 150; i++) {
                    client.getInputStream().skipNBytes(10_000);
                    Ticker.system().sleep(Duration.ofMillis(100));
                }

                assertThat(end(client.getInputStream()))
                        .endsWith(LAST_CHUNK)
                        .doesNotContain("stalled");
            }
        }
    }

    private static Application application(Map<String, String> environment) {
        return Application.onFreePort(
                Settings.load(new String[0], environment, Path.of("no-such-folder")));
    }

    private static Socket pause(Application node, String path, String headers) throws IOException {
        var client = new Socket("127.0.0.1", URI.create(node.address()).getPort());
        client.setSoTimeout(60_000);
        var request = "GET %s HTTP/1.1\r\nHost: localhost\r\n%s\r\n".formatted(path, headers);
        client.getOutputStream().write(request.getBytes(US_ASCII));
        assertThat(client.getInputStream().readNBytes(10_000)).hasSize(10_000);
        return client;
    }

    private static void awaitFreePool() {
        eventually(() -> borrowed() == 0);
    }

    private static double borrowed() {
        return database.metrics().stream()
                .filter(metric -> metric.labels().containsValue("active"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static String end(InputStream response) throws IOException {
        var all = new String(response.readAllBytes(), US_ASCII);
        return all.substring(Math.max(0, all.length() - 500));
    }

    private static int count(Source<?> values) {
        var count = 0;
        while (values.next() != null) {
            count++;
        }
        return count;
    }
}
