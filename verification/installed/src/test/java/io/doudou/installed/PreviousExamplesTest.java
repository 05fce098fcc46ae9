package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.process.Processes;
import io.doudou.testkit.process.Processes.Result;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The examples of the previous release pass their own tests on the jars of the last commit. They
 * come from git's history, and only the version in their POMs changes.
 */
@Tag("system")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class PreviousExamplesTest {

    /** The tests that check no promise, each with its reason. */
    private static final Path EXCEPTIONS =
            Path.of("src/test/resources/previous-examples.txt").toAbsolutePath();

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(20);

    /** Compiles nothing, but the phase lets modules find each other. */
    private static final String AS_COMPILED = "-Dmaven.main.skip compile surefire:test";

    @TempDir private static Path compiled;
    private static String commit;
    private static ReleaseZip previous;

    @TempDir private Path home;

    @BeforeAll
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    static void compileWithThePreviousRelease() throws Exception {
        commit = ReleaseZip.previousCommit();
        previous = ReleaseZip.of(commit);
        var user = InstalledRelease.in(compiled, previous);
        checkOut(user, compiled, previous);
        maven(user, compiled, "test-compile").successfulOutput();
    }

    @Test
    void theyPassAsTheyWereCompiled() throws Exception {
        var user = InstalledRelease.in(home);
        copyCompiled(user);

        var output = maven(user, home, AS_COMPILED).successfulOutput();

        assertThat(output).doesNotContain("[INFO] Compiling ");
        assertEachRanOnTheNewJars();
    }

    @Test
    void theyPassWhenTheyAreCompiledAgain() throws Exception {
        var user = InstalledRelease.in(home);
        checkOut(user, home, ReleaseZip.current());

        maven(user, home, "test").successfulOutput();

        assertEachRanOnTheNewJars();
    }

    @Test
    void theyFailOnAReleaseThatHasLostAClass() throws Exception {
        var user = InstalledRelease.in(home);
        copyCompiled(user);
        var jar = "io/doudou/doudou-http-api/%1$s/doudou-http-api-%1$s.jar";
        try (var classes =
                FileSystems.newFileSystem(
                        user.repository().resolve(jar.formatted(ReleaseZip.current().version())))) {
            Files.delete(classes.getPath("io/doudou/http/Input.class"));
        }

        var result = maven(user, home, "-pl hello -Dtest=HelloTest " + AS_COMPILED);

        assertThat(result.status()).isNotZero();
        assertThat(home.resolve("examples/hello/target/surefire-reports/TEST-hello.HelloTest.xml"))
                .content()
                .contains("NoClassDefFoundError");
    }

    /** With the options of that release's Maven, which leave out the tests that need servers. */
    private static void checkOut(InstalledRelease user, Path folder, ReleaseZip release)
            throws Exception {
        var archive = folder.resolve("examples.tar").toString();
        var git = "git archive -o \"$0\" " + commit + " examples .mvn/maven.config";
        user.run(ReleaseZip.SOURCE_TREE, "sh", "-ec", git, archive);
        user.run(folder, "tar", "-xf", archive);
        changeVersion(folder, previous.version() + "-SNAPSHOT", release.version());
    }

    private void copyCompiled(InstalledRelease user) throws Exception {
        user.run(compiled, "cp", "-Rp", "examples", ".mvn", home.toString());
        changeVersion(home, previous.version(), ReleaseZip.current().version());
    }

    /** The defaults stay, as they do for a user who only raises the version. */
    private static void changeVersion(Path folder, String from, String to) throws IOException {
        for (var pom : files(folder.resolve("examples"), "pom\\.xml")) {
            var text = Files.readString(pom);
            Files.writeString(pom, text.replace("version>" + from + "<", "version>" + to + "<"));
        }
    }

    private static Result maven(InstalledRelease user, Path folder, String words) throws Exception {
        var builder =
                user.builder(
                        folder.resolve("examples"),
                        "mvn",
                        "--fail-at-end",
                        "-Dmaven.test.redirectTestOutputToFile",
                        "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
                        "-Dsurefire.excludesFile=" + EXCEPTIONS);
        builder.command().addAll(List.of(words.split(" ")));
        return Processes.run(builder, BUILD_TIMEOUT);
    }

    /**
     * Surefire passes a module whose tests it does not find, and its reports have the class path.
     */
    private void assertEachRanOnTheNewJars() throws Exception {
        var examples = home.resolve("examples");
        var core = "doudou-core-" + ReleaseZip.current().version() + ".jar";
        var tests = files(examples, ".*Test\\.java");
        assertThat(tests).isNotEmpty();
        for (var test : tests) {
            var module = examples.relativize(test).toString().replaceFirst("/src/test/.*", "");
            if (!Files.readString(test).contains("@Tag(")) {
                assertThat(files(examples.resolve(module), "TEST-.*\\.xml"))
                        .as("the reports of " + module)
                        .isNotEmpty()
                        .allSatisfy(report -> assertThat(report).content().contains(core));
            }
        }
    }

    private static List<Path> files(Path folder, String pattern) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(it -> it.getFileName().toString().matches(pattern)).toList();
        }
    }
}
