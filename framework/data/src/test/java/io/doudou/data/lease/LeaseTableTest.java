package io.doudou.data.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.job.lease.Lease;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** The table of leases, on each database. */
class LeaseTableTest {

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void oneOfSeveralNodesGetsALease(Dialect dialect) throws Exception {
        try (var database = Database.at(Databases.create(dialect))) {
            var table = new LeaseTable(database);
            assertThat(table.read("shop/other").lease()).isEqualTo(Lease.NEW);

            var attempts =
                    IntStream.range(0, 6).mapToObj(node -> attempt(database, "node " + node));
            var holders = Bounded.all(attempts.toList()).stream().filter(name -> !name.isEmpty());

            var reading = table.read("shop/report");
            assertThat(holders).containsExactly(reading.lease().holder());
            assertThat(reading.lease().heldUntil())
                    .isEqualTo(reading.lease().activeAt().plusSeconds(30));
            assertThat(reading.now())
                    .isCloseTo(Ticker.system().now(), within(Duration.ofMinutes(5)));
            assertThat(table.read("shop/other").lease()).isEqualTo(Lease.NEW);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void oneOfSeveralNodesGetsALeaseOnAServer(Dialect dialect) throws Exception {
        oneOfSeveralNodesGetsALease(dialect);
    }

    @Test
    void aLeaseIsRenewedWhileTheWorkHoldsAllConnections() throws Exception {
        var settings =
                Settings.none()
                        .with(DatabaseOptions.URL, Databases.create(Dialect.H2))
                        .with(DatabaseOptions.CONNECTIONS_MAX, 1);
        try (var database = Database.of(settings)) {
            new LeaseTable(database).read("shop/report");
            var holder =
                    database.transaction(
                            () -> Bounded.result(Bounded.started(attempt(database, "busy"))));
            assertThat(holder).isEqualTo("busy");
        }
    }

    /** Returns the holder if it got the lease, else an empty string. */
    private static Callable<String> attempt(Database database, String holder) {
        return () -> {
            var table = new LeaseTable(database);
            var now = table.read("shop/report").now();
            var lease = new Lease(holder, now, now.plusSeconds(30));
            return table.replace("shop/report", Lease.NEW, lease) ? holder : "";
        };
    }
}
