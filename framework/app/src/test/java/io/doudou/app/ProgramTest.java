package io.doudou.app;

import static io.doudou.app.StartedPrograms.address;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.release.Release;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.logging.Logger;

/** Tests a program from the outside: output, signals and exit status. */
@Timeout(120)
@Tag("thorough")
class ProgramTest {

    @TempDir private Path folder;
    @AutoClose private StartedPrograms programs;

    @BeforeEach
    void prepare() {
        programs = new StartedPrograms(folder);
    }

    private Process start(Map<String, String> environment, String... arguments) throws IOException {
        return programs.start(ProgramUnderTest.class, environment, arguments);
    }

    private static void awaitRefusal(String address) throws IOException {
        var url = URI.create(address);
        while (true) {
            try {
                new Socket(url.getHost(), url.getPort()).close();
            } catch (ConnectException refused) {
                return;
            } catch (SocketException reset) {
                // It was accepted by the kernel just before the port was closed.
            }
        }
    }

    @Test
    void startShowsBannerRoutesTimeAndAddress() throws Exception {
        var process =
                start(
                        Map.of("GDD_BANNER", "on", "GDD_BANNER_TEXT", "Slow"),
                        "--host",
                        "127.0.0.1",
                        "--port",
                        "0");
        var seen = new StringBuilder();
        var address = address(process.inputReader(UTF_8), seen);
        assertThat(address).matches("http://127\\.0\\.0\\.1:\\d+");
        assertThat(seen.toString())
                .contains(
                        """
                        ╭──────────╮
                        │   Slow   │
                        ╰──────────╯

                          NAME        METHOD  PATTERN
                          ──────────  ──────  ────────
                          GetSlow     GET     /slow
                          GetStuck    GET     /stuck
                          GetEntered  GET     /entered
                        """)
                .containsPattern("INFO  Application: listening on http://\\S+, started in \\d+ ms")
                .contains(" ms with Doudou " + Release.CURRENT);
        assertThat(seen.toString().lines().filter(line -> line.contains(" INFO "))).hasSize(1);
        process.destroy();
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void sigtermLetsARunningRequestFinishRefusesNewOnesAndEndsWithStatus0() throws Exception {
        var process = start(Map.of(), "--port", "0");
        var address = address(process);
        var slow = programs.get(address + "/slow");
        programs.get(address + "/entered").get();
        // Process.destroy() would close the input, too.
        process.toHandle().destroy();
        awaitRefusal(address);
        assertThat(process.isAlive()).isTrue();
        process.getOutputStream().close();
        assertThat(slow.get().body()).isEqualTo("\"done\"");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void sigintEndsWithStatus0Too() throws Exception {
        var process = start(Map.of(), "--port", "0");
        address(process);
        signal(process, "INT");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void aSecondSignalEndsTheProgramAtOnce() throws Exception {
        var process = start(Map.of("GDD_GRACE_TIMEOUT", "10m"), "--port", "0");
        var address = address(process);
        var stuck = programs.get(address + "/stuck");
        programs.get(address + "/entered").get();
        process.destroy();
        awaitRefusal(address);
        signal(process, "TERM");
        assertThat(process.waitFor()).isEqualTo(128 + 15);
        assertThat(stuck).failsWithin(Duration.ofSeconds(10));
    }

    @Test
    void aRequestThatNeverEndsIsEndedAfterTheGraceTime() throws Exception {
        var process = start(Map.of("GDD_GRACE_TIMEOUT", "200ms"), "--port", "0");
        var address = address(process);
        programs.get(address + "/stuck");
        programs.get(address + "/entered").get();
        process.destroy();
        assertThat(process.waitFor()).isZero();
    }

    private static void signal(Process process, String name) throws Exception {
        var kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid());
        assertThat(kill.start().waitFor()).isZero();
    }

    @Test
    void aTakenPortIsOneSentenceAndStatus1() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var port = Integer.toString(taken.getLocalPort());
            var process = start(Map.of(), "--host", "127.0.0.1", "--port", port);
            assertThat(process.errorReader().readAllLines())
                    .singleElement()
                    .asString()
                    .contains("cannot listen on", port, "in use");
            assertThat(process.waitFor()).isEqualTo(1);
        }
    }

