package io.doudou.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A service gets the largest class cache that has only its own libraries. */
class ClassCacheTest {

    @TempDir private Path release;
    private Path core;
    private Path jooq;

    @BeforeEach
    void train() throws IOException {
        core = Files.createFile(release.resolve("core-1.jar"));
        jooq = Files.createFile(release.resolve("jooq-3.jar"));
        train("service.aot", core);
        train("data.aot", core, jooq);
    }

    @Test
    void theLibrariesOfTheCacheComeFirst() {
        var cache = chosen("own-1.jar", "jooq-3.jar", "core-1.jar");

        assertThat(cache.flags()).containsExactly(flag("data.aot"));
        assertThat(cache.jars()).containsExactly(core, jooq, Path.of("maven/own-1.jar"));
    }

    @Test
    void aCacheWithAnotherVersionOfALibraryIsNotUsed() {
        assertThat(chosen("core-1.jar", "jooq-4.jar").flags()).containsExactly(flag("service.aot"));
        assertThat(chosen("core-2.jar"))
                .isEqualTo(ClassCache.none(List.of(Path.of("maven/core-2.jar"))));
    }

    private void train(String name, Path... jars) throws IOException {
        ClassCache.of(
                "-XX:AOTCacheOutput=" + Files.createFile(release.resolve(name)), List.of(jars));
    }

    private ClassCache chosen(String... jars) {
        var paths = Stream.of(jars).map(name -> Path.of("maven", name)).toList();
        return ClassCache.of(flag("service.aot"), paths);
    }

    private String flag(String name) {
        return "-XX:AOTCache=" + release.resolve(name);
    }
}
