package io.doudou.release;

import static io.doudou.release.CompiledDefaults.PROGRAMS;
import static io.doudou.release.CompiledDefaults.TYPES;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.contract.Contract;
import io.doudou.option.Settings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.spi.ToolProvider;

/** Checks which defaults a running program has. */
class CompiledDefaultsTest {

    @TempDir Path folder;

    @Test
    void theStartedClassDecidesWhereverItIsOnTheClassPath() throws IOException {
        var library = jar(compiled(PROGRAMS, "other.Main", "0.1.0"), "");
        var own = jar(compiled(PROGRAMS, "shop.Main", "0.2.0"), "Main-Class: shop.Main");

        assertThat(defaults("shop.Main --port 0", library, own)).isEqualTo("0.2.0");
        assertThat(defaults("shop/shop.Main", library, own)).isEqualTo("0.2.0");
        assertThat(defaults(own + " --port 0", library, own)).isEqualTo("0.2.0");
    }

    @Test
    void underALauncherTheProjectsClassesWinOverJarsAndInterfaces() throws IOException {
        var library = jar(compiled(PROGRAMS, "other.Main", "0.3.0"), "");
        var api = compiled(TYPES, "other.Api", "0.1.0");
        var own = compiled(PROGRAMS, "shop.Main", "0.2.0");

        assertThat(defaults("Launcher", library, api, own)).isEqualTo("0.2.0");
    }

    @Test
    void withoutAMainClassTheOldestInterfaceDecides() throws IOException {
        var newer = compiled(TYPES, "other.Api", "0.3.0");
        var older = jar(compiled(TYPES, "shop.Api", "0.2.0"), "");

        assertThat(defaults("", newer, older)).isEqualTo("0.2.0");
    }

    @Test
    void theResourceOfARemovedClassDoesNotCount() throws IOException {
        var classes = compiled(PROGRAMS, "shop.Main", "0.3.0");
        write(classes.resolve(PROGRAMS + "shop.App"), "0.2.0");

        assertThat(defaults("Launcher", classes)).isEqualTo("0.3.0");
    }

    @Test
    void programsOfEarlierGeneratorsKeepTheRulesThatTheyRanWith() throws IOException {
        var classes = folder.resolve("classes");
        write(classes.resolve("shop/Main.class"), "");
        assertThat(defaults("shop.Main", classes)).isEqualTo("0.1.0");

        var gateway = jar(classes, "Doudou-Version: 0.3.0-alpha-1-g35a8834d");
        assertThat(defaults(gateway.toString(), gateway)).isEqualTo("0.3.0");

        write(classes.resolve(Contract.FOLDER + "shop.Api"), "");
        assertThat(defaults("shop.Main", classes)).isEqualTo("0.3.0");
    }

    @Test
    void aNewerLibraryDoesNotRaiseTheDefaultsOfAnEarlierProgram() throws IOException {
        var own = folder.resolve("classes");
        write(own.resolve("shop/Main.class"), "io/doudou/app/Application");
        var api = compiled(TYPES, "other.Api", "0.3.0");
        write(api.resolve(Contract.FOLDER + "other.Api"), "");
        var library = compiled(PROGRAMS, "other.Main", "0.3.0");

        assertThat(defaults("shop.Main", own, jar(api, ""))).isEqualTo("0.1.0");
        assertThat(defaults("shop.Main", own, jar(library, ""))).isEqualTo("0.1.0");
    }

    @Test
    void theSettingWinsAndMustNameAKnownRelease() {
        assertThat(ProjectDefaults.of(ProjectDefaults.addTo(setTo("0.2")))).hasToString("0.2.0");
        assertThat(ProjectDefaults.of(ProjectDefaults.addTo(setTo(""))))
                .as("the defaults that the build gives these tests")
                .isEqualTo(ReleaseNumber.current().orElseThrow());
        assertThatThrownBy(() -> ProjectDefaults.of(setTo("99.0.0")))
                .hasMessageContainingAll("GDD_DEFAULTS", "this or an earlier release");
    }

    private Settings setTo(String release) {
        return Settings.load(new String[0], Map.of("GDD_DEFAULTS", release), folder);
    }

    private Path compiled(String kind, String type, String defaults) throws IOException {
        var classes = folder.resolve("classes of " + type);
        write(classes.resolve(type.replace('.', '/') + ".class"), "");
        write(classes.resolve(kind + type), defaults);
        return classes;
    }

    private Path jar(Path classes, String attribute) throws IOException {
        var manifest = write(folder.resolve("manifest"), attribute).toString();
        var jar = classes + ".jar";
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cfm", jar, manifest, "-C", classes.toString(), ".");
        return Path.of(jar);
    }

    private static Path write(Path file, String line) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, line + "\n");
    }

    private static String defaults(String command, Path... classPath) throws IOException {
        var urls = new ArrayList<URL>();
        for (var entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), null)) {
            return new CompiledDefaults(loader, command).find().release().toString();
        }
    }
}