    @Test
    void wrongSettingsAreOneSentenceEachAndStatus1() throws Exception {
        var process =
                start(
                        Map.of(
                                "GDD_LOG_LEVEL", "loud",
                                "GDD_CLIENT_RETRIES", "many",
                                "GDD_PROT", "1"),
                        "--port",
                        "99999");
        assertThat(process.errorReader().readAllLines())
                .hasSize(4)
                .contains("GDD_PROT is not a setting; did you mean GDD_PORT?")
                .anyMatch(line -> line.startsWith("GDD_PORT is \"99999\" (from the command line)"))
                .anyMatch(
                        line -> line.startsWith("GDD_LOG_LEVEL is \"loud\" (from the environment)"))
                .anyMatch(line -> line.startsWith("GDD_CLIENT_RETRIES is \"many\""));
        assertThat(process.waitFor()).isEqualTo(1);
    }

    @Test
    void aVariableWithThePrefixOfAServiceIsNamedInAProcessOfItsOwn() throws Exception {
        var variables = Map.of("ORDERS__GDD_DB_ULR", "secret", "npm_config__cache", "1");

        var process = start(variables, "--port", "99999");

        assertThat(process.errorReader().readAllLines())
                .hasSize(2)
                .anyMatch(line -> line.startsWith("ORDERS__GDD_DB_ULR is not a setting here"))
                .noneMatch(line -> line.contains("secret"));
    }

    @Test
    void helpFitsOnAScreenAndSaysWhereTheRestIs() throws Exception {
        var lines = start(Map.of(), "--help").inputReader(UTF_8).readAllLines();
        assertThat(lines)
                .hasSizeLessThan(25)
                .containsSubsequence("  --slow-word  a word (done)", "  --port  0 to 65535 (6060)");
        assertThat(lines.getLast()).startsWith("--help-all lists");
    }

