package io.doudou.installed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** An upgrade by the manual takes effect everywhere, whatever the earlier release has left. */
@Tag("system")
@Timeout(value = 25, unit = TimeUnit.MINUTES)
class UpgradeTest {

    @TempDir Path folder;

    @Test
    void aProjectOfThePreviousReleaseRunsTheNewCode() throws Exception {
        upgradeFrom(ReleaseZip.previousCommit());
    }

    /** These two lack a version of their own, and the stamp in their jars. */
    @ParameterizedTest
    @ValueSource(strings = {"dd47eba76", "05b1fff7"})
    @Tag("long")
    void aProjectOfRelease010RunsTheNewCode(String commit) throws Exception {
        upgradeFrom(commit);
    }

    private void upgradeFrom(String commit) throws Exception {
        var trial = new UpgradeTrial(commit, folder);
        trial.buildAndRunWithTheEarlierRelease();
        trial.buildOnAMachineWithTheTeamsRepository();

        trial.followTheManual();

        trial.checkThatEverythingIsNew();
        trial.checkTheMachineWithTheTeamsRepository();
        trial.checkThatRaisedDefaultsReachTheNextBuild();
        trial.checkThatTheEarlierCommandReplacesNothing();
        trial.checkThatJarsOfBothReleasesDoNotStart();
        trial.checkTheNewReleaseInTheFolderOfTheEarlierOne();
    }
}
