package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.option.Settings;
import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;

/** A password changes on a real server while a pool is open. */
@Tag("system")
class RotatingLoginTest {

    @AutoClose private static final DatabaseServer SERVER = DatabaseServer.mariaDb();

    @TempDir Path folder;
    private final String url = SERVER.newDatabase().replace("user=root", "user=shop");

    @BeforeEach
    void createUser() {
        SERVER.execute("create or replace user shop identified by 'first'");
        SERVER.execute("grant all on *.* to shop");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNextConnectionWorksBeforeAndAfterTheServerFollowsTheFile(boolean isInUrl)
            throws IOException {
        var prefix = isInUrl ? url + "&password=" : "";
        save(prefix + "first");
        try (var database =
                open(
                        isInUrl
                                ? Map.of("GDD_DB_URL_FILE", "secret")
                                : Map.of("GDD_DB_URL", url, "DB_PASSWD_FILE", "secret"))) {
            save(prefix + "second");
            assertThat(url).contains(nameAfterReconnecting(database));
            SERVER.execute("alter user shop identified by 'second'");
            assertThat(url).contains(nameAfterReconnecting(database));
            Files.delete(folder.resolve("secret"));
            assertThat(url).contains(nameAfterReconnecting(database));
        }
    }

    @Test
    void theMigrationsGetThePasswordOfTheUserInTheUrl() {
        try (var database =
                open(Map.of("GDD_DB_URL", url, "DB_PASSWD", "first", "GDD_DB_MIGRATE", "true"))) {
            assertThat(database.jooq().fetch("select * from flyway_schema_history")).hasSize(2);
        }
    }

    @Test
    void aFullPoolMovesToTheUserThatItsFileNames() throws IOException {
        SERVER.execute("create or replace user heir identified by 'second'");
        SERVER.execute("grant all on *.* to heir");
        save(url + "&password=first");
        try (var database = open(Map.of("GDD_DB_URL_FILE", "secret"))) {
            assertThat(database.jooq().fetchValue("select current_user()")).isEqualTo("shop@%");
            save(url.replace("user=shop", "user=heir") + "&password=second");
            eventually(() -> "heir@%".equals(database.jooq().fetchValue("select current_user()")));
        }
    }

    @Test
    void aPoolNeverMovesToAnotherDatabase() throws IOException {
        save(url + "&password=first");
        try (var database = open(Map.of("GDD_DB_URL_FILE", "secret"))) {
            save(SERVER.newDatabase());
            assertThat(url).contains(nameAfterReconnecting(database));
        }
    }

    @Test
    void theHealthCheckNamesARefusedLoginUntilTheFileIsRight() throws IOException {
        save("wrong");
        try (var database = open(Map.of("GDD_DB_URL", url, "DB_PASSWD_FILE", "secret"))) {
            eventually(() -> catchThrowable(database::ping) instanceof SQLException);
            assertThatThrownBy(database::ping).hasMessageContaining("Access denied");
            save("first");
            eventually(() -> catchThrowable(database::ping) == null);
        }
    }

    private static String nameAfterReconnecting(Database database) {
        var before = connectionId(database);
        SERVER.execute("kill user shop");
        eventually(() ->
                catchThrowable(database::ping) == null && !connectionId(database).equals(before));
        return "/" + database.jooq().fetchValue("select database()") + "?";
    }

    private static String connectionId(Database database) {
        return String.valueOf(database.jooq().fetchValue("select connection_id()"));
    }

    private Database open(Map<String, String> environment) {
        return Database.of(
                Settings.load(new String[] {"--db-connections-max=1"}, environment, folder));
    }

    private void save(String text) throws IOException {
        Files.writeString(folder.resolve("secret"), text + "\n");
    }
}
