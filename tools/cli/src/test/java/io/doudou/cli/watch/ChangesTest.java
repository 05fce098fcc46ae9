package io.doudou.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Project;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The files whose change rebuilds a watched service. */
class ChangesTest {

    @ParameterizedTest
    @ValueSource(strings = {"kotlin/Shop.kt", "proto/shop.proto"})
    void aSourceInAnotherLanguageIsNoticed(String name, @TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("pom.xml"), "<project />");
        var file = folder.resolve("src/main").resolve(name);
        Files.createDirectories(file.getParent());
        var noticed = new Semaphore(0);
        try (var changes = new Changes(Project.containing(folder), noticed::release)) {
            // The watcher starts in the background, and misses what is saved before.
            int saves = 0;
            do {
                assertThat(++saves).isLessThan(300);
                Files.writeString(file, "// " + saves);
            } while (!noticed.tryAcquire(100, TimeUnit.MILLISECONDS));
            assertThat(changes.next()).map(Path::getFileName).containsExactly(file.getFileName());
        }
    }
}
