package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code dev/cut-release} and {@code .ci/run}, with lanes that only note that they have run. */
@Tag("thorough")
class CutReleaseTest {

    private static final String LONG = "test --built long";

    private static final String SOAK = "soak --only database,once,transfers";

    @TempDir private Path home;

    private ScriptFolder folder;

    @BeforeEach
    void createRepository() throws Exception {
        folder = new ScriptFolder(home);
        folder.write(".gitconfig", "[user]\nname = Test\nemail = test@example.org\n");
        for (var script :
                List.of("dev/cut-release", "dev/version", "dev/test.d/lanes.sh", ".ci/run")) {
            folder.write("tree/" + script, SourceTree.read(script));
        }
        var lane =
                "#!/bin/sh\n"
                        + "line=\"${0##*/} $*\"; echo \"$line\" >>../ran; ! grep -qxF \"$line\""
                        + " ../fails\n";
        for (var script : List.of("test", "tools", "site", "soak", "package")) {
            folder.write("tree/dev/" + script, lane);
        }
        folder.write("shared/released/check.sh", lane);
        folder.write("tree/dev/jdk", "#!/bin/sh\necho /jdk\n");
        folder.write("bin/mvn", "#!/bin/sh\necho 'netty 1 -> 2' >\"${4#*=}\"\n");
        folder.write("tree/pom.xml", "<project>\n  <version>7.1.0-SNAPSHOT</version>\n");
        folder.write("tree/CHANGELOG.md", "## 7.1.0 (not released)\n");
        folder.write("fails", "");
        folder.output("cd tree && git init -q && git add . && git commit -q -m first");
    }

    @Test
    void aReleaseFollowsEveryLaneAndListsOutdatedLibraries() throws Exception {
        var result = run("dev/cut-release --sign");

        assertThat(result.code()).as(result.output()).isZero();
        assertThat(result.output()).contains("netty 1 -> 2");
        assertThat(ran())
                .contains(
                        "test ",
                        "test --built thorough",
                        "test --built systems",
                        "check.sh .",
                        "site ")
                .contains(LONG, "test --built timing", "soak --only nodes,redis,nats,consul")
                .endsWith(SOAK, "test text", "package --sign");
        assertThat(folder.output("tree/dev/version")).isEqualTo("7.1.0");
    }

    @Test
    void aFailureStopsTheReleaseUntilItsCauseIsWrittenDown() throws Exception {
        folder.write("fails", SOAK + "\n");
        assertThat(run("dev/cut-release").output()).contains("Nothing was released");

        folder.write("fails", "");
        commit("docs/guide.md", "Prose is no fix.");
        var again = run("dev/cut-release");
        assertThat(again.code()).isOne();
        assertThat(ran()).contains(SOAK).doesNotContain("check.sh .");
        assertThat(folder.output("tree/dev/version")).contains("-alpha-");

        var failure =
                again.output().replaceFirst("(?s).*FAILED with these files: (.*?); fix.*", "$1");
        commit("dev/test.d/causes.txt", failure + ": the disk was full\n");
        assertThat(run("dev/cut-release").code()).isZero();
        assertThat(ran()).doesNotContain(SOAK, "site ");
        assertThat(home.resolve("tree/dev/test.d/causes.txt")).doesNotExist();
    }

    @Test
    void aFailedLaneOfTestsStopsTheRelease() throws Exception {
        folder.write("fails", LONG + "\n");

        var failed = run("dev/cut-release");

        assertThat(failed.code()).isOne();
        assertThat(failed.output()).contains("FAILED: dev/test long", "Nothing was released");
        assertThat(ran()).endsWith(SOAK);
    }

    @Test
    void aZipThatFailsItsTestLeavesNoReleaseCommit() throws Exception {
        folder.write("fails", "package \n");

        assertThat(run("dev/cut-release").code()).isOne();
        assertThat(folder.output("tree/dev/version")).contains("-alpha-");
    }

    @Test
    void aRunOfCiCountsButOnlyForItsTree() throws Exception {
        assertThat(run(".ci/run").code()).isZero();
        assertThat(run("dev/cut-release --check").code()).isZero();
        assertThat(ran())
                .contains(LONG, "test --built systems")
                .doesNotContain("site ", "package ");

        folder.output("cd tree && touch New.java && git add . && git commit -q -m next");
        run("dev/cut-release --check");
        assertThat(ran()).contains(LONG, "site ");
    }

    @Test
    void aChangeOfProseRepeatsOnlyTheLanesThatReadIt() throws Exception {
        run("dev/cut-release --check");

        commit("docs/guide.md", "A word.");
        run("dev/cut-release --check");

        assertThat(ran()).contains("site ").doesNotContain(SOAK, "check.sh .");
    }

    @Test
    void anotherMachineContinuesWithASavedRecordButOnlyForItsTree() throws Exception {
        run("dev/cut-release --check");
        assertThat(run("dev/cut-release --save").code()).isZero();

        folder.output("rm -r .cache");
        run("dev/cut-release --check");
        assertThat(ran()).doesNotContain("site ", SOAK);

        folder.output("cd tree && touch New.java && git add . && git commit -q -m next");
        assertThat(run("dev/cut-release").code()).isZero();
        assertThat(ran()).contains(SOAK);
        assertThat(home.resolve("tree/dev/test.d/passed.tsv")).doesNotExist();
    }

    @Test
    void ciRunsEveryLaneAgainAndAFailureWithdrawsAnEarlierPass() throws Exception {
        run(".ci/run");
        folder.write("fails", "site \n");
        assertThat(run(".ci/run").code()).isOne();

        assertThat(run("dev/cut-release").output()).contains("FAILED: dev/site");
    }

    @Test
    void ciRunsTheSoakInItsTurnAndSaysWhatItLeavesOut() throws Exception {
        assertThat(run(".ci/run").output()).contains("NOT RUN in this turn: dev/soak");
        assertThat(ran()).contains("site ").doesNotContain("soak 2 --untimed");

        folder.output(
                "cd tree && for _ in 2 3 4 5 6 7 8 9 10 11; do git commit -q --allow-empty -m next;"
                        + " done");
        run(".ci/run");
        assertThat(ran()).contains("site ", "soak 2 --untimed");
    }

    @Test
    void theChecksOfEarlierReleasesEndBeforeTheTestsOfRealServersBegin() throws Exception {
        folder.write("shared/released/check.sh", "#!/bin/sh\nsleep 1; echo checked >>../ran\n");

        assertThat(run(".ci/run").code()).isZero();

        assertThat(ran()).containsSubsequence("checked", "site ", "test --built --turn systems");
    }

    @Test
    void changesThatAreNotCommittedPassNoLane() throws Exception {
        folder.write("tree/New.java", "");
        assertThat(run(".ci/run").code()).isZero();
        assertThat(run("dev/cut-release").output()).contains("commit your changes first");

        Files.delete(home.resolve("tree/New.java"));
        run("dev/cut-release --check");
        assertThat(ran()).contains("site ");
    }

    private void commit(String file, String text) throws Exception {
        folder.write("tree/" + file, text);
        folder.output("cd tree && git add . && git commit -q -m next");
    }

    private ScriptFolder.Result run(String command) throws Exception {
        folder.write("ran", "");
        return folder.run("PATH=$HOME/bin:$PATH tree/" + command);
    }

    private List<String> ran() throws Exception {
        return Files.readAllLines(home.resolve("ran"));
    }
}
