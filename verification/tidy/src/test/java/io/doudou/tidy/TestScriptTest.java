package io.doudou.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;
import io.doudou.testkit.process.Processes.Result;
import io.doudou.text.SourceTree;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The script {@code dev/test} in a small tree, with a Maven that only prints results. */
@DisabledOnOs(OS.WINDOWS)
class TestScriptTest {

    @TempDir private Path folder;
    private Path root;

    /** The POMs are single lines, so that nothing can rely on their indentation. */
    @BeforeEach
    void createTree() throws IOException {
        root = folder.resolve("my tree");
        for (var file : List.of("dev/test", "dev/jdk", "dev/test.d/Reactor.java")) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.copy(SourceTree.ROOT.resolve(file), root.resolve(file));
        }
        pom(
                ".",
                """
                <modules><module>framework/core</module><module>plugins/redis</module>\
                <module>plugins/nats</module><!-- <module>retired</module> -->\
                <module>release/bom</module><module>examples</module></modules>\
                """);
        pom("framework/core", "");
        pom("plugins/redis", dependency("core"));
        pom("plugins/nats", "");
        pom("release/bom", dependency("core"));
        pom("examples", "<modules><module>shop</module></modules>");
        pom("examples/shop", dependency("redis"));
        write(root.resolve("plugins/redis/src/test/java/a/RedisTest.java"), "");
        installMaven("[INFO] Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
    }

    /** The folders in which the script finds its tools. */
    String searchPath() {
        return System.getenv("PATH");
    }

    @Test
    void withoutArgumentsEveryModuleIsTested() throws Exception {
        var lane = test();

        assertThat(lane.output())
                .contains("  Doudou core [1/2]\n", "\n3 passed, 0 failed, 0 skipped\n");
        assertThat(lane.status()).isZero();
        assertThat(folder.resolve("arguments")).content().doesNotContain("-pl");
    }

    @Test
    void aFailedTestFailsTheLane() throws Exception {
        installMaven("[ERROR] Tests run: 4, Failures: 1, Errors: 1, Skipped: 0");

        var lane = test();

        assertThat(lane.output()).contains("\n2 passed, 2 failed, 0 skipped\n", "FAILED after");
        assertThat(lane.status()).isEqualTo(1);
    }

    @Test
    void aNameSelectsItsModuleAndThoseInside() throws Exception {
        assertThat(test("redis", "./examples/").status()).isZero();

        assertThat(folder.resolve("arguments"))
                .content()
                .contains("-pl plugins/redis,examples,examples/shop -am");
        assertThat(root.resolve("target/test-default.txt"))
                .content()
                .startsWith("a/RedisTest.java\n");
    }

    @Test
    void theThoroughLaneCompilesAgainWhatTheLintersHaveNotSeen() throws Exception {
        var compiled = root.resolve("plugins/nats/target/classes/A.class");
        write(compiled, "");
        write(root.resolve("plugins/nats/target/maven-status/inputFiles.lst"), "");

        assertThat(test("thorough").status()).isZero();
        assertThat(compiled).doesNotExist();
        assertThat(folder.resolve("arguments"))
                .content()
                .contains("-Dgroups=thorough&")
                .doesNotContain("unchecked");
    }

    @Test
    void anUnknownNameIsRefused() throws Exception {
        var lane = test("redis", "edis");

        assertThat(lane.output()).contains("no module is called 'edis'");
        assertThat(lane.status()).isEqualTo(2);
        assertThat(folder.resolve("arguments")).doesNotExist();
    }

    @Test
    void aChangeSelectsTheModulesThatDependOnIt() throws Exception {
        commitEverything();
        assertThat(test("changed", "HEAD").output())
                .contains("0 modules are affected", "\nTesting verification/text\n");

        write(root.resolve("framework/core/New.java"), "");
        assertThat(test("changed", "HEAD").output())
                .startsWith("3 modules are affected")
                .contains("Testing examples/shop framework/core plugins/redis verification/text\n");
    }

    private void commitEverything() throws IOException, InterruptedException {
        var git = RequiredTool.GIT.require().toString();
        assertThat(
                        List.of(
                                run(git, "init"),
                                run(git, "add", "."),
                                run(
                                        git,
                                        "-c",
                                        "user.name=a",
                                        "-c",
                                        "user.email=a@b",
                                        "commit",
                                        "-m",
                                        "a")))
                .allSatisfy(step -> assertThat(step.status()).as(step.output()).isZero());
    }

    private void installMaven(String summary) throws IOException {
        var maven = folder.resolve("bin/mvn");
        write(
                maven,
                """
                #!/bin/sh
                echo "$*" >"$HOME/arguments"
                echo '[INFO] Building Doudou core 0.4.1-SNAPSHOT    [1/2]'
                echo '%s'
                """
                        .formatted(summary));
        assertThat(maven.toFile().setExecutable(true)).isTrue();
    }

    private void pom(String module, String content) throws IOException {
        write(
                root.resolve(module).resolve("pom.xml"),
                "<project><artifactId>%s</artifactId>%s</project>"
                        .formatted(Path.of(module).getFileName(), content));
    }

    private static String dependency(String artifact) {
        return "<dependencies><dependency><artifactId>%s</artifactId></dependency></dependencies>"
                .formatted(artifact);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private Result test(String... arguments) throws IOException, InterruptedException {
        return run(root.resolve("dev/test").toString(), arguments);
    }

    private Result run(String program, String... arguments)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(program).directory(root.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("PATH", folder.resolve("bin") + ":" + searchPath());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return Processes.run(builder);
    }
}
