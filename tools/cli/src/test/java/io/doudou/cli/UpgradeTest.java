package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.release.ReleaseNumber;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code doudou upgrade} in builds as people write them. The transcript shows the usual case. */
class UpgradeTest {

    private static final String VERSION = Version.number();
    private static final String DEFAULTS = ReleaseNumber.current().orElseThrow().toString();

    private static final String PARENT =
            "<parent><groupId>io.doudou</groupId><artifactId>doudou-parent</artifactId><version>%s</version></parent>";

    @TempDir private Path root;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "ISO-8859-1"})
    void onlyTheVersionAndTheDefaultsChangeInAFile(String encoding) throws IOException {
        var pom =
                """
                <?xml version="1.0" encoding="%s"?>
                <project>
                \t<!-- M\u00fcller: <version>0.1.0</version> -->
                \t<parent>
                \t\t<version> <!-- pinned --> %s </version>
                \t\t<artifactId>doudou-parent</artifactId>
                \t\t<groupId>io.doudou</groupId>
                \t</parent>
                \t<version>0.1.0</version>
                \t<properties>
                \t\t<other.version>0.1.0</other.version>%s
                \t</properties>
                </project>
                """
                        .replace("\n", "\r\n");
        var charset = Charset.forName(encoding);
        var file =
                Files.writeString(
                        root.resolve("pom.xml"), pom.formatted(encoding, "0.1.0", ""), charset);

        succeeding(root, "upgrade");

        var property = "\r\n\t\t<doudou.defaults>" + DEFAULTS + "</doudou.defaults>";
        assertThat(file)
                .hasBinaryContent(pom.formatted(encoding, VERSION, property).getBytes(charset));
    }

    @Test
    void theWholeProjectChangesFromTheFolderOfAModule() throws IOException {
        var modules =
                "<modules><module>api</module></modules><profiles><profile><modules><module>load</module></modules></profile></profiles>";
        var top = pom("", PARENT.formatted("0.1.0") + modules);
        pom("api", "<artifactId>api</artifactId>");
        var load = pom("load", dependency("io.doudou", "doudou-kafka", "0.1.0-SNAPSHOT"));

        succeeding(root.resolve("api"), "upgrade");

        assertThat(top).content().contains(VERSION).doesNotContain("0.1.0");
        assertThat(load).content().contains(VERSION).doesNotContain("0.1.0");
    }

    @Test
    void aProjectWithAParentOfItsOwnGetsItsPropertyChangedAndLearnsHowToPassTheDefaults()
            throws IOException {
        var pom =
                pom(
                        "",
                        "<properties><fw>${base}</fw><base>0.1.0</base></properties>"
                                + dependency("io.doudou", "doudou-bom", "${fw}"));

        assertThat(succeeding(root, "upgrade"))
                .contains("<arg>-Adoudou.defaults=" + DEFAULTS + "</arg>");
        assertThat(pom).content().contains("<fw>${base}</fw><base>" + VERSION + "</base>");
    }

    @Test
    void defaultsInAnArgumentOfTheCompilerAreRaised() throws IOException {
        var pom =
                pom(
                        "",
                        dependency("io.doudou", "doudou", "0.1.0")
                                + "<build><arg>-Adoudou.defaults=0.1.0</arg></build>");

        assertThat(succeeding(root, "upgrade")).doesNotContain("compilerArgs");
        assertThat(pom).content().contains("-Adoudou.defaults=" + DEFAULTS);
    }

    @Test
    void theFolderOfTheOldReleaseIsRemovedAndOtherRepositoriesStay() throws IOException {
        var release = "<url>file:///opt/doudou-0.1.0/repository</url>";
        var team = "<repository><url>https://maven.example.com</url></repository>";
        var pom =
                pom(
                        "",
                        PARENT.formatted("0.1.0")
                                + "<repositories><repository>%s</repository>%s</repositories>"
                                        .formatted(release, team)
                                + "<pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>"
                                        .formatted(release));

        succeeding(root, "upgrade");

        assertThat(pom)
                .content()
                .contains("<repositories>" + team + "</repositories>")
                .doesNotContain("pluginRepo");
    }

    @Test
    void scriptsThatInstallTheOldReleaseAreNamed() throws IOException {
        pom("", PARENT.formatted("0.1.0"));
        FileTree.write(
                root.resolve(".github/workflows/build.yml"),
                "env:\n  DOUDOU_VERSION: 0.1.0\nimage: shop:0.1.0\n");
        FileTree.write(root.resolve("Dockerfile"), "RUN /opt/doudou-0.1.0/install\n");

        assertThat(succeeding(root, "upgrade"))
                .contains("build.yml:2.", "Dockerfile:1.")
                .doesNotContain("build.yml:3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    99.0.0       |                                            | which is newer than this command
                    [0.1,)       |                                            | is not a version of Doudou
                    ${elsewhere} |                                            | pom.xml:1: the version of Doudou is ${elsewhere}
                    ${all}       | <properties><all>0.1.0</all></properties><version>${all}</version> | and of something else
                    0.1.0        | <properties><doudou.defaults>99.0</doudou.defaults></properties>   | doudou.defaults is 99.0.0
                    """)
    void whatCannotBeChangedSafelyIsRefused(String version, String more, String reason)
            throws IOException {
        var pom = pom("", dependency("io.doudou", "doudou", version) + (more == null ? "" : more));
        var before = Files.readString(pom);

        var run = CommandRun.of(new ProjectShell(), root, "upgrade");

        assertThat(run.status()).isOne();
        assertThat(run.output()).contains(reason);
        assertThat(pom).hasContent(before);
    }

    @Test
    void aProjectWhoseParentIsElsewhereIsRefused() throws IOException {
        pom(
                "",
                "<parent><groupId>acme</groupId><artifactId>all</artifactId><version>1</version></parent>");

        assertThat(CommandRun.of(new ProjectShell(), root, "upgrade").output())
                .contains("name no version of Doudou");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    build.gradle              | implementation platform('io.doudou:doudou-bom:%s') |
                    build.gradle              | implementation group: 'io.doudou', name: 'doudou', version: '%s' |
                    gradle.properties         | doudouVersion=%s | implementation("io.doudou:doudou:${doudouVersion}")
                    gradle/libs.versions.toml | bom = { module = "io.doudou:doudou-bom", version = "%s" } |
                    gradle/libs.versions.toml | doudou = "%s" # bom = { module = "io.doudou:doudou-bom", version.ref = "doudou" } |
                    """)
    void theUsualFormsOfGradleAreChanged(String name, String line, String script)
            throws IOException {
        FileTree.write(root.resolve("build.gradle"), script == null ? "" : script);
        FileTree.write(root.resolve(name), "version = '0.1.0'\n" + line.formatted("0.1.0"));

        assertThat(succeeding(root, "upgrade"))
                .contains("-Adoudou.defaults=" + DEFAULTS, "gradle build");
        assertThat(root.resolve(name)).hasContent("version = '0.1.0'\n" + line.formatted(VERSION));
    }

    @Test
    void aVersionThatAGradleScriptComputesIsRefused() throws IOException {
        FileTree.write(
                root.resolve("build.gradle.kts"),
                "implementation(\"io.doudou:doudou:${libs.fw}\")");

        assertThat(CommandRun.of(new ProjectShell(), root, "upgrade").output())
                .contains("comes from 'libs.fw'");
    }

    private static String dependency(String group, String artifact, String version) {
        return "<dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency></dependencies>"
                .formatted(group, artifact, version);
    }

    private Path pom(String folder, String content) throws IOException {
        var file = root.resolve(folder).resolve("pom.xml");
        FileTree.write(file, "<project>" + content + "</project>");
        return file;
    }
}
