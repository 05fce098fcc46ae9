package io.doudou.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A new project is pushed to a real registry by the command line, and run from its image. */
@Timeout(600)
@Tag("system")
class ShippedServiceTest {

    private static final int CHANGE_BYTES_MAX = 200_000;

    @TempDir private static Path folder;
    @AutoClose private static ShippedProject project;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    static void pushANewProject() throws Exception {
        RequiredTool.GIT.require();
        project = ShippedProject.create(folder);
        project.push("first");
    }

    @Test
    void theImageServesRequestsAsAnUnprivilegedUser() throws Exception {
        assertThat(System.getProperty("user.name"))
                .as("the user, who must be root to run an image in namespaces of its own")
                .isEqualTo("root");
        new RequiredTool("unshare", "apt-get install util-linux").require();
        var image = project.pull("first", folder.resolve("root"));

        try (var service = RunningImage.start(image, Map.of())) {
            assertThat(service.get("/item?id=1")).contains("\"id\":1");
            assertThat(service.log()).content().doesNotContain("warning");
        }
        assertThat(image.user()).isEqualTo("10001:10001");
    }

    @Test
    void theImageNamesItsCommitAndHasNeitherSettingsNorSources() throws Exception {
        var image = project.pull("first", folder.resolve("files"));

        assertThat(image.label("revision"))
                .isEqualTo(project.run("git", "rev-parse", "HEAD").getFirst());
        assertThat(image.label("version")).isEqualTo("0.1.0-SNAPSHOT");
        try (var files = Files.walk(image.root())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .contains("shop-service.jar", "libraries.aot")
                    .noneMatch(name -> name.matches("\\.env|javac|.*\\.java"));
        }
    }

    @Test
    void theCacheHasNoMachineCodeAndSoFitsEveryProcessor() throws Exception {
        var packed = project.home().resolve("target/shop");

        var log =
                project.run(
                        packed.resolve("runtime/bin/java").toString(),
                        "-XX:AOTMode=on",
                        "-XX:AOTCache=" + packed.resolve("cache/libraries.aot"),
                        "-Xlog:aot+codecache+init",
                        "--class-path=" + packed.resolve("lib/libraries.jar"),
                        "--version");

        assertThat(log).anyMatch(line -> line.endsWith("AOT Code Cache is empty"));
    }

    @Test
    void theRuntimeHasAllLocalesCharsetsAndStandardModules() throws Exception {
        var java = project.home().resolve("target/shop/runtime/bin/java").toString();

        assertThat(project.run(java, "--list-modules"))
                .map(module -> module.replaceFirst("@.*", ""))
                .contains("java.se", "java.desktop", "jdk.localedata", "jdk.charsets")
                .doesNotContain("jdk.compiler");
    }

    @Test
    void theSameSourcesGiveTheSameDigestAndAChangeSendsLittle() throws Exception {
        var digest = project.digest("first");
        FileTree.delete(project.home().resolve("target/shop/app"));
        FileTree.delete(project.home().resolve("target/shop/lib"));

        project.push("again");

        assertThat(project.digest("again")).isEqualTo(digest);
        project.edit("an example", "another example");
        project.sent();

        project.push("changed");

        assertThat(project.sent()).isLessThan(CHANGE_BYTES_MAX);
        assertThat(project.digest("changed")).isNotEqualTo(digest);
        assertThat(project.home().resolve("deploy/default/rendered.yaml"))
                .content()
                .contains("shop:changed@" + project.digest("changed"));
    }
}
