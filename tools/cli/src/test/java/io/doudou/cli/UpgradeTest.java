package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Coordinates;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.JavaFile;
import io.doudou.cli.project.Project;
import io.doudou.release.ReleaseNumber;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** {@code doudou upgrade} in builds as people write them. The transcript shows the usual case. */
@Tag("thorough")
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
        var top = pom("", PARENT.formatted("0.1.0") + "<version>1</version>" + modules);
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

        for (var run : List.of(upgrade(), upgrade("--check"))) {
            assertThat(run.status()).isOne();
            assertThat(run.output())
                    .contains("build.yml:2.", "Dockerfile:1.")
                    .doesNotContain("build.yml:3", "already");
        }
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
                    ${own}       | <properties><all>0.1.0</all><own>${all}</own><other>${all}</other></properties><version>${other}</version> | and of something else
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
                    gradle/libs.versions.toml | doudou = { strictly = "%s" } |
                    gradle/libs.versions.toml | fw = "%s" # bom = { module = "io.doudou:doudou-bom", version.ref = "fw" } |
                    gradle.properties         | doudouVersion:%s | implementation("io.doudou:doudou:${property("doudouVersion")}")
                    data/build.gradle         | ext { doudouVersion = "%s" } | implementation "io.doudou:doudou:${project.doudouVersion}"
                    buildSrc/src/main/groovy/all.gradle | implementation "io.doudou:doudou-${it}:%s" | // implementation "io.doudou:doudou:$old"
                    """)
    void theUsualFormsOfGradleAreChanged(String name, String line, String script)
            throws IOException {
        FileTree.write(root.resolve("build.gradle"), script == null ? "" : script);
        FileTree.write(root.resolve(name), "version = '0.1.0'\n" + line.formatted("0.1.0"));

        assertThat(succeeding(root, "upgrade"))
                .contains("-Adoudou.defaults=" + DEFAULTS, "gradle build");
        assertThat(root.resolve(name)).hasContent("version = '0.1.0'\n" + line.formatted(VERSION));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    build.gradle       | implementation("io.doudou:doudou:${libs.fw}")                          | build.gradle:1: cannot change
                    build.gradle       | def v = "0.1.0"; implementation "io.doudou:doudou:" + v                | comes from 'v'
                    build.gradle       | implementation "com.acme:prices:$doudouVersion"                        | and of something else
                    libs.versions.toml | prices = { module = "com.acme:prices", version.ref = "doudou" }        | and of something else
                    build.gradle       | eachDependency { if (it.requested.group == "io.doudou") it.useVersion "0.1.0" } | Replace 0.1.0 in build.gradle:1.
                    build.gradle       | implementation("io.doudou:doudou") {~version { strictly "0.1.0" }~}    | Replace 0.1.0 in build.gradle:1.
                    build.gradle       | implementation name: 'doudou', version: '0.1.0', group: 'io.doudou'    | Replace 0.1.0 in build.gradle:1.
                    build.gradle.kts   | implementation(~group = "io.doudou",~name = "doudou",~version = "0.1.0") | Replace 0.1.0 in build.gradle.kts:2.
                    libs.versions.toml | [libraries.all]~module = "io.doudou:doudou"~version = "0.1.0"          | Replace 0.1.0 in libs.versions.toml:2.
                    gradle.lockfile    | io.doudou:doudou-core:0.1.0=runtimeClasspath                           | --write-locks
                    """)
    void aFormOfGradleThatCannotBeChangedIsNeverLeftSilently(
            String name, String lines, String message) throws IOException {
        FileTree.write(root.resolve("settings.gradle"), "");
        FileTree.write(root.resolve("gradle.properties"), "doudouVersion=0.1.0");
        FileTree.write(root.resolve(name), lines.replace('~', '\n'));

        for (var run : List.of(upgrade(), upgrade("--check"))) {
            assertThat(run.output()).contains(message);
            assertThat(run.status()).isOne();
        }
    }

    @Test
    void versionsOfOtherLibrariesBesideDoudouAreNoLeftovers() throws IOException {
        FileTree.write(
                root.resolve("build.gradle"),
                """
                version = "0.1.0"
                dependencies {
                    // Not io.doudou:doudou-data:0.1.0, which loses rows.
                    implementation platform("io.doudou:doudou-bom:0.1.0")
                    implementation("io.doudou:doudou") { exclude group: "io.doudou", module: "doudou-mdns" }
                    implementation group: "com.acme", name: "prices", version: "0.1.0"
                }
                """);

        succeeding(root, "upgrade");

        assertThat(succeeding(root, "upgrade", "--check")).contains("already");
    }

    @Test
    void aProjectThatInheritsItsVersionKeepsIt() throws IOException {
        var pom = pom("", PARENT.formatted("0.1.0"));

        succeeding(root, "upgrade");

        assertThat(Project.containing(root).modules().getFirst().version()).isEqualTo("0.1.0");
        assertThat(pom).content().contains(PARENT.formatted(VERSION));
    }

    @Test
    void siblingsMayEachHaveAPropertyOfOneName() throws IOException {
        pom("", "<modules><module>a</module><module>b</module></modules>");
        var properties = "<properties><g>io.doudou</g><v>0.1.0</v></properties>";
        var own = pom("a", properties + dependency("${g}", "doudou", "${v}"));
        var other = pom("b", properties + dependency("com.acme", "prices", "${v}"));

        succeeding(root, "upgrade");

        assertThat(own).content().contains("<v>" + VERSION);
        assertThat(other).content().contains("<v>0.1.0");
    }

    @Test
    void anOverrideOfMavenAndAProjectThatIsNoModuleAreNamed() throws IOException {
        pom(
                "",
                "<properties><dv>0.1.0</dv></properties>"
                        + dependency("io.doudou", "doudou", "${dv}"));
        pom("tools/load", PARENT.formatted("0.1.0"));
        FileTree.write(root.resolve(".mvn/maven.config"), "-Drevision=0.1.0\n-Ddv=0.1.0\n");

        assertThat(upgrade().output())
                .contains("maven.config:2.", "load/pom.xml:1.")
                .doesNotContain("maven.config:1");
    }

    @Test
    void aSingleFileGetsTheModulesOfTheCommandsRelease() throws IOException {
        var file =
                JavaFile.read(
                        Files.writeString(
                                root.resolve("A.java"),
                                "//DEPS io.doudou:doudou-data:0.1.0 com.acme:prices:0.1.0"));

        assertThat(file.libraries()).extracting(Coordinates::version).containsExactly("", "0.1.0");
        assertThat(file.directiveWarnings())
                .singleElement()
                .asString()
                .contains("doudou-data:0.1.0 has no effect");
    }

    private CommandRun upgrade(String... options) {
        var words = Stream.concat(Stream.of("upgrade"), Stream.of(options));
        return CommandRun.of(new ProjectShell(), root, words.toArray(String[]::new));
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
