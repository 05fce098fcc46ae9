package shop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.data.DatabaseOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

import shop.order.Line;
import shop.order.OrderServiceClient;
import shop.user.UserServiceClient;

import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * An HTTP caller closes its connection while its handler waits for PostgreSQL. The defaults of
 * 0.5.0 interrupt a write too.
 */
@Tag("system")
@Isolated("reads the whole log")
@Timeout(180)
class CallerHangsUpTest {

    private static final int POOL_SIZE = 4;

    private static final String SESSIONS =
            "select pid from pg_stat_activity where datname = current_database()"
                    + " and backend_type = 'client backend' and application_name <> 'test'";

    private static final String WAITING =
            SESSIONS
                    + " and wait_event_type = 'Lock' and query ~ '^(insert|select \"id\","
                    + " \"buyer)'";

    @Test
    void itCostsOneConnectionLogsNoErrorAndStoresNothing() throws Exception {
        try (var server = DatabaseServer.postgres();
                var log = new LogLines("")) {
            var url = server.newDatabase();
            var settings =
                    Settings.none()
                            .with(Option.text("GDD_DEFAULTS", ""), "0.5.0")
                            .with(DatabaseOptions.URL, url)
                            .with(DatabaseOptions.CONNECTIONS_MAX, POOL_SIZE);
            try (var shop = Shop.open(Application.onFreePort(settings)).start();
                    var observer = DriverManager.getConnection(url + "&ApplicationName=test");
                    var locker = DriverManager.getConnection(url + "&ApplicationName=test")) {
                var buyer = UserServiceClient.of(shop).signUp("Ada", 36);
                eventually(() -> numbers(observer, SESSIONS).size() == POOL_SIZE);
                var caller = new Caller(URI.create(shop.address()), observer, locker);

                caller.hangUp("t_order", "GET /orders/" + UUID.randomUUID(), "");
                // The order is inserted by then, and its event waits.
                caller.hangUp(
                        "doudou_outbox",
                        "POST /place/order?userId=" + buyer,
                        "[{\"article\": \"tea\", \"count\": 1, \"price\": 1}]");

                var lines = List.of(new Line("tea", 2, BigDecimal.ONE));
                OrderServiceClient.of(shop).placeOrder(lines, buyer);
                assertThat(numbers(observer, "select total from t_order")).containsExactly(2);
            }
            assertThat(log.records())
                    .filteredOn(line -> line.getLevel() == Level.SEVERE)
                    .extracting(LogRecord::getMessage)
                    .isEmpty();
        }
    }

    private static List<Integer> numbers(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var numbers = new ArrayList<Integer>();
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
            return numbers;
        }
    }

    /** Sends requests whose handlers wait for a locked table. */
    private record Caller(URI address, Connection observer, Connection locker) {

        void hangUp(String table, String target, String body) throws Exception {
            eventually(() ->
                    !numbers(observer, "select 1 from pg_class where relname = '" + table + "'")
                            .isEmpty());
            var others = numbers(observer, SESSIONS);
            locker.setAutoCommit(false);
            try (var statement = locker.createStatement()) {
                statement.execute("lock table " + table);
            }
            try (var socket = new Socket(address.getHost(), address.getPort())) {
                socket.getOutputStream().write(request(target, body));
                eventually(() -> numbers(observer, WAITING).size() == 1);
                others.removeAll(numbers(observer, WAITING));
            }
            // A query is ended. A write goes on, and its replacement waits beside it.
            eventually(() ->
                    body.isEmpty()
                            ? numbers(observer, WAITING).isEmpty()
                            : numbers(observer, SESSIONS).size() > POOL_SIZE);
            locker.rollback();
            eventually(() -> numbers(observer, SESSIONS).size() == POOL_SIZE);
            assertThat(numbers(observer, SESSIONS)).containsAll(others);
            assertThat(others).hasSize(POOL_SIZE - 1);
        }

        private byte[] request(String target, String body) {
            var head = target + " HTTP/1.1\r\nHost: " + address.getAuthority();
            var type = "\r\nContent-Type: application/json\r\nContent-Length: " + body.length();
            return (head + type + "\r\n\r\n" + body).getBytes(UTF_8);
        }
    }
}
