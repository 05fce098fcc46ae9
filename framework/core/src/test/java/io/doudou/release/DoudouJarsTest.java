package io.doudou.release;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Jars of several releases on one class path are found, however they are named and packed. */
class DoudouJarsTest {

    @TempDir private Path folder;

    @Test
    void theJarsOfOneReleaseAgree() throws IOException {
        assertThat(conflict(stamped("core", "0.2.0", "aaaa"), stamped("app", "0.2.0", "aaaa")))
                .isEmpty();
    }

    @Test
    void twoVersionsAreNamedWithTheirJars() throws IOException {
        assertThat(
                        conflict(stamped("core", "0.3.0", "bbbb"), stamped("app", "0.2.0", "aaaa"))
                                .orElseThrow())
                .contains(
                        "0.3.0 (commit bbbb) in doudou-core-0.3.0.jar; 0.2.0 (commit aaaa) in"
                                + " doudou-app-0.2.0.jar.");
    }

    @Test
    void twoBuildsOfOneVersionConflictUnlessItIsASnapshot() throws IOException {
        assertThat(conflict(stamped("core", "0.2.0", "bbbb"), stamped("app", "0.2.0", "aaaa")))
                .isPresent();
        assertThat(
                        conflict(
                                stamped("core", "0.8.0-SNAPSHOT", "bbbb"),
                                stamped("app", "0.8.0-SNAPSHOT", "aaaa")))
                .isEmpty();
    }

    @Test
    void aJarOfTheFirstReleaseIsFoundUnderAnyName() throws IOException {
        var old = jar("sdk.jar", descriptor("grpc", "0.1.0"));

        assertThat(
                        conflict(
                                        stamped("core", "0.2.0", "aaaa"),
                                        stamped("app", "0.2.0", "aaaa"),
                                        old)
                                .orElseThrow())
                .contains("0.1.0 in doudou-grpc of sdk.jar");
    }

    @Test
    void theModulesOfAFatJarAreCompared() throws IOException {
        var files = new HashMap<>(descriptor("core", "0.2.0"));
        files.put(Release.STAMP, "version=0.2.0\ncommit=aaaa");
        assertThat(conflict(jar("shop.jar", files))).isEmpty();

        files.putAll(descriptor("kafka", "0.1.0"));
        assertThat(conflict(jar("mixed.jar", files)).orElseThrow())
                .contains("0.1.0 in doudou-kafka of mixed.jar");
    }

    @Test
    void thisBuildKnowsItsVersion() {
        var current = ReleaseNumber.current().orElseThrow();
        var next = new ReleaseNumber(current.major(), current.minor() + 1, 0);

        assertThat(current).isGreaterThan(ReleaseNumber.FIRST);
        assertThat(StricterRule.values())
                .as("rules of later releases; only a release of fixes announces the next one's")
                .allMatch(rule -> rule.binds(current.patch() == 0 ? current : next));
    }

    private static Optional<String> conflict(URL... jars) throws IOException {
        try (var loader = new URLClassLoader(jars, null)) {
            return DoudouJars.of(loader).conflict();
        }
    }

    private URL stamped(String module, String version, String commit) throws IOException {
        var files = new HashMap<>(descriptor(module, version));
        files.put(Release.STAMP, "version=%s\ncommit=%s".formatted(version, commit));
        return jar("doudou-%s-%s.jar".formatted(module, version), files);
    }

    private static Map<String, String> descriptor(String module, String version) {
        var group = "META-INF/maven/io.doudou/";
        return Map.of(
                group, "", group + "doudou-" + module + "/pom.properties", "version=" + version);
    }

    private URL jar(String name, Map<String, String> files) throws IOException {
        var file = folder.resolve(name);
        try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : files.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(UTF_8));
            }
        }
        return file.toUri().toURL();
    }
}
