package io.doudou.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.scaffold.Skeleton;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Tests the command line of an installed release, and the projects that it creates. */
class InstallationTest {

    private static final String KNOWN =
            """
            1.0
            io.doudou:doudou
              io.doudou:doudou-core:jar:1.0:compile:${home}/repository/core.jar
              io.doudou:doudou-http:jar:1.0:compile:${home}/repository/http.jar
              io.doudou:doudou-grpc:jar:1.0:runtime:${home}/repository/grpc.jar
            io.doudou:doudou-http-client
              io.doudou:doudou-http-client:jar:1.0:compile:${home}/repository/http.jar
              io.doudou:doudou-core:jar:1.0:compile:${home}/repository/core.jar
            jakarta.annotation:jakarta.annotation-api
              jakarta.annotation:jakarta.annotation-api:jar:3:compile:${home}/lib/annotation.jar
            jakarta.validation:jakarta.validation-api
              jakarta.validation:jakarta.validation-api:jar:3:compile:${home}/lib/validation.jar
            """;

    @TempDir private Path folder;
    private Path home;
    private Installation installed;

    @BeforeEach
    void installBelowANameWithSpaces() throws IOException {
        home = folder.resolve("R&D d\u00fc").resolve("doudou-1.0");
        Files.createDirectories(home.resolve("repository"));
        FileTree.write(home.resolve("lib/libraries"), KNOWN);
        installed = Installation.of(home.resolve("lib/doudou.jar").toString()).orElseThrow();
    }

    @Test
    void aProgramOfASourceTreeHasNone() {
        assertThat(Installation.current()).isEmpty();
        assertThat(Installation.of(folder.resolve("lib/doudou.jar").toString())).isEmpty();
    }

    @Test
    void aFileWithLibrariesFindsDoudouInTheInstallation() {
        assertThat(installed.withRepository("<project>\n</project>"))
                .contains("/R&amp;D%20d\u00fc/doudou-1.0/repository</url>");
    }

    @Test
    void aNewProjectNamesNoFolderOfThisMachine() {
        assertThat(Skeleton.withInstallHint(skeleton()))
                .noneMatch(file -> file.content().contains("file:"))
                .filteredOn(file -> file.content().contains("run its install"))
                .extracting(Skeleton.File::path)
                .containsExactly("pom.xml");
    }

    @Test
    void releaseLibrariesAreCopiedToTheLocalRepository() throws IOException {
        var name = "io/doudou/doudou-core/1.0/doudou-core-1.0.jar";
        FileTree.write(home.resolve("repository").resolve(name), "new");
        var maven = folder.resolve("maven");
        var old = maven.resolve(name);
        FileTree.write(old, "of another build");
        Files.writeString(
                old.resolveSibling("_remote.repositories"), "doudou-core-1.0.jar>doudou=");

        var environment = Map.of("MAVEN_OPTS", "-Xmx1g -Dmaven.repo.local=" + maven);
        LocalRepository.of(environment, folder).add(installed);

        assertThat(old).hasContent("new");
        assertThat(old.resolveSibling("_remote.repositories")).doesNotExist();
    }

    @Test
    void aFileWithTheSameSizeAndDateIsComparedByItsContent() throws IOException {
        var name = "io/doudou/doudou-bom/1.0/doudou-bom-1.0.pom";
        var own = home.resolve("repository").resolve(name);
        var present = folder.resolve("maven").resolve(name);
        FileTree.write(own, "42.7.15");
        FileTree.write(present, "42.7.14");
        Files.setLastModifiedTime(present, Files.getLastModifiedTime(own));

        new LocalRepository(folder.resolve("maven")).add(installed);

        assertThat(present).hasContent("42.7.15");
    }

