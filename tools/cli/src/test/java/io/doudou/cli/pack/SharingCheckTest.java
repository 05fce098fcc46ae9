package io.doudou.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

class SharingCheckTest {

    @Test
    void twoVersionsOfALibraryAreNamedWithTheirServices() {
        assertThat(versions("a/json/1.0/json-1.0.jar", "a/json/2.0/json-2.0.jar"))
                .singleElement()
                .asString()
                .startsWith("desk needs json-1.0.jar, and stock needs json-2.0.jar");
        assertThat(versions("a/io/1.0/io-1.0-linux.jar", "a/io/2.0/io-2.0-linux.jar")).hasSize(1);
    }

    @Test
    void oneVersionAnotherClassifierOrAnotherGroupIsNoConflict() {
        assertThat(versions("a/json/1.0/json-1.0.jar", "a/json/1.0/json-1.0.jar")).isEmpty();
        assertThat(versions("a/io/1.0/io-1.0.jar", "a/io/1.0/io-1.0-linux.jar")).isEmpty();
        assertThat(versions("a/json/1.0/json-1.0.jar", "b/json/2.0/json-2.0.jar")).isEmpty();
    }

    private static List<String> versions(String ofDesk, String ofStock) {
        return SharingCheck.versions(
                new TreeMap<>(Map.of("desk", jars(ofDesk), "stock", jars(ofStock))));
    }

    private static List<Path> jars(String path) {
        return Stream.of(path).map(it -> Path.of("repository", it)).toList();
    }
}
