package io.doudou.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Every save is noticed, also where the operating system reports none, and nothing else is. */
@Timeout(120)
class WatchedFilesTest {

    @TempDir private Path folder;
    private Path source;

    @BeforeEach
    void create() throws IOException {
        source = folder.resolve("users/src/main/java/Main.java");
        FileTree.write(source, "first");
        FileTree.write(
                folder.resolve("users/pom.xml"),
                "<project><properties><doudou.main>Main</doudou.main></properties></project>");
    }

    @Test
    void sourcesAreStillWatchedAfterTheirFolderWasReplaced() throws Exception {
        try (var files = watch()) {
            FileTree.delete(folder.resolve("users/src"));
            assertThat(files.next()).containsExactly(source);

            FileTree.write(source, "checked out");
            assertThat(files.next()).containsExactly(source);

            Files.writeString(source, "saved");
            assertThat(files.next()).containsExactly(source);
        }
    }

    @Test
    void aSaveBeforeANewPlanIsNotLost() throws Exception {
        try (var files = watch()) {
            var settings = Files.writeString(folder.resolve("users/.env"), "A=1");
            files.follow(Plan.of(folder, Map.of()));

            assertThat(files.next()).containsExactly(settings);
        }
    }

    @Test
    void theFilesOfEditorsAreNoChange() throws Exception {
        try (var files = watch()) {
            for (var name : List.of(".env.swp", ".env~", ".env.example", ".envrc")) {
                Files.writeString(folder.resolve("users").resolve(name), "");
            }
            for (var name : List.of(".Main.java.swp", ".#Main.java", "Main.java~", "4913")) {
                Files.writeString(source.resolveSibling(name), "");
            }
            var settings = Files.writeString(folder.resolve("users/.env.test"), "A=1");

            assertThat(files.next()).containsExactly(settings);
        }
    }

    private WatchedFiles watch() {
        return new WatchedFiles(folder, Plan.of(folder, Map.of()));
    }
}