    @Test
    void anotherBuildWithTheSameVersionIsNeverReplaced() throws IOException {
        var maven = folder.resolve("maven");
        var bom = "io/doudou/doudou-bom/1.0/doudou-bom-1.0.pom";
        var core = "io/doudou/doudou-core/1.0/doudou-core-1.0.jar";
        FileTree.write(home.resolve("repository").resolve(bom), "older");
        FileTree.write(home.resolve("repository").resolve(core), jarOf("aaaa"));
        FileTree.write(maven.resolve(bom), "newer");
        FileTree.write(maven.resolve(core), jarOf("bbbb"));

        assertThatThrownBy(() -> new LocalRepository(maven).add(installed))
                .hasMessageEndingWith(
                        "another build of Doudou 1.0: commit bbbb, and this one is aaaa");
        assertThat(maven.resolve(bom)).hasContent("newer");
    }

    private static byte[] jarOf(String commit) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Implementation-Build", commit);
        var bytes = new ByteArrayOutputStream();
        new JarOutputStream(bytes, manifest).close();
        return bytes.toByteArray();
    }

    @Test
    void mavensFolderMayBeASetting() throws IOException {
        assertThat(LocalRepository.of(Map.of(), folder).folder())
                .isEqualTo(folder.resolve(".m2/repository"));
        FileTree.write(
                folder.resolve(".m2/settings.xml"),
                "<settings><localRepository>${user.home}/jars</localRepository></settings>");
        assertThat(LocalRepository.of(Map.of(), folder).folder()).isEqualTo(folder.resolve("jars"));
    }

    @Test
    void aSettingThatIsEmptyOrInACommentIsIgnored() throws IOException {
        FileTree.write(
                folder.resolve(".m2/settings.xml"),
                """
                <settings>
                  <!-- localRepository
                  <localRepository>/path/to/local/repo</localRepository>
                  -->
                  <localRepository> </localRepository>
                </settings>
                """);

        assertThat(LocalRepository.of(Map.of(), folder).folder())
                .isEqualTo(folder.resolve(".m2/repository"));
    }

    @Test
    void theLibrariesOfANewProjectAreKnownWithoutMaven() throws IOException {
        var project = written("", "");

        assertThat(libraries(project, "api").orElseThrow().toRun())
                .containsExactly(
                        jar("repository/core.jar"),
                        jar("repository/http.jar"),
                        jar("lib/annotation.jar"),
                        jar("lib/validation.jar"));
        var service = libraries(project, "service").orElseThrow();
        assertThat(service.toRun())
                .contains(project.root().resolve("api/target/classes"), jar("repository/grpc.jar"));
        assertThat(service.toCompile()).doesNotContain(jar("repository/grpc.jar"));
    }

    @Test
    void mavenIsAskedForEverythingElse() throws IOException {
        var nats =
                written("<artifactId>doudou</artifactId>", "<artifactId>doudou-nats</artifactId>");
        assertThat(libraries(nats, "service"))
                .as("a library that the release does not have")
                .isEmpty();
        assertThat(libraries(written("<version>1.0</version>", "<version>0.9</version>"), "api"))
                .as("another version")
                .isEmpty();
        assertThat(libraries(written("</project>", "<dependencyManagement /></project>"), "api"))
                .as("versions of the project")
                .isEmpty();
    }

    private Optional<Libraries> libraries(Project project, String name) {
        var module =
                project.modules().stream()
                        .filter(it -> it.folder().endsWith(name))
                        .findFirst()
                        .orElseThrow();
        return ReleasedLibraries.of(installed).orElseThrow().of(project, module);
    }

    private Path jar(String path) {
        return home.resolve(path);
    }

    private static List<Skeleton.File> skeleton() {
        return new Skeleton(Names.of("users", Optional.empty()), "1.0").files();
    }

    /** A new project, with one change in all of its POMs. */
    private Project written(String text, String replacement) throws IOException {
        var root = Files.createTempDirectory(folder, "project");
        for (var file : skeleton()) {
            if (file.path().endsWith("pom.xml")) {
                FileTree.write(
                        root.resolve(file.path()), file.content().replace(text, replacement));
            }
        }
        return Project.containing(root);
    }
}
