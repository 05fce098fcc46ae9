package io.doudou.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Names;
import io.doudou.cli.scaffold.Skeleton;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of a packaged service, with a fake Java runtime that prints its arguments. */
@DisabledOnOs(OS.WINDOWS)
class PackedServiceTest {

    @TempDir private Path folder;
    private PackedService service;

    @BeforeEach
    void pack() throws IOException {
        var home = folder.resolve("a b/shop");
        service = new PackedService(home, "shop", "shop.service.Main", "shop-service.jar", false);
        var java = home.resolve("runtime/bin/java");
        Files.createDirectories(java.getParent());
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void theScriptWorksFromAnyFolderAndThroughALink() throws Exception {
        var link =
                Files.createSymbolicLink(folder.resolve("start"), new StartScript(service).write());

        assertThat(run(link.toString(), "--port", "6061"))
                .containsSubsequence("-XX:MaxRAMPercentage=75", "-Xmx64m", "-cp")
                .containsSequence(
                        "-cp",
                        "%1$s/lib/libraries.jar:%1$s/app/shop-service.jar"
                                .formatted(service.folder().toRealPath()),
                        "shop.service.Main",
                        "--port",
                        "6061");
    }

    @Test
    void windowsHasAScriptThatUsesOnlyARuntimeOfWindows() throws Exception {
        assertThat(new StartScript(service).writeForWindows())
                .content()
                .contains(
                        "%JAVA_HOME%\\bin\\java",
                        "\\app\\shop-service.jar\" shop.service.Main %*\r\n")
                .doesNotContain("runtime");

        Files.move(
                service.runtime().resolve("bin/java"), service.runtime().resolve("bin/java.exe"));

        assertThat(new StartScript(service).writeForWindows())
                .content()
                .contains("%here%\\runtime\\bin\\java");
        assertThat(service.java()).startsWith(service.runtime().toString());
    }

    @Test
    void theCacheIsNotUsedAfterAJarWasReplaced() throws Exception {
        Files.createDirectories(service.cache());
        Files.createFile(service.cacheFile());
        Files.writeString(
                Files.createDirectories(service.libraries()).resolve("a.jar"), "ä".repeat(300));
        var jar = Files.writeString(service.libraries().resolve("b.jar"), "old");
        var script = new StartScript(service).write().toString();
        assertThat(run(script)).doesNotContain("-XX:AOTMode=off");

        Files.writeString(jar, "new");

        assertThat(run(script))
                .contains("-XX:AOTMode=off")
                .anyMatch(line -> line.contains("have changed"));
    }

    @Test
    void theCacheIsNotUsedBesideAnAgent() throws Exception {
        Files.createDirectories(service.cache());
        Files.createFile(service.cacheFile());
        Files.writeString(Files.createDirectories(service.libraries()).resolve("a.jar"), "a");
        var script = new StartScript(service).write().toString();

        assertThat(run("env", "JAVA_TOOL_OPTIONS=-javaagent:otel.jar", script))
                .contains("-XX:AOTMode=off")
                .anyMatch(line -> line.contains("beside a Java agent"));
    }

    @Test
    void onlyAJavaThatKnowsThemGetsTheFlagsOfTheCache() throws Exception {
        Files.createDirectories(service.cache());
        Files.createFile(service.cacheFile());
        Files.writeString(Files.createDirectories(service.libraries()).resolve("a.jar"), "a");
        var home = folder.resolve("jdk");
        Files.move(service.runtime(), home);
        var script = new StartScript(service).write().toString();

        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
        assertThat(run("env", "JAVA_HOME=" + home, script))
                .containsSequence(PackedService.CACHE_FLAGS);
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"29\"\n");
        assertThat(run("env", "JAVA_HOME=" + home, script))
                .doesNotContainAnyElementsOf(PackedService.CACHE_FLAGS);
    }

