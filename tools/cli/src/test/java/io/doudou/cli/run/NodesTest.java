package io.doudou.cli.run;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Terminal;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** A save that comes while the code of the last one is still starting. */
@Timeout(120)
class NodesTest {

    @TempDir private Path folder;
    @AutoClose private final Ports ports = Ports.claim(OptionalInt.of(0));
    private final FakeProcesses shell = new FakeProcesses();
    private List<LocalService> services;
    private Launcher launcher;

    @BeforeEach
    void create() throws IOException {
        FileTree.write(
                folder.resolve("users/pom.xml"),
                "<project><properties><doudou.main>Main</doudou.main></properties></project>");
        services = Plan.of(folder, Map.of()).services();
        var options = RunOptions.of(false, List.of(), List.of(), Map.of());
        var cluster =
                new ClusterSettings(
                        folder,
                        options,
                        ports,
                        new DerivedSettings(folder, options, Terminal.system(Map.of())));
        launcher = new Launcher(folder, options, cluster, shell, folder.resolve("work"));
    }

    @Test
    void theProcessIsKeptAndItsRequestsWaitForTheNewerCode() throws Exception {
        try (var nodes = starting(Duration.ofDays(1))) {
            var process = shell.started.getFirst();
            var save = Thread.ofPlatform().start(() -> update(nodes, "second"));
            eventually(() -> !save.isAlive() || save.getState() == Thread.State.TIMED_WAITING);
            process.report("0 ready http://127.0.0.1:1");
            save.join();

            assertThat(shell.started).containsExactly(process);
            assertThat(process.nextCommand()).isEqualTo("0 hold");
            assertThat(process.nextCommand()).isEqualTo("0 " + code("second").line());
        }
    }

    @Test
    void aProcessWhoseStartHangsIsReplaced() throws Exception {
        try (var nodes = starting(Duration.ZERO)) {
            update(nodes, "second");

            assertThat(shell.started).extracting(Process::isAlive).containsExactly(false, true);
            assertThat(shell.started.getLast().nextCommand())
                    .isEqualTo("0 " + code("second").line());
        }
    }

    private Nodes starting(Duration startTimeout) throws InterruptedException {
        var out = new PrintWriter(Writer.nullWriter());
        var log = new MergedLog(new Terminal(out, out, false, true, () -> Instant.EPOCH));
        var nodes = new Nodes(launcher, log, startTimeout, _ -> {});
        update(nodes, "first");
        nodes.open();
        assertThat(shell.started.getFirst().nextCommand()).isEqualTo("0 " + code("first").line());
        return nodes;
    }

    private void update(Nodes nodes, String version) {
        var layouts = launcher.layouts(services, _ -> List.of());
        nodes.update(services, layouts, Map.of("users", code(version)), Set.of());
    }

    private static LiveCommand.Load code(String version) {
        return new LiveCommand.Load("Main", List.of(version));
    }
}
