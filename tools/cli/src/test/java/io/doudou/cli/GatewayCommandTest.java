package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Program;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** {@code doudou gateway}, and the project of {@code doudou svc init --gateway}. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("thorough")
class GatewayCommandTest {

    @TempDir private Path folder;

    @Test
    void withoutSettingsItJoinsTheSeedNodeUnderItsOwnName() throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_SERVICE_NAME=usersvc\nGDD_BROKER=kafka\n");

        var program = programOf("gateway", "--port", "8080");

        assertThat(program.command()).endsWith("--port", "8080");
        assertThat(program.environment())
                .containsEntry("GDD_SERVICE_NAME", "gateway")
                .containsEntry("GDD_BROKER", "memory")
                .containsEntry("GDD_DEFAULTS", "0.3.0")
                .containsEntry("GDD_REGISTRY", "gossip")
                .containsEntry("GDD_MEM_SEED", "localhost:56199");
    }

    @Test
    void itGetsThePluginsOfItsRegistries() throws IOException {
        var program = programOf("gateway", "--registry", "zookeeper, nats");

        assertThat(program.environment()).doesNotContainKeys("GDD_REGISTRY", "GDD_MEM_SEED");
        try (var files = Files.walk(folder.resolve("cache"))) {
            assertThat(files.filter(file -> file.endsWith("pom.xml")).findFirst().orElseThrow())
                    .content()
                    .contains("doudou-gateway", "doudou-zookeeper", "doudou-nats");
        }
    }

    @Test
    void theCommandServesThePageOfANewProject() throws Exception {
        CommandRun.succeeding(folder, "svc", "init", "front", "--gateway");

        assertServesPage("gateway");
    }

    @Test
    void aNewProjectRuns() throws Exception {
        CommandRun.succeeding(folder, "svc", "init", "front", "--gateway");

        assertServesPage("svc", "run");
    }

    private void assertServesPage(String... command) throws Exception {
        var port = FreePort.find();
        var log = Files.createFile(folder.resolve("log"));
        var started = new CompletableFuture<Process>();
        var shell =
                new ProjectShell() {
                    @Override
                    public Process start(Program program) {
                        started.complete(start(program, log));
                        return started.orTimeout(1, TimeUnit.MINUTES).join();
                    }
                };
        var arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--port=" + port, "--registry=memory"));
        var run =
                CompletableFuture.supplyAsync(
                        () -> run(shell, folder.resolve("front"), arguments.toArray(String[]::new)),
                        Thread::startVirtualThread);
        try {
            eventually(() -> run.isDone() || Files.readString(log).contains("listening on"));
            assertThat(run).as(Files.readString(log)).isNotDone();
            eventually(() -> page(port).contains("Replace this folder"));
        } finally {
            var _ = started.thenAccept(Process::destroy);
        }
        assertThat(run.orTimeout(1, TimeUnit.MINUTES).join().status()).isZero();
    }

    /** Empty while the gateway is not ready. */
    private static String page(int port) {
        try (var in = URI.create("http://127.0.0.1:" + port + "/").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException notYet) {
            return "";
        }
    }

    /** The program that a command would start; another one runs in its place. */
    private Program programOf(String... arguments) {
        var programs = new ArrayList<Program>();
        var shell =
                new ProjectShell() {
                    @Override
                    public Process start(Program program) {
                        programs.add(program);
                        return super.start(Program.in(folder, "true"));
                    }
                };
        assertThat(run(shell, folder, arguments).status()).isZero();
        return programs.getFirst();
    }

    private CommandRun run(ProjectShell shell, Path where, String... arguments) {
        var environment = Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return CommandRun.of(shell, where, environment, Ticker.system(), arguments);
    }
}
