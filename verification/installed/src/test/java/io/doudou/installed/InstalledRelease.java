package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.testkit.RequiredTool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The zip of {@code dev/package}, installed for a user with a home folder and a Maven repository of
 * their own. Nothing of the source tree is on its class path.
 */
final class InstalledRelease {

    private static final String NAME =
            "doudou-" + System.getProperty("doudou.version").replace("-SNAPSHOT", "");
    private static final Path ZIP = Path.of("../../target", NAME + ".zip").toAbsolutePath();

    private final Path home;

    private InstalledRelease(Path home) {
        this.home = home;
    }

    /** Installs the release as the manual says. */
    static InstalledRelease in(Path home) throws IOException, InterruptedException {
        assertThat(ZIP).as("the release; build it with: dev/package").exists();
        var release = new InstalledRelease(home);
        release.linkOtherLibraries();
        var unzip = RequiredTool.debian("unzip").require();
        release.run(home, List.of(unzip.toString(), "-q", ZIP.toString()));
        release.run(home, List.of(home.resolve(NAME).resolve("install").toString()));
        return release;
    }

    /** Runs the installed command, which must succeed, and returns its output. */
    String doudou(Path folder, String... arguments) throws IOException, InterruptedException {
        var command = home.resolve(".local/bin/doudou").toString();
        return run(folder, Stream.concat(Stream.of(command), Stream.of(arguments)).toList());
    }

    /** The command line that starts the installed command, for a process that keeps running. */
    List<String> command(String... arguments) {
        var start =
                Stream.of(
                        "env",
                        "HOME=" + home,
                        "XDG_CACHE_HOME=" + home.resolve(".cache"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "CI=true",
                        home.resolve(".local/bin/doudou").toString());
        return Stream.concat(start, Stream.of(arguments)).toList();
    }

    /** Saves downloads: the repository has all that the usual one has, except Doudou. */
    private void linkOtherLibraries() throws IOException {
        var usual = Path.of(System.getProperty("usual.repository"));
        link(usual, repository(), "io");
        link(usual.resolve("io"), repository().resolve("io"), "doudou");
    }

    private static void link(Path from, Path to, String except) throws IOException {
        Files.createDirectories(to);
        try (var entries = Files.list(from)) {
            for (var entry : entries.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private Path repository() {
        return home.resolve("repository");
    }

    private String run(Path folder, List<String> command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        var environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("XDG_") || name.startsWith("MAVEN_"));
        environment.put("HOME", home.toString());
        environment.put("XDG_CACHE_HOME", home.resolve(".cache").toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -Dmaven.repo.local=" + repository());
        // Without it the command builds its caches in the background, and outlives the test.
        environment.put("CI", "true");
        var process = builder.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
        return output;
    }
}
