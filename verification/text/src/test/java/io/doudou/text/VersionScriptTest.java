package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** Checks the rule by which {@code dev/version} gives each commit a version of its own. */
class VersionScriptTest {

    private static final String RELEASED = "## 7.1.0 (2031-05-06)";

    @TempDir private Path home;
    private ScriptFolder folder;

    @BeforeEach
    void createRepository() throws Exception {
        folder = new ScriptFolder(home);
        folder.write(".gitconfig", "[user]\nname = Test\nemail = test@example.org\n");
        folder.write("tree/dev/version", SourceTree.read("dev/version"));
        folder.write("tree/pom.xml", "<project>\n  <version>7.1.0-SNAPSHOT</version>\n");
        inTree("git init -q");
        commit("## 7.0.0 (2030-01-02)");
    }

    @Test
    void commitsBeforeTheReleaseAreNumberedAlphas() throws Exception {
        assertThat(version()).isEqualTo("7.1.0-alpha-1-g" + hash());
        commit("## 7.1.0 (not released)");
        assertThat(version()).isEqualTo("7.1.0-alpha-2-g" + hash());
    }

    @Test
    void onlyTheCommitThatDatesTheHeadingIsTheRelease() throws Exception {
        commit(RELEASED);
        assertThat(version()).isEqualTo("7.1.0");
        commit(RELEASED);
        assertThat(version()).isEqualTo("7.1.0-1-g" + hash());
    }

    @Test
    void changingOrRestoringTheHeadingMakesNoSecondRelease() throws Exception {
        commit(RELEASED);
        commit("## 7.1.0 (2031-05-07)");
        assertThat(version()).isEqualTo("7.1.0-1-g" + hash());
        commit("## 7.1.0 (not released)");
        commit(RELEASED);
        assertThat(version()).isEqualTo("7.1.0-3-g" + hash());
    }

    @Test
    void thePreviousReleaseIsTheNewestDatedOneThatIsNotThisTreesOwn() throws Exception {
        var previous = hash();
        commit("## 7.1.0 (not released)\n## 7.0.0 (2030-01-02)\n## 6.0.0 (2029-01-02)");
        assertThat(folder.output("tree/dev/version --previous")).startsWith(previous);

        commit(RELEASED + "\n## 7.0.0 (2030-01-02)");
        assertThat(folder.output("tree/dev/version --previous")).startsWith(previous);
    }

    @Test
    void aMergeOfTheReleaseIsALaterCommit() throws Exception {
        inTree("git checkout -q -b release");
        commit(RELEASED);
        inTree("git checkout -q - && git merge -q --no-ff -m Merge release");
        assertThat(version()).isEqualTo("7.1.0-1-g" + hash());
    }

    @Test
    void aShallowCloneIsNeverTheRelease() throws Exception {
        commit(RELEASED);
        commit(RELEASED);
        folder.output("git clone -q --depth 1 \"file://$PWD/tree\" shallow");
        assertThat(folder.output("shallow/dev/version")).isEqualTo("7.1.0-0-g" + hash());
    }

    @Test
    void changesThatAreNotCommittedDoNotCount() throws Exception {
        folder.write("tree/CHANGELOG.md", RELEASED + "\n");
        inTree("dev/version --set 7.2.0");
        assertThat(version()).isEqualTo("7.1.0-alpha-1-g" + hash());
    }

    @Test
    void settingTheNextVersionChangesOursAndNoOther() throws Exception {
        var manual =
                """
                example-%1$s-SNAPSHOT.jar, doudou-%1$s.zip, doudou-bom:%1$s
                // DEFAULTS %1$s
                <doudou.defaults>%1$s</doudou.defaults>
                <artifactId>doudou-parent</artifactId>
                <version>%1$s</version>
                <artifactId>other</artifactId>
                <version>7.1.0</version>
                17.1.0-SNAPSHOT, 7.0.0-SNAPSHOT, doudou-7.1.0-2-g12345678, since 7.1.0

                """;
        var file = folder.write("tree/the manual.md", manual.formatted("7.1.0"));
        commit("doudou-7.1.0");

        inTree("dev/version --set 7.2.0");

        assertThat(file).content().isEqualTo(manual.formatted("7.2.0"));
        assertThat(home.resolve("tree/pom.xml")).content().contains(">7.2.0-SNAPSHOT<");
        assertThat(home.resolve("tree/CHANGELOG.md")).content().contains("doudou-7.1.0");
    }

    @Test
    void aNextVersionThatIsMalformedOrInUseIsRefused() throws Exception {
        assertThat(folder.run("tree/dev/version --set 7.2"))
                .isEqualTo(
                        new ScriptFolder.Result(
                                2, "dev/version: '7.2' is not a version such as 1.2.3"));
        assertThat(folder.run("tree/dev/version --set 7.1.0").output()).contains("already uses");
        assertThat(inTree("git status --porcelain")).isEmpty();
    }

    private void commit(String heading) throws IOException, InterruptedException {
        folder.write("tree/CHANGELOG.md", "# Changelog\n\n" + heading + "\n");
        inTree("git add . && git commit -q --allow-empty -m Change");
    }

    private String version() throws IOException, InterruptedException {
        return inTree("dev/version");
    }

    private String hash() throws IOException, InterruptedException {
        return inTree("git rev-parse HEAD").substring(0, 8);
    }

    private String inTree(String line) throws IOException, InterruptedException {
        return folder.output("cd tree && " + line);
    }
}
