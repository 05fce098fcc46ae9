package io.doudou.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.release.CompiledDefaults;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Only a build that has ended well counts as current. */
class BuildTest {

    @TempDir private Path folder;

    @Test
    void aBuildThatBreaksOffIsRepeated() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project />");
        var project = Project.containing(folder);
        var sources = Files.createDirectories(project.modules().getFirst().sources());
        var source = Files.writeString(sources.resolve("A.java"), "// \u00fc\n", ISO_8859_1);
        backdate();

        try (var javac = new Javac()) {
            var build = new Build(project, Map.of(), javac);
            assertThatThrownBy(build::update).hasMessageContaining("is not UTF-8");
            assertThat(Build.isCurrent(project)).isFalse();

            Files.delete(source);
            backdate();
            assertThat(build.update().succeeded()).isTrue();
            assertThat(Build.isCurrent(project)).isTrue();
        }
    }

    @Test
    void classesAreOutdatedAfterAChangeOfTheParentOrOfDoudou() throws IOException {
        var parent = Files.writeString(folder.resolve("pom.xml"), "<project />");
        FileTree.write(folder.resolve("api/pom.xml"), "<project />");
        var project = Project.at(folder.resolve("api"));
        backdate();

        try (var javac = new Javac()) {
            var build = new Build(project, Map.of(), javac);
            build.update();
            assertThat(Build.isCurrent(project)).isTrue();
            Files.writeString(project.modules().getFirst().stamp(), "0.1.0");
            assertThat(Build.isCurrent(project)).isFalse();

            build.update();
            assertThat(Build.isCurrent(project)).isTrue();
            Files.writeString(parent, "<project></project>");
            assertThat(Build.isCurrent(project)).isFalse();
        }
    }

    @Test
    void aFileThatIsOverwrittenWithAnOlderTimeIsNoticed() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project />");
        var file = folder.resolve("src/main/resources/greeting.txt");
        FileTree.write(file, "hello");
        var project = Project.at(folder);
        backdate();

        try (var javac = new Javac()) {
            var build = new Build(project, Map.of(), javac);
            build.update();
            assertThat(Build.isCurrent(project)).isTrue();
            Files.setLastModifiedTime(Files.writeString(file, "hallo"), FileTime.fromMillis(2000));
            build.update();
        }

        assertThat(folder.resolve("target/classes/greeting.txt")).hasContent("hallo");
    }

    @Test
    void aModuleWhoseFirstCompilationFailedIsFoundOnceItCompiles() throws IOException {
        var modules = "<modules><module>api</module><module>service</module></modules>";
        Files.writeString(folder.resolve("pom.xml"), "<project>" + modules + "</project>");
        for (var name : List.of("api", "service")) {
            var pom =
                    "<project><artifactId>" + name + "</artifactId><version>1</version></project>";
            FileTree.write(folder.resolve(name + "/pom.xml"), pom);
        }
        var type = folder.resolve("api/src/main/java/shelf/Typo.java");
        FileTree.write(type, "package shelf; public record Typo(Strin text) {}");
        FileTree.write(
                folder.resolve("service/src/main/java/User.java"),
                "record User(shelf.Typo typo) {}");
        var project = Project.containing(folder);
        var api = Libraries.ofClasses(project.modules().get(1).classes());

        try (var javac = new Javac()) {
            var build = new Build(project, Map.of(project.modules().get(2), api), javac);
            assertThat(build.update().succeeded()).isFalse();
            build.warmUp();

            FileTree.write(type, "package shelf; public record Typo(String text) {}");
            assertThat(build.update().messages()).isEmpty();
        }
    }

    @Test
    void whatAnotherToolHasChangedInTheClassesIsBuiltAgain() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project />");
        FileTree.write(folder.resolve("src/main/java/Main.java"), "class Main { void main() {} }");
        FileTree.write(folder.resolve("src/main/resources/db/migration/V3__gift.sql"), "");
        var project = Project.at(folder);
        var classes = folder.resolve("target/classes");
        var defaults = classes.resolve(CompiledDefaults.PROGRAMS + "Main");
        backdate();

        try (var javac = new Javac()) {
            var build = new Build(project, Map.of(), javac);
            build.update();
            var compiled = Files.readAllBytes(classes.resolve("Main.class"));

            Files.writeString(classes.resolve("Main.class"), "with unresolved problems");
            assertThat(Outputs.areDisturbed(project.modules().getFirst())).isTrue();
            build.update();
            assertThat(classes.resolve("Main.class")).hasBinaryContent(compiled);

            Files.delete(defaults);
            build.update();
            assertThat(defaults).exists();

            var renamed = Files.createFile(classes.resolve("db/migration/V2__gift.sql"));
            build.update();
            assertThat(renamed).doesNotExist();
            assertThat(Build.isCurrent(project)).isTrue();
        }
    }

    /** A file that was written in the same clock tick as the stamp counts as newer. */
    private void backdate() throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
            }
        }
    }
}
