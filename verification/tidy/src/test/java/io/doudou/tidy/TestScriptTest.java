package io.doudou.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;
import io.doudou.testkit.process.Processes.Result;
import io.doudou.text.SourceTree;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * The script {@code dev/test} in a small tree, with a Maven that builds nothing, and a runner that
 * only prints its arguments.
 */
@DisabledOnOs(OS.WINDOWS)
@Tag("thorough")
class TestScriptTest {

    private static final String HANG =
            "trap 'echo \"\\\"main\\\" waits\"' QUIT; n=0; while [ $((n += 1)) -lt 60 ]; do sleep"
                    + " 1; done";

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
        installMaven("exit 0");
        installRunner();
    }

    /** The folders in which the script finds its tools. */
    String searchPath() {
        return System.getenv("PATH");
    }

    @Test
    void withoutArgumentsEveryModuleIsTested() throws Exception {
        var lane = test();

        assertThat(lane.output())
                .contains("  building module 10/20\n", "The lane 'default' passed")
                .contains(
                        "[default, framework/core, plugins/redis, plugins/nats, release/bom,"
                                + " examples, examples/shop]");
        assertThat(lane.status()).isZero();
        assertThat(folder.resolve("arguments")).content().doesNotContain(" -pl ");
    }

    @Test
    void aFailedTestFailsTheLane() throws Exception {
        write(root.resolve("fails"), "");

        var lane = test();

        assertThat(lane.output()).contains("FAILED after");
        assertThat(lane.status()).isEqualTo(1);
    }

    @Test
    void afterAFailedBuildNoTestRunsOnOldClasses() throws Exception {
        installMaven("echo '[ERROR] A.java is wrong'; exit 1");

        var lane = test();

        assertThat(lane.output())
                .contains("A.java is wrong", "The build FAILED")
                .containsOnlyOnce("Building;")
                .doesNotContain("[default");
        assertThat(lane.status()).isEqualTo(1);
    }

    @Test
    void aBuildThatHangsShowsItsThreadsAndRunsOnceMore() throws Exception {
        installMaven("[ ! -f hung ] || exit 0; touch hung; " + HANG);

        var lane = run("env", "SILENCE_MAX=5", "dev/test");

        assertThat(lane.output()).contains("MAVEN HANGS", "\"main\" waits", "'default' passed");
        assertThat(root.resolve("target/test-build-hung.log")).content().contains("waits");
    }

    @Test
    void aSecondHangFailsTheBuild() throws Exception {
        installMaven(HANG);

        var lane = run("env", "SILENCE_MAX=1", "dev/test");

        assertThat(lane.output()).contains("The build FAILED").doesNotContain("[default");
        assertThat(lane.status()).isEqualTo(1);
    }

    @Test
    void aBuiltTreeIsTestedWithoutMaven() throws Exception {
        assertThat(test("--built", "thorough", "redis").output())
                .contains("[thorough, plugins/redis]");
        assertThat(folder.resolve("arguments")).doesNotExist();
    }

    @Test
    void theZipIsBuiltOnceAndWithoutTests() throws Exception {
        write(root.resolve("dev/version"), "#!/bin/sh\necho 1.0\n");
        write(root.resolve("dev/package"), "#!/bin/sh\necho $1 >>target/doudou-1.0.zip\n");
        assertThat(run("chmod", "+x", "dev/version", "dev/package").status()).isZero();

        assertThat(test("zip").output()).contains("'zip' passed").doesNotContain("Testing");
        assertThat(test("zip").status()).isZero();

        assertThat(root.resolve("target/doudou-1.0.zip")).hasContent("--untested");
        assertThat(folder.resolve("arguments")).doesNotExist();
    }

    @Test
    void aNameSelectsItsModuleAndThoseInside() throws Exception {
        var lane = test("redis", "./examples/");

        assertThat(lane.status()).isZero();
        assertThat(folder.resolve("arguments"))
                .content()
                .contains("-pl verification/lanes,plugins/redis,examples,examples/shop -am");
        assertThat(lane.output()).contains("[default, plugins/redis, examples, examples/shop]");
    }

    @Test
    void theThoroughLaneCompilesAgainWhatTheLintersHaveNotSeen() throws Exception {
        var compiled = root.resolve("plugins/nats/target/classes/A.class");
        var unpacked = root.resolve("plugins/nats/target/dependency-maven-plugin-markers/a");
        write(compiled, "");
        write(unpacked, "");
        write(root.resolve("plugins/nats/target/maven-status/inputFiles.lst"), "");

        assertThat(test("thorough").output()).contains("[thorough, ", "'thorough' passed");
        assertThat(compiled).doesNotExist();
        assertThat(unpacked).doesNotExist();
        assertThat(folder.resolve("arguments")).content().doesNotContain("unchecked");
    }

    @Test
    void theThoroughLaneKeepsAModuleUntilOneOfItsClassesIsNewerThanTheLinters() throws Exception {
        var compiled = root.resolve("plugins/nats/target/test-classes/A.class");
        test("build");
        write(root.resolve("plugins/nats/target/maven-status/inputFiles.lst"), "");
        write(compiled, "");
        Files.setLastModifiedTime(compiled, FileTime.fromMillis(0));
        test("build");
        assertThat(compiled).exists();

        var linted = Files.getLastModifiedTime(root.resolve("target/linted")).toInstant();
        Files.setLastModifiedTime(compiled, FileTime.from(linted.plusSeconds(2)));
        test("build");
        assertThat(compiled).doesNotExist();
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
                .contains("0 modules are affected", "[default,thorough, verification/text]");

        write(root.resolve("framework/core/New.java"), "");
        assertThat(test("changed", "HEAD").output())
                .startsWith("3 modules are affected")
                .contains("examples/shop, framework/core, plugins/redis, verification/text]");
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

    private void installMaven(String lastLine) throws IOException {
        var maven = folder.resolve("bin/mvn");
        write(
                maven,
                """
                #!/bin/sh
                echo "$*" >"$HOME/arguments"
                echo '[INFO] Building Doudou core 1.0    [10/20]'
                %s
                """
                        .formatted(lastLine));
        assertThat(maven.toFile().setExecutable(true)).isTrue();
    }

    private void installRunner() throws IOException {
        var target = root.resolve("verification/lanes/target");
        var source = folder.resolve("LaneRun.java");
        write(root.resolve(".gitignore"), "target");
        write(target.resolve("test-classpath.txt"), "");
        write(
                source,
                """
                package io.doudou.lanes;
                class LaneRun {
                    void main(String[] arguments) {
                        System.out.println(java.util.List.of(arguments));
                        System.exit(new java.io.File("fails").exists() ? 1 : 0);
                    }
                }
                """);
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(
                        javac.run(
                                System.out,
                                System.err,
                                "-proc:none",
                                "-d",
                                target + "/classes",
                                source.toString()))
                .isZero();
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
