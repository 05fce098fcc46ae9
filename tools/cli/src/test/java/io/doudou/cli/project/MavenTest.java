package io.doudou.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Which Maven the commands start, where its repository is, and how its errors are read. */
@DisabledOnOs(OS.WINDOWS)
class MavenTest {

    private final List<String> warnings = new ArrayList<>();

    @TempDir private Path folder;

    @Test
    void theWrapperOfTheProjectIsUsedAlsoWithoutItsPermission() throws IOException {
        var pom = "<project><modules><module>api</module></modules></project>";
        FileTree.write(folder.resolve("pom.xml"), pom);
        FileTree.write(folder.resolve("api/pom.xml"), "<project />");
        FileTree.write(folder.resolve("mvnw"), "echo wrapper \"$@\"");

        assertThat(version(folder)).containsExactly("wrapper --version");
        assertThat(version(folder.resolve("api"))).containsExactly("wrapper --version");
    }

    @Test
    void theWrapperOfAnotherProjectIsNotUsed() throws IOException {
        FileTree.write(folder.resolve("pom.xml"), "<project />");
        FileTree.write(folder.resolve("mvnw"), "echo wrapper");
        FileTree.write(folder.resolve("other/pom.xml"), "<project />");

        assertThat(version(folder.resolve("other"))).anyMatch(it -> it.contains("Apache Maven"));
    }

    @Test
    void aWrapperThatCannotStartItsMavenStopsNoBuild() throws IOException {
        FileTree.write(folder.resolve("pom.xml"), "<project />");
        FileTree.write(folder.resolve("mvnw"), "echo cannot download; exit 1");
        assertThat(version(folder)).anyMatch(it -> it.contains("Apache Maven"));
        assertThat(warnings).singleElement().asString().contains("mvnw fails (cannot download)");

        FileTree.write(folder.resolve("mvnw"), "echo '[ERROR] no such symbol'; exit 1");
        assertThat(version(folder)).containsExactly("[ERROR] no such symbol");
    }

    private List<String> version(Path project) {
        var maven = Program.in(project, "mvn", "--version");
        return new MavenCommand(Shell.system(), warnings::add).run(maven).lines();
    }

    @Test
    @Tag("thorough")
    void mavenIsAskedForARepositoryThatOnlyItKnows() throws IOException {
        var repository = folder.resolve("a repository");
        var settings = folder.resolve("company.xml");
        Files.writeString(settings, settings(repository.toString()));
        FileTree.write(folder.resolve(".mvn/maven.config"), "--settings=" + settings);

        assertThat(
                        new MavenRepository(Shell.system(), Map.of("MAVEN_OPTS", ""), folder)
                                .find()
                                .folder())
                .isEqualTo(repository);
    }

    @Test
    void withoutMavenTheSettingsMayHaveVariablesAndAnyEncoding() throws IOException {
        var file = folder.resolve(".m2/settings.xml");
        var text = "<!-- \u4ed3\u5e93 -->" + settings("${env.CACHE}/repo");
        FileTree.write(file, text.getBytes(Charset.forName("GBK")));

        assertThat(LocalRepository.of(Map.of("CACHE", "/cache"), folder).folder())
                .isEqualTo(Path.of("/cache/repo"));
        assertThatThrownBy(() -> LocalRepository.of(Map.of(), folder))
                .hasMessageContaining(file.toString());
    }

    private static String settings(String repository) {
        return "<settings><localRepository>" + repository + "</localRepository></settings>";
    }

    @Test
    void anErrorWithAPathOfWindowsKeepsItsMessage() {
        var line = "[ERROR] /C:/code/shop/api/Shop.java:[7,5] cannot find symbol";

        assertThat(Maven.errors(List.of(line), Path.of("C:\\code\\shop")))
                .containsExactly("api/Shop.java:7: cannot find symbol");
    }
}
