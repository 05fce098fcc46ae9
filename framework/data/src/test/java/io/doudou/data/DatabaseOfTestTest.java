package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;
import io.doudou.system.TemporaryDatabase;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** No test opens the development database unless it names it. */
class DatabaseOfTestTest {

    @Test
    void theDefaultFileIsReplaced() {
        try (var database = Database.of(Settings.none().with(DatabaseOptions.MIGRATE, false))) {
            assertThat(database.connections().address().url()).contains("jdbc:h2:mem:");
        }
    }

    @Test
    void onlyTheAddressOfDevelopmentIsReplaced(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_DB_URL=jdbc:h2:mem:development");
        Files.writeString(folder.resolve(".env.test"), "GDD_DB_URL=jdbc:h2:mem:chosen");

        assertThat(isReplaced(folder, Map.of())).isTrue();
        assertThat(isReplaced(folder, Map.of("GDD_ENV", "test"))).isFalse();
        assertThat(isReplaced(folder, Map.of("GDD_DB_URL", "jdbc:h2:mem:chosen"))).isFalse();
        assertThat(isReplaced(folder, Map.of("GDD_DEFAULTS", "0.5.0"))).isFalse();
    }

    @Test
    void aFurtherDatabaseIsReplacedToo(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_DB_AUDIT_URL=jdbc:h2:mem:development");

        try (var audit = Database.of(Settings.load(new String[0], Map.of(), folder), "audit")) {
            assertThat(audit.connections().address().url()).doesNotContain("development");
        }
    }

    @Test
    @Tag("system")
    void aProjectOnMariaDbGetsThatServer() {
        var temporary = TemporaryDatabase.like("jdbc:mariadb://localhost/shop");
        try (var database = Database.at(temporary.url())) {
            assertThat(database.jooq().fetchValue("select version()"))
                    .asString()
                    .contains("MariaDB");
        }
        temporary.drop().run();
    }

    private static boolean isReplaced(Path folder, Map<String, String> environment) {
        return DatabaseOfTest.isNeeded(Settings.load(new String[0], environment, folder));
    }
}
