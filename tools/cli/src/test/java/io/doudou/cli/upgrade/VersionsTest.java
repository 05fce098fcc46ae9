package io.doudou.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The order of the versions that {@code dev/version} gives to builds. */
class VersionsTest {

    @Test
    void buildsAreOrderedAroundTheirRelease() {
        var versions =
                List.of(
                        "0.1.0",
                        "0.2.0-alpha-99-gffffffff",
                        "0.2.0-alpha-100-g00000000",
                        "0.2.0",
                        "0.2.0-9-gffffffff",
                        "0.2.0-10-g00000000",
                        "0.2.1",
                        "0.10.0");

        for (int i = 0; i < versions.size(); i++) {
            for (int j = 0; j < versions.size(); j++) {
                assertThat(Versions.isNewer(versions.get(i), versions.get(j)))
                        .as("%s is newer than %s", versions.get(i), versions.get(j))
                        .isEqualTo(i > j);
            }
        }
    }

    @Test
    void aSnapshotIsNeitherBeforeNorAfterItsRelease() {
        assertThat(Versions.isNewer("0.2.0-SNAPSHOT", "0.2.0")).isFalse();
        assertThat(Versions.isNewer("0.2.0", "0.2.0-SNAPSHOT")).isFalse();
        assertThat(Versions.isNewer("0.2.0-SNAPSHOT", "0.1.0")).isTrue();
    }

    @Test
    void aBuildBeforeAReleaseBringsItsChangesButNoLaterOnes() {
        var alpha = "0.4.1-alpha-2380-gd50d9f49";

        assertThat(Versions.passes("0.4.1", "0.4.0", alpha)).isTrue();
        assertThat(Versions.passes("0.5.0", "0.4.0", alpha)).isFalse();
        assertThat(Versions.passes("0.4.1-alpha-2381-g00000000", "0.4.0", alpha)).isFalse();
    }
}