    @Test
    void helpAllListsTheOptionsOfTheProgramAndAllOthersAndEndsWithStatus0() throws Exception {
        var process = start(Map.of("GDD_PORT", "no number"), "--help-all");
        assertThat(process.inputReader(UTF_8).readAllLines())
                .containsSubsequence(
                        "Options of this program:",
                        "  --slow-word  a word (done)",
                        "      What a slow request is answered with.",
                        "Common options:",
                        "  --port  0 to 65535 (6060)",
                        "  --registry-address  a list of addresses such as"
                                + " 10.0.0.5:6379,10.0.0.6:6379");
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void optionsOfTheProgramAreCheckedAsAllOthersAre() throws Exception {
        var process = start(Map.of("SLOW_WORD", "two words"), "--slow-wrod", "finished");
        assertThat(process.errorReader().readAllLines())
                .containsExactlyInAnyOrder(
                        "--slow-wrod is not a setting; did you mean --slow-word?",
                        "SLOW_WORD is \"two words\" (from the environment), but must be a word");
        assertThat(process.waitFor()).isEqualTo(1);

        var good = start(Map.of("SLOW_WORD", "never"), "--port", "0", "--slow-word", "finished");
        var slow = programs.get(address(good) + "/slow");
        good.getOutputStream().close();
        assertThat(slow.get().body()).isEqualTo("\"finished\"");
    }

    @Test
    void precedenceIsCommandLineThenEnvironmentThenProfileFileThenEnvFile() throws Exception {
        Files.writeString(
                folder.resolve(".env"),
                "GDD_ROUTE_ROOT_PATH=/file\n"
                        + "GDD_BANNER_TEXT=file\n"
                        + "GDD_BANNER=on\n"
                        + "GDD_LOG_FORMAT=json\n");
        Files.writeString(
                folder.resolve(".env.test"), "GDD_ROUTE_ROOT_PATH=/test\nGDD_BANNER_TEXT=test\n");
        var environment =
                Map.of(
                        "GDD_ENV", "test",
                        "GDD_ROUTE_ROOT_PATH", "/process",
                        "GDD_LOG_FORMAT", "text");
        var process = start(environment, "--port", "0", "--route-root-path", "/line");
        var seen = new StringBuilder();
        address(process.inputReader(UTF_8), seen);
        assertThat(seen.toString()).contains("│   test   │").contains("/line/slow");
    }

    /** A program with a verbose library. */
    static final class Talkative {
        public static void main(String[] arguments) {
            var app = Application.from(arguments);
            Logger.getLogger("com.zaxxer.hikari.HikariDataSource").info("Starting...");
            Logger.getLogger("com.zaxxer.hikari.HikariDataSource").warning("no connection left");
            app.run();
        }
    }

    @Test
    void databaseLibrariesLogOnlyProblems() throws Exception {
        var defaultLevel = programs.start(Talkative.class, Map.of(), "--port", "0");
        assertThat(defaultLevel.inputReader(UTF_8).readLine()).contains("no connection left");
        var debugLevel =
                programs.start(Talkative.class, Map.of(), "--port", "0", "--log-level", "debug");
        assertThat(
                        debugLevel
                                .inputReader(UTF_8)
                                .lines()
                                .anyMatch(line -> line.contains("Starting...")))
                .isTrue();
    }

    @Test
    void theLogSaysThatSettingsComeFromTheFolderAbove() throws Exception {
        Files.writeString(folder.resolve(".env"), "GDD_ROUTE_ROOT_PATH=/above\n");
        var module = Files.createDirectory(folder.resolve("module"));
        try (var inModule = new StartedPrograms(module)) {
            var process = inModule.start(ProgramUnderTest.class, Map.of(), "--port", "0");
            assertThat(process.inputReader(UTF_8).readLine())
                    .contains("settings also come from ../.env, in the parent directory");
        }
    }

    @Test
    void aFileWithTheIdleTimeoutOfUsualBalancersIsWarnedOf() throws Exception {
        Files.writeString(folder.resolve(".env"), "GDD_IDLE_TIMEOUT=60s\n");
        var process = start(Map.of(), "--port", "0");
        assertThat(process.inputReader(UTF_8).readLine()).contains("GDD_IDLE_TIMEOUT is 60s");
    }

    @Test
    void retiredModesAreAcceptedWithOneWarningEach() throws Exception {
        var retired = Map.of("GDD_HTTP_THREADS", "loop", "GDD_HTTP_IO", "io-uring");
        var process = start(retired, "--port", "0");
        var seen = new StringBuilder();
        var address = address(process.inputReader(UTF_8), seen);
        assertThat(seen)
                .contains("WARN")
                .containsOnlyOnce("GDD_HTTP_THREADS")
                .containsOnlyOnce("GDD_HTTP_IO")
                .contains("=loop has no effect any more", "=io-uring has no effect any more");
        assertThat(programs.get(address + "/nowhere").get().statusCode()).isEqualTo(404);
    }

    @Test
    void logLinesAreJsonWhenAskedForAndGoToTheFileToo() throws Exception {
        var environment = Map.of("GDD_LOG_FORMAT", "json", "GDD_LOG_PATH", "logs", "GDD_PROT", "1");
        var process = start(environment, "--port", "0");
        var output = process.inputReader(UTF_8);
        var warning = output.readLine();
        assertThat(warning)
                .matches(
                        "\\{\"time\":\"[-0-9T:.]+Z\",\"level\":\"warn\",\"logger\":\"[a-zA-Z.]+\",.*}")
                .contains("\"message\":\"GDD_PROT is not a setting; did you mean GDD_PORT?\"");
        address(output, new StringBuilder());
        process.destroy();
        process.waitFor();
        assertThat(Files.readAllLines(folder.resolve("logs/app.log")))
                .startsWith(warning)
                .last()
                .asString()
                .contains("\"message\":\"stopped\"");
    }

    @Test
    void microModeWithAnotherRegistryLogsAWarning() throws Exception {
        Files.writeString(folder.resolve(".env"), "GDD_REGISTRY=memory");
        var process = start(Map.of("GDD_LOG_FORMAT", "json"), "--port", "0", "--mode", "micro");
        assertThat(process.inputReader(UTF_8).readLine())
                .contains("GDD_MODE is micro, but this program joins no cluster")
                .contains("because GDD_REGISTRY is \\\"memory\\\"");
        process.destroy();
        process.waitFor();
    }

    @Test
    void aFileFourTimesAsLargeAsTheHeapGoesBothWays() throws Exception {
        var process = programs.start(GiantFile.class, Map.of());
        assertThat(process.inputReader(UTF_8).readAllLines())
                .containsExactly("uploaded " + GiantFile.SIZE, "downloaded " + GiantFile.SIZE);
        assertThat(process.waitFor()).isZero();
    }
}
