package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The contract in a real Gradle build, which is incremental and copies no resources first. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GradleContractTest {

    private static final String BUILD =
            """
            plugins { id 'java' }
            def libraries = files(file('libraries').readLines())
            dependencies {
                implementation libraries
                annotationProcessor libraries
            }
            """;

    @TempDir private Path project;
    @TempDir private Path home;
    private final Shell shell = new ChangedShell(this::withGradle);

    @Test
    void aRenameFailsTheBuildUntilItIsAccepted() throws IOException {
        Files.writeString(project.resolve("settings.gradle"), "");
        Files.writeString(project.resolve("build.gradle"), BUILD);
        Files.write(
                project.resolve("libraries"),
                ProjectTests.LIBRARIES.stream().map(Path::toString).toList());
        write("Orders", "@io.doudou.service.Service public interface Orders { Order getOrder(); }");
        write("Stock", "@io.doudou.service.Service public interface Stock { int getCount(); }");
        write("Order", "public record Order(long cents) {}");
        assertThat(CommandRun.of(shell, project, "svc", "contract").output()).contains("wrote");
        assertThat(build()).contains("BUILD SUCCESSFUL");

        write("Order", "public record Order(long amount) {}");

        assertThat(build()).contains("Order.java:1: error: Order.cents was renamed", "1 error");
        assertThat(
                        CommandRun.of(shell, project, "svc", "contract", "--accept", "Order.cents")
                                .output())
                .contains("Accepted");
        assertThat(project.resolve(ModuleContract.PATH)).content().contains("amount long #2");
    }

    private String build() {
        return String.join(
                "\n",
                shell.run(Program.in(project, "gradle", "--no-daemon", "compileJava")).lines());
    }

    private Program withGradle(Program program) {
        return Program.in(
                        project,
                        RequiredTool.conda("gradle").require().toString(),
                        "--offline",
                        "-Dorg.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
                .with(program.command().subList(1, program.command().size()))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("GRADLE_USER_HOME", home.toString());
    }

    private void write(String name, String source) throws IOException {
        FileTree.write(
                project.resolve("src/main/java/shop/" + name + ".java"), "package shop; " + source);
    }
}
