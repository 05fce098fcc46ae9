package io.doudou.gosd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Tests the list in a SQLite file, and unusable files. */
@Timeout(60)
class JdbcDriverTest {

    private static final String URL = "http://localhost:1";

    @TempDir private Path folder;

    @Test
    void processesOfOneMachineShareAFile() {
        var here = driver("");
        var there = driver("");
        var gosd = new Gosd(Settings.none(), Ticker.system());
        assertThat(here.start("provider", URL)).matches("provider-\\d{14}(\\.\\d{1,8})?");
        there.start("provider", "http://localhost:2");
        gosd.start("consumer", "http://localhost:fake", here);
        gosd.get();
        assertThat(
                        List.of(
                                gosd.iterateServiceRoute("provider"),
                                gosd.iterateServiceRoute("provider")))
                .containsExactlyInAnyOrder(URL, "http://localhost:2");
    }

    @Test
    void aFileThatIsNotADatabaseIsUnchanged() throws Exception {
        Files.writeString(file(), "These are notes, and somebody wants to keep them. ".repeat(50));
        var before = Files.readString(file());
        assertRefused(driver(""), "not a database");
        assertThat(Files.readString(file())).isEqualTo(before);
    }

    @Test
    void aFolderThatIsNotThereIsNamed() {
        var missing =
                new JdbcDriver("jdbc:sqlite:" + folder.resolve("no/gosd.db"), Ticker.system());
        assertThatThrownBy(missing::get)
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining(folder.resolve("no").toString());
    }

    @Test
    void waitersLeaveTheCarriersToOtherVirtualThreads() throws Exception {
        var patient = driver("?busy_timeout=20000");
        patient.start("provider", URL);
        int carriers = Runtime.getRuntime().availableProcessors();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var connection = DriverManager.getConnection("jdbc:sqlite:" + file());
                var statement = connection.createStatement()) {
            statement.execute("begin exclusive");
            var waiters =
                    Stream.generate(() -> threads.submit(patient::get))
                            .limit(2L * carriers)
                            .toList();

            threads.submit(() -> statement.execute("commit")).get(10, TimeUnit.SECONDS);

            for (var waiter : waiters) {
                assertThat(waiter.get(30, TimeUnit.SECONDS)).containsValue(URL);
            }
        }
    }

    @Test
    void aLockedFileIsWaitedForAndThenRefused() throws Exception {
        var patient = driver("?busy_timeout=20000");
        patient.start("provider", URL);
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file());
                var statement = connection.createStatement()) {
            statement.execute("begin exclusive");
            assertRefused(driver("?busy_timeout=50"), "locked");
            var waiting = Thread.ofPlatform().start(() -> patient.start("provider", URL));
            statement.execute("commit");
            waiting.join();
        }
        assertThat(driver("").get()).hasSize(2);
    }

    @Test
    void aFileThatMayOnlyBeReadIsReadAndNotWritten() {
        var unique = driver("").start("provider", URL);
        var reader = driver("?open_mode=1");
        assertThat(reader.get()).containsOnlyKeys(unique);
        assertThatThrownBy(() -> reader.start("provider", URL))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("readonly");
        assertThatThrownBy(() -> reader.delete(unique)).isInstanceOf(Unreachable.class);
        assertThat(driver("").get()).containsOnlyKeys(unique);
    }

    @Test
    void anUnknownDatabaseIsNamed() {
        assertThatThrownBy(() -> new JdbcDriver("jdbc:none:", Ticker.system()).get())
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("jdbc:none:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//db/shop?user=shop&password=secret",
                "//db:1/shop?password=a@secret",
                "//db;user=shop;password=secret",
                "//db/shop:password=secret;",
                "//shop:secret?secret@db/shop",
                "thin:shop/secret@db"
            })
    void aPasswordInTheUrlIsInNoException(String rest) {
        var failure =
                assertThatThrownBy(new JdbcDriver("jdbc:none:" + rest, Ticker.system())::get)
                        .isInstanceOf(Unreachable.class)
                        .hasMessageContainingAll("jdbc:none:", "No suitable driver")
                        .actual();
        for (var each = failure; each != null; each = each.getCause()) {
            assertThat(each).hasMessageNotContaining("secret");
        }
    }

    private void assertRefused(Driver driver, String reason) {
        assertThatThrownBy(driver::get)
                .isInstanceOf(Unreachable.class)
                .hasMessageContainingAll(file().toString(), reason);
        assertThatThrownBy(() -> driver.start("provider", URL))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining(reason);
    }

    private Driver driver(String parameters) {
        return new JdbcDriver("jdbc:sqlite:" + file() + parameters, Ticker.system());
    }

    private Path file() {
        return folder.resolve("gosd.db");
    }
}
