package io.doudou.option.folder;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A program that an IDE starts finds the folder in which the commands would start it. */
class ProgramFolderTest {

    private static final String MAIN = "<doudou.main>shop.Main</doudou.main>";
    private static final String CURRENT = "<doudou.defaults>0.8.0</doudou.defaults>";

    @TempDir private Path root;

    @BeforeEach
    void createARepository() throws IOException {
        Files.createDirectory(root.resolve(".git"));
    }

    @Test
    void aServiceOfASystemHasItsModule() throws IOException {
        write("pom.xml", CURRENT + "<doudou.system>true</doudou.system><module>orders</module>");
        var orders = program("orders");

        assertThat(home(root, "orders")).contains(orders);
        assertThat(home(orders, "orders")).isEmpty();
        assertThat(started(root, "orders").orElseThrow().binds()).isTrue();
    }

    @Test
    void theOnlyServiceOfAProjectHasItsRoot() throws IOException {
        write("pom.xml", "<module>api</module><module>service</module>");
        var service = program("service");

        assertThat(home(service, "service")).contains(root);
        assertThat(home(root, "service")).isEmpty();
    }

    @Test
    void oneOfSeveralServicesHasTheOutermostFolderWithoutAnother() throws IOException {
        write("pom.xml", "<module>orders</module><module>users</module>");
        write("orders/pom.xml", "<module>app</module><!-- <module>../users</module> -->");
        program("orders/app");
        program("users");

        assertThat(home(root, "orders/app")).contains(root.resolve("orders"));
        assertThat(home(root, "users")).contains(root.resolve("users"));
    }

    @Test
    void aTestHasTheFolderOfTheFirstClasses() throws IOException {
        var orders = program("orders");
        var tests = Files.createDirectories(orders.resolve("target/test-classes"));
        var path = String.join(File.pathSeparator, "runner.jar", tests.toString(), "lib/*");

        assertThat(ProgramFolder.of(root, path, "org.junit.Runner shop.OrdersTest"))
                .map(ProgramFolder::home)
                .contains(orders);
    }

    @Test
    void aFolderThatWasChosenStays() throws IOException {
        program("orders");
        var classes = root.resolve("orders/target/classes").toString();

        assertThat(home(program("users"), "orders")).isEmpty();
        assertThat(home(root.resolve("..").normalize(), "orders")).isEmpty();
        assertThat(ProgramFolder.of(root, "orders/target/orders.jar", "shop.Main")).isEmpty();
        assertThat(ProgramFolder.of(root, classes, "io.doudou.cli.live.LiveMain")).isEmpty();
    }

    @Test
    void aProjectWithEarlierDefaultsIsOnlyWarned() throws IOException {
        write("pom.xml", "<doudou.defaults>0.4.1</doudou.defaults>");
        program("orders");
        var folder = started(root, "orders").orElseThrow();
        assertThat(folder.binds()).isFalse();
        assertThat(folder.warning()).isEmpty();

        write("orders/.env", "");
        assertThat(folder.warning().orElseThrow()).contains("start it in orders");
    }

    @Test
    void relativePathsOfItsSettingsBeginInItsFolder() throws IOException {
        write("tls.pem", "");
        var unchanged =
                Map.of(
                        "GDD_SERVICE_NAME", "tls.pem",
                        "GDD_PUBSUB_CREDENTIALS", "default",
                        "GDD_CLIENT_TRUST", "",
                        "GDD_LOG_PATH", root.toString());

        assertThat(new RelativePaths(root).resolve(unchanged)).isEqualTo(unchanged);
        assertThat(resolved("GDD_HTTP_TLS_KEY", "tls.pem")).isEqualTo(root + "/tls.pem");
        assertThat(resolved("GDD_MEM_MEMBERS_FILE", "members")).isEqualTo(root + "/members");
        assertThat(resolved("GDD_DB_URL", "jdbc:sqlite:shop.db"))
                .isEqualTo("jdbc:sqlite:" + root + "/shop.db");
        assertThat(resolved("GDD_DB_URL", "jdbc:h2:file:./data/db;A=B"))
                .isEqualTo("jdbc:h2:file:" + root + "/data/db;A=B");
    }

    @Test
    void otherDatabasesKeepTheirAddresses() {
        for (var url :
                new String[] {
                    "jdbc:h2:mem:shop", "jdbc:h2:file:/data/db", "jdbc:h2:file:~/db",
                    "jdbc:h2:tcp://localhost/db", "jdbc:h2:file:C:/db", "jdbc:sqlite::memory:",
                    "jdbc:sqlite:", "jdbc:postgresql:shop", ""
                }) {
            assertThat(resolved("GDD_DB_URL", url)).isEqualTo(url);
        }
    }

    private String resolved(String name, String value) {
        return new RelativePaths(root).resolve(Map.of(name, value)).get(name);
    }

    private Path program(String module) throws IOException {
        write(module + "/pom.xml", MAIN);
        write(module + "/src/main/java/shop/Main.java", "");
        write(module + "/target/classes/shop/Main.class", "");
        return root.resolve(module);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private Optional<Path> home(Path working, String module) {
        return started(working, module).map(ProgramFolder::home);
    }

    private Optional<ProgramFolder> started(Path working, String module) {
        var classes = root.resolve(module + "/target/classes");
        var path = root + File.pathSeparator + classes;
        return ProgramFolder.of(working, path, "shop.Main --port 0");
    }
}
