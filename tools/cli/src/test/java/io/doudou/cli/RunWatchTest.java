package io.doudou.cli;

import static io.doudou.cli.WatchedProject.ok;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.request.EventRequest;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Program;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;

/** {@code svc run -w} on a real project. */
@Timeout(120)
@Tag("thorough")
class RunWatchTest {

    private static final String USER = "/user?id=1";

    @Test
    void aSourceThatCannotBeReadAtTheStartDoesNotEndIt(@TempDir Path folder) throws Exception {
        CommandRun.succeeding(folder, "svc", "init", "shelf");
        var root = folder.toRealPath().resolve("shelf");
        ProjectShell.listLibraries(root);
        var source = root.resolve("api/src/main/java/shelf/Typo.java");
        Files.write(source, new byte[] {(byte) 0xFC});
        var output = new StringWriter();
        var terminal = CommandRun.terminal(output);
        var context =
                new CommandContext(terminal, new ProjectShell(), root, Map.of(), Ticker.system());
        var watcher = Thread.ofPlatform().start(() -> Doudou.run(context, "svc", "run", "-w"));
        try {
            awaitOutput(output, "Typo.java is not UTF-8", watcher);
            Files.writeString(source, "package shelf; record Typo(Strin text) {}");
            Files.createFile(root.resolve(".env.local")); // Polled, so it cannot be missed.
            awaitOutput(output, "Typo.java:1: cannot find symbol", watcher);
        } finally {
            watcher.interrupt();
            watcher.join();
        }
    }

    private static void awaitOutput(StringWriter output, String text, Thread command)
            throws InterruptedException {
        var end = System.nanoTime() + Duration.ofSeconds(100).toNanos();
        boolean hasEnded = false;
        while (!hasEnded && !output.toString().contains(text) && System.nanoTime() - end < 0) {
            hasEnded = command.join(Duration.ofMillis(20));
        }
        assertThat(output.toString()).contains(text);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // Windows has no signals to stop a process gracefully.
    void responsesFollowTheSourcesAndNoRequestIsRefusedMeanwhile(@TempDir Path folder)
            throws Exception {
        try (var project = WatchedProject.start(folder.toRealPath())) {
            assertThat(project.getKeepAlive(USER)).matches(ok("Ada Lovelace"));

            project.edit("Ada Lovelace", "Ada King");
            project.requestUntil(USER, ok("Ada Lovelace"), ok("Ada King"));
            project.awaitLine("changed UserServiceImpl.java");
            project.awaitLine("new code is live after");

            project.edit("new User(1, \"Ada King\"", "new User(\"Ada Byron\"");
            assertThat(project.requestUntil(USER, ok("Ada King"), "UserServiceImpl.java:"))
                    .startsWith("service/src/main/java/userservice/service/UserServiceImpl.java:15")
                    .contains("constructor User");
            project.requestUntil(
                    USER, ok("Ada King"), "it does not compile; the previous code stays live");
            assertThat(project.getKeepAlive(USER)).matches(ok("Ada King"));
            assertThat(project.getOnNewConnection(USER)).matches(ok("Ada King"));

            project.edit("new User(\"Ada Byron\"", "new User(1, \"Ada Byron\"");
            project.requestUntil(USER, ok("Ada King"), ok("Ada Byron"));

            assertThat(project.stop()).isZero();
            assertThat(project.isPortFree()).isTrue();
        }
    }

    @Test
    @Tag("thorough")
    void aDebuggerAttachesAndTheServiceKeepsItsOwnSettingsThroughAWrongPom(@TempDir Path folder)
            throws Exception {
        try (var project =
                WatchedProject.startWith(folder.toRealPath(), "--debug", "--port", "0")) {
            var address =
                    project.output()
                            .replaceFirst("(?s).*doudou: debugger (127.0.0.1:\\d+).*", "$1");
            try (var debugger = new Debugger(address)) {
                debugger.stopIn(
                        "userservice.service.UserServiceImpl", "getUser", EventRequest.SUSPEND_ALL);
                var response = new FutureTask<>(() -> project.getKeepAlive(USER));
                Thread.ofVirtual().start(response);
                assertThat(debugger.awaitStop("id")).isEqualTo("1");
                debugger.resume();
                assertThat(response.get()).matches(ok("Ada Lovelace"));
            }

            Files.writeString(
                    folder.resolve("user-service/.env"),
                    "\nGDD_ROUTE_ROOT_PATH=/v2\n",
                    StandardOpenOption.APPEND);
            project.requestUntil("/v2" + USER, it -> it.contains("404"), ok("Ada Lovelace"));

            Files.writeString(folder.resolve("user-service/pom.xml"), "<project");
            project.awaitLine("changed pom.xml");
            assertThat(project.getKeepAlive("/v2" + USER)).matches(ok("Ada Lovelace"));
            assertThat(project.output()).doesNotContain("front door", "user-service |", "--debug");
            project.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--debug=true", "--debug false", "-- --debug"})
    void debugWithAValueOrAfterTwoDashesStaysASettingOfTheService(
            String words, @TempDir Path folder) throws Exception {
        assertThat(startedCommand(folder, words))
                .contains("LiveMain " + words.replace("-- ", "") + ".")
                .doesNotContain("jdwp");
    }

    @Test
    void aProgramWithItsOwnDebugSettingKeepsTheFlag(@TempDir Path folder) throws Exception {
        FileTree.write(
                folder.resolve("src/main/java/Main.java"),
                "class Main { Object debug = io.doudou.option.Option.flag(\"GDD_DEBUG\", false);"
                        + " }");

        assertThat(startedCommand(folder, "--debug"))
                .contains("--debug goes to the program", "LiveMain --debug.")
                .doesNotContain("jdwp");
    }

    /** The output up to the command line of the service, which is not started. */
    private static String startedCommand(Path folder, String words) throws Exception {
        Files.writeString(
                folder.resolve("pom.xml"),
                "<project><properties><doudou.main>Main</doudou.main></properties></project>");
        var shell =
                new ProjectShell() {
                    @Override
                    public Process start(Program program) {
                        throw new Failure("started " + program.text() + ".");
                    }
                };

        return CommandRun.of(shell, folder, ("svc run -w " + words).split(" ")).output();
    }
}