    @Test
    void aMachineWithAnOlderJavaIsToldSo() throws Exception {
        var home = folder.resolve("jdk");
        Files.move(service.runtime(), home);
        var script = new StartScript(service).write().toString();

        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
        assertThat(run("env", "JAVA_HOME=" + home, script)).contains("shop.service.Main");
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");
        assertThat(run("sh", "-c", "JAVA_HOME='" + home + "' '" + script + "' || true"))
                .singleElement()
                .asString()
                .startsWith("shop needs Java 25 or later")
                .endsWith("is 17: set JAVA_HOME");
        assertThat(run("sh", "-c", "JAVA_HOME=/away '" + script + "' || true"))
                .containsExactly(
                        "shop needs Java 25 or later, and /away/bin/java is missing: set"
                                + " JAVA_HOME");
    }

    @Test
    void aServiceWithoutALocaleRunsInUtf8() throws Exception {
        Files.writeString(service.runtime().resolve("bin/java"), "#!/bin/sh\necho \"$LC_ALL\"\n");
        var script = new StartScript(service).write().toString();

        assertThat(run("env", "LC_ALL=C", script)).containsExactly("C.UTF-8");
        assertThat(ServiceImage.environment()).containsEntry("LANG", "C.UTF-8");
    }

    @Test
    void warningsOfTheJvmGoToStandardError() throws Exception {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var cache = Files.writeString(folder.resolve("broken.aot"), "x");
        var program =
                Program.in(folder, java)
                        .with(PackedService.FLAGS)
                        .with(List.of("-XX:AOTCache=" + cache, "-version"));

        var result = Shell.system().runWithInput(program, "");

        assertThat(result.output()).isEmpty();
        assertThat(result.errors()).contains("[aot]");
    }

    private List<String> run(String... words) {
        var outcome = Shell.system().run(Program.in(folder, words).with("JAVA_OPTS", "-Xmx64m"));
        assertThat(outcome.status()).as(outcome::toString).isZero();
        return outcome.lines();
    }

    @Test
    void theArchiveKeepsExecutablePermissions() throws IOException {
        new StartScript(service).write();

        var archive = ZipArchive.write(service);

        var options = Map.of("enablePosixFileAttributes", true);
        try (var zip = FileSystems.newFileSystem(archive, options)) {
            assertThat(Files.getPosixFilePermissions(zip.getPath("shop/bin/shop")))
                    .contains(PosixFilePermission.OTHERS_EXECUTE);
        }
    }

    @Test
    void systemdWaitsForALongGracePeriodButNotForEver() {
        assertThat(new StartScript(service).writeUnit())
                .content()
                .contains("\nTimeoutStopSec=15min\n", "\nKillMode=mixed\n");
    }

    @Test
    @Tag("system")
    void theDebianPackageHasTheServiceAndItsUnit() throws Exception {
        RequiredTool.debian("dpkg-deb").require();
        new StartScript(service).write();

        var file = new DebianPackage(service, Shell.system()).write("1.2-SNAPSHOT").toString();

        assertThat(run("dpkg-deb", "--field", file, "Package", "Version"))
                .containsExactly("Package: shop", "Version: 1.2~SNAPSHOT");
        assertThat(String.join("\n", run("dpkg-deb", "--contents", file)))
                .containsPattern("-rwxr-xr-x root/root .* ./opt/shop/bin/shop")
                .contains("./lib/systemd/system/shop.service");
    }

    @Test
    void theDockerfileOfANewProjectMakesTheSameImage() {
        var dockerfile =
                new Skeleton(Names.of("shop", Optional.empty()), "1")
                        .files().stream()
                                .filter(file -> file.path().equals("Dockerfile"))
                                .findFirst()
                                .orElseThrow()
                                .content();

        assertThat(dockerfile)
                .contains("FROM " + ServiceImage.BASE_WITH_JAVA + "\n", "WORKDIR /app\n")
                .contains("USER " + ServiceImage.USER, "EXPOSE " + ServiceImage.PORT);
        ServiceImage.environment()
                .forEach((name, value) -> assertThat(dockerfile).contains(name + "=" + value));
        assertThat(PackedService.FLAGS)
                .allSatisfy(flag -> assertThat(dockerfile).contains('"' + flag + '"'));
    }
}
