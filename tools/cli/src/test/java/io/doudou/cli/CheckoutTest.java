package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;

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
import java.time.Instant;
import java.util.List;
import java.util.jar.Attributes.Name;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** The script {@code ./doudou} of a fresh checkout, with a Maven that only prints that it ran. */
@DisabledOnOs(OS.WINDOWS)
@Tag("thorough")
class CheckoutTest {

    static final Path SOURCE = Path.of("../..").toAbsolutePath().normalize();

    /** Stands in for the command line, and prints its arguments. */
    static final class Echo {
        public static void main(String[] arguments) {
            System.out.println("started with " + List.of(arguments));
        }
    }

    @TempDir Path folder;
    private Path checkout;

    @BeforeEach
    void checkOutBelowANameWithSpaces() throws IOException {
        checkout = folder.resolve("my projects/d\u00fcdou \u591a");
        for (var file :
                List.of("doudou", "dev/jdk", "tools/cli/src/test/resources/transcripts/help.txt")) {
            Files.createDirectories(checkout.resolve(file).getParent());
            Files.copy(SOURCE.resolve(file), checkout.resolve(file));
        }
        installMaven("");
    }

    /** The folders in which the script finds its tools. */
    String searchPath() {
        return System.getenv("PATH");
    }

    private void installMaven(String lastCommands) throws IOException {
        var maven = folder.resolve("bin/mvn");
        FileTree.write(
                maven,
                """
                #!/bin/sh
                echo "$*" >>"$HOME/builds"
                mkdir -p "$HOME/.m2/repository/io/doudou/doudou-parent"
                echo '[INFO] Building Doudou core 1 [1/1]'
                """
                        + lastCommands);
        assertThat(maven.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void helpIsThereWithoutABuild() throws IOException, InterruptedException {
        assertThat(run("--help"))
                .startsWith("From a plain Java interface to a running, documented service.\n")
                .doesNotContain("building", "$ doudou");
        assertThat(run("svc", "init", "-h")).contains("Usage: doudou svc init");
    }

    @Test
    void aProjectIsMadeWithoutABuild() throws IOException, InterruptedException {
        copySources();

        assertThat(run("svc", "init", "l\u00e4den", "--db", "-t", "Shop"))
                .contains("new   api/src/main/java/laden/Shop.java", "Next: cd l\u00e4den && ")
                .doesNotContain("building", "warning");
        assertThat(folder.resolve("l\u00e4den/pom.xml"))
                .content()
                .containsPattern("doudou-parent</artifactId>\\s*<version>\\d+\\.\\d+");
    }

    private void copySources() throws IOException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        FileTree.write(
                checkout.resolve("release/bom/pom.xml"),
                Files.readAllBytes(SOURCE.resolve("release/bom/pom.xml")));
        FileTree.copy(SOURCE.resolve("tools/cli/src/main"), checkout.resolve("tools/cli/src/main"));
    }

    @Test
    void itBuildsAndStartsInAPathWithSpaces() throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));

        assertThat(run("svc", "init", "two words"))
                .contains("doudou: building")
                .endsWith("started with [svc, init, two words]\n");
    }

    @Test
    void theImageProgramIsBuiltBeforeTheFirstPush() throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        var program = "building the program that pushes images";

        assertThat(run("svc", "run")).doesNotContain(program);
        assertThat(run("svc", "push", "--help")).doesNotContain(program);
        assertThat(run("svc", "push", "-r", "x")).contains(program);
    }

    @Test
    void aServiceInOneFileBuildsPluginsOnlyWhenItNamesOne()
            throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        FileTree.write(checkout.resolve("tools/cli/pom.xml"), "");
        FileTree.write(checkout.resolve("plugins/redis/pom.xml"), "");
        FileTree.write(folder.resolve("Plain.java"), "class Plain {}");
        FileTree.write(folder.resolve("Shared.java"), "//DEPS io.doudou:doudou-redis");

        run("run", "Plain.java");
        run("run", "Plain.java");
        run("run", "Shared.java");
        run("run", "Plain.java");

        assertThat(builds())
                .satisfiesExactly(
                        first -> assertThat(first).contains("-pl tools/cli -am"),
                        second -> assertThat(second).contains("-pl plugins/redis,tools/cli -am"));
    }

    @Test
    void aQuietMavenIsWaitedForWhenReadFailsAsInBash32() throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        FileTree.write(folder.resolve("bash-env"), "read() { builtin read \"$@\" || return 1; }");
        // A timeout can cut the line that ends the silence, so that line does not matter.
        installMaven(
                """
                sleep 1.5
                echo '[INFO] Compiled'
                echo '[INFO] Building Doudou data 0.8.0-SNAPSHOT   [2/2]'
                """);

        assertThat(run("version"))
                .contains("\n  Doudou core [1/1]\n  Doudou data [2/2]\n")
                .endsWith("started with [version]\n");
    }

    @Test
    void aFailedBuildShowsMavensErrorsWithoutItsAdvice() throws IOException, InterruptedException {
        installMaven(
                """
                printf '[ERROR] %s\\n' 'No space left -> [Help 1]' '' 'Re-run Maven using -X'
                exit 1
                """);

        assertThat(run(1, List.of(checkout.resolve("doudou").toString(), "version")))
                .contains("[1/1]\nNo space left\ndoudou: building failed");
    }

    @Test
    void linksToTheScriptLeadToItsCheckout() throws IOException, InterruptedException {
        var first = Files.createSymbolicLink(folder.resolve("link"), checkout.resolve("doudou"));
        var second = folder.resolve("bin/doudou");
        Files.createSymbolicLink(second, second.getParent().relativize(first));

        assertThat(run(0, List.of(second.toString(), "--help"))).contains("Usage: doudou");
    }

    @Test
    void theJdkIsFoundThroughLinksOnThePath() throws IOException, InterruptedException {
        var jdk = folder.resolve("my jdk");
        FileTree.write(jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
        for (var program : List.of(jdk.resolve("bin/java"), jdk.resolve("bin/javac"))) {
            FileTree.write(program, "");
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }
        Files.createSymbolicLink(folder.resolve("alternative"), Path.of("my jdk/bin/java"));
        Files.createSymbolicLink(folder.resolve("bin/java"), Path.of("../alternative"));

        assertThat(run(0, List.of("env", "JAVA_HOME=", checkout.resolve("dev/jdk").toString())))
                .isEqualTo(jdk.toRealPath() + "\n");
    }

    @Test
    void theBuildIsToldTheCommitAndWhetherTrackedFilesDiffer()
            throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        FileTree.write(checkout.resolve("pom.xml"), "committed");
        git(checkout, "init");
        git(checkout, "add", "pom.xml");
        git(checkout, "commit", "-m", "Begin");
        var commit = git(checkout, "rev-parse", "HEAD").substring(0, 8);

        run("version");
        FileTree.write(checkout.resolve("pom.xml"), "edited");
        makeNewest(checkout.resolve("pom.xml"));
        run("version");

        assertThat(builds())
                .satisfiesExactly(
                        clean -> assertThat(clean).contains(" -Ddoudou.commit=" + commit + " "),
                        edited -> assertThat(edited).contains("=" + commit + "-modified "));
    }

    @Test
    void sourcesInsideAnotherRepositoryHaveNoCommit() throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        git(folder, "init");
        git(folder, "commit", "--allow-empty", "-m", "Begin");

        run("version");

        assertThat(builds()).singleElement().asString().doesNotContain("doudou.commit");
    }

    @Test
    void aNewVersionIsBuiltWithoutTheJarsOfTheOldOne() throws IOException, InterruptedException {
        packEcho(checkout.resolve("tools/cli/target/doudou-cli.jar"));
        run("version");
        var old = checkout.resolve("tools/cli/target/lib/doudou-core-0.1.0-SNAPSHOT.jar");
        FileTree.write(old, "");
        FileTree.write(checkout.resolve("pom.xml"), "pulled");
        makeNewest(checkout.resolve("pom.xml"));

        assertThat(run("version")).contains("doudou: building");
        assertThat(old).doesNotExist();
    }

    @Test
    void theRepositoryOfTheSettingsIsReadOnceUntilTheyChange()
            throws IOException, InterruptedException {
        copySources();
        installMaven("mkdir -p \"$HOME/first/io/doudou/doudou-parent\"");
        setRepository("first");
        run("version");
        assertThat(folder.resolve("first/io/doudou/source-tree")).exists();

        var reader =
                checkout.resolve("tools/cli/src/main/java/io/doudou/cli/scaffold/Checkout.java");
        var modified = Files.getLastModifiedTime(reader);
        var source = Files.readString(reader);
        Files.setLastModifiedTime(Files.writeString(reader, "does not compile"), modified);
        assertThat(run("version")).isEqualTo("started with [version]\n");

        Files.setLastModifiedTime(Files.writeString(reader, source), modified);
        setRepository("second");
        run("version");
        assertThat(folder.resolve("second/io/doudou/source-tree")).exists();
    }

    private void setRepository(String name) throws IOException {
        FileTree.write(
                folder.resolve(".m2/settings.xml"),
                """
                <settings>
                  <!-- <localRepository>${user.home}/example</localRepository> -->
                  <localRepository>
                    ${user.home}/%s
                  </localRepository>
                </settings>
                """
                        .formatted(name));
    }

    /** Some file systems and tools know only whole seconds. */
    private static void makeNewest(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().plusSeconds(2)));
    }

    private List<String> builds() throws IOException {
        return Files.readAllLines(folder.resolve("builds"));
    }

    private String git(Path repository, String... arguments)
            throws IOException, InterruptedException {
        var git = RequiredTool.GIT.require().toString();
        var options =
                Stream.of(
                        git,
                        "-C",
                        repository.toString(),
                        "-c",
                        "user.name=a",
                        "-c",
                        "user.email=a@b");
        return run(0, Stream.concat(options, Stream.of(arguments)).toList());
    }

    /** Writes a jar without classes, whose manifest points to those of this test. */
    private static void packEcho(Path jar) throws IOException {
        var manifest = new Manifest();
        var attributes = manifest.getMainAttributes();
        attributes.put(Name.MANIFEST_VERSION, "1.0");
        attributes.put(Name.MAIN_CLASS, Echo.class.getName());
        var classes = Echo.class.getProtectionDomain().getCodeSource().getLocation();
        attributes.put(Name.CLASS_PATH, classes.toString());
        Files.createDirectories(jar.getParent());
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    private String run(String... arguments) throws IOException, InterruptedException {
        var script = Stream.of(checkout.resolve("doudou").toString());
        return run(0, Stream.concat(script, Stream.of(arguments)).toList());
    }

    private String run(int status, List<String> command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command);
        var environment = builder.environment();
        environment.put("HOME", folder.toString());
        environment.put("PATH", folder.resolve("bin") + ":" + searchPath());
        environment.put("BASH_ENV", folder.resolve("bash-env").toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("LC_ALL", "C");
        environment.keySet().removeAll(List.of("MAVEN_OPTS", "MAVEN_ARGS"));
        var result = Processes.run(builder.directory(folder.toFile()));
        assertThat(result.status()).as(result.output()).isEqualTo(status);
        return result.output();
    }
}
