package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;

import org.junit.jupiter.api.Test;

/** The migrations of a test stay in its own database. */
class OwnMigrationsTest {

    private static final String OWN = "jdbc:postgresql://127.0.0.1:5433/test";
    private static final String OTHER = "jdbc:postgresql://127.0.0.1/books";
    private static final Settings OF_TEST =
            OwnMigrations.wantedIn(Settings.none().with(ProjectDefaults.SETTING, "0.6.0"));

    @Test
    void aTestRefusesAVariableThatNamesAnotherDatabase() {
        assertThatThrownBy(() -> OwnMigrations.refuseOtherTarget(OF_TEST, OWN, OTHER))
                .hasMessageContaining("FLYWAY_URL");
    }

    @Test
    void aProgramOrAnOlderTestMayMigrateThroughAnotherAddress() {
        assertThatNoException()
                .isThrownBy(() -> {
                    OwnMigrations.refuseOtherTarget(Settings.none(), OWN, OTHER);
                    OwnMigrations.refuseOtherTarget(OF_TEST, OWN, null);
                    OwnMigrations.refuseOtherTarget(
                            OF_TEST.with(ProjectDefaults.SETTING, "0.5.0"), OWN, OTHER);
                });
    }
}
