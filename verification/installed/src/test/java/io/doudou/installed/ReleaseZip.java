package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The zip of a release. */
record ReleaseZip(Path file) {

    static final Path SOURCE_TREE = Path.of("../..").toAbsolutePath().normalize();

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);

    /** That of the last commit. */
    static ReleaseZip current() throws IOException, InterruptedException {
        var file = SOURCE_TREE.resolve("target/doudou-" + lastLine("dev/version") + ".zip");
        assertThat(file).as("the release; build it with: dev/package").exists();
        return new ReleaseZip(file);
    }

    /** That of an earlier commit, built from git's history. */
    static ReleaseZip of(String commit) throws IOException, InterruptedException {
        return new ReleaseZip(Path.of(lastLine("dev/earlier-release", commit)));
    }

    /** The commit of the release before this tree's, by the changelog. */
    static String previousCommit() throws IOException, InterruptedException {
        return lastLine("dev/version", "--previous");
    }

    /** The eight characters that name the last commit. */
    static String lastCommit() throws IOException, InterruptedException {
        return lastLine("git", "rev-parse", "HEAD").substring(0, 8);
    }

    /** The name of the folder in the zip. */
    String folder() {
        return file.getFileName().toString().replaceFirst("\\.zip$", "");
    }

    String version() {
        return folder().substring("doudou-".length());
    }

    private static String lastLine(String... command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(SOURCE_TREE.toFile());
        return Processes.run(builder, BUILD_TIMEOUT).successfulOutput().lines().toList().getLast();
    }
}
