package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.cli.scaffold.Skeleton;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The flags that every JVM of the command and of a service gets. */
class JvmFlagsTest {

    private static final String FLAG = "-XX:+ExitOnOutOfMemoryError";

    @Test
    void everyLauncherExitsOnOutOfMemoryError(@TempDir Path folder) throws IOException {
        for (var file : new Skeleton(Names.of("shop", Optional.empty()), "1").files()) {
            FileTree.write(folder.resolve(file.path()), file.content());
        }
        assertThat(folder.resolve("Dockerfile")).content().contains("\"" + FLAG + "\"");
        var service = Service.of(Project.containing(folder), Map.of());
        assertThat(service.program(List.of()).command()).contains(FLAG);
    }

    @Test
    void everyLauncherSendsWarningsOfTheJvmToStandardError(@TempDir Path folder) {
        var flags = List.of("-Xlog:all=off:stdout", "-Xlog:all=warning:stderr");

        assertThat(Service.program(folder, List.of(), List.of(), "Main").command())
                .containsSequence(flags);
        for (var script :
                List.of("doudou", "dev/release/bin/doudou", "dev/release/bin/doudou.cmd")) {
            assertThat(Path.of("../..", script)).content().contains(String.join(" ", flags));
        }
    }
}
