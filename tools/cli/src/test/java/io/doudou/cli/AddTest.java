package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Message;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code doudou add} in projects that differ from a new one, which the transcript shows. */
class AddTest {

    private static final String MAIN = "<properties><doudou.main>Main</doudou.main></properties>";

    @TempDir private Path root;

    @Test
    void withoutANameItListsTheFeatures() {
        assertThat(succeeding(root, "add")).contains("  postgresql   tables in PostgreSQL");
    }

    @Test
    void outsideAProjectItNamesTheLibrariesThatFeaturesNeedTogether() {
        var output =
                CommandRun.of(new ProjectShell(), root, "add", "postgresql", "flyway").output();

        assertThat(output).contains("flyway-database-postgresql").doesNotContain("flyway-mysql");
    }

    @Test
    void onlyTheServiceOfTheFolderChanges() throws IOException {
        pom("", "<modules><module>shop</module><module>mail</module></modules>");
        var shop = pom("shop", MAIN);
        var mail = pom("mail", MAIN);

        succeeding(shop, "add", "kafka");

        assertThat(shop.resolve("pom.xml")).content().contains("doudou-kafka");
        assertThat(shop.resolve(".env")).content().startsWith("GDD_BROKER=kafka");
        assertThat(mail.resolve("pom.xml")).content().doesNotContain("doudou-kafka");
        assertThat(CommandRun.of(new ProjectShell(), root, "add", "kafka").output())
                .contains("several programs");
    }

    @ParameterizedTest
    @CsvSource({"login", "users"})
    void anEarlierProjectWithoutAnIssuerIsWarnedAndStillStarts(String feature) throws IOException {
        var shop = pom("shop", MAIN);

        assertThat(succeeding(shop, "add", feature)).contains("the service starts open");
        assertThat(shop.resolve("src/main/resources/META-INF/doudou/needs-login")).doesNotExist();
    }

    @Test
    void aDatabaseThatOtherSettingsNameIsNotReplaced() throws IOException {
        var shop = pom("shop", "");
        Files.writeString(shop.resolve(".env"), "DB_HOST=db\nGDD_DB_URL=\n");

        assertThat(succeeding(shop, "add", "postgresql")).contains("kept DB_HOST");
        assertThat(shop.resolve(".env")).hasContent("DB_HOST=db\nGDD_DB_URL=\n");
    }

    @Test
    void theSettingsOfTheFolderAboveAreNotHidden() throws IOException {
        var shop = pom("shop", "");
        Files.writeString(root.resolve(".env"), "GDD_HOST=127.0.0.1\n");

        assertThat(succeeding(shop, "add", "redis")).contains("../.env", "GDD_BROKER=redis");
        assertThat(shop.resolve(".env")).doesNotExist();
    }

    @Test
    void aNewProjectAddsToTheSettingsOfItsRepositoryAndOverridesNone() throws IOException {
        var shop = pom("shop", "<properties><doudou.defaults>0.8.0</doudou.defaults></properties>");
        Files.createDirectory(root.resolve(".git"));
        Files.writeString(root.resolve(".env"), "GDD_BROKER=nats\n");

        assertThat(succeeding(shop, "add", "redis", "mcp"))
                .contains("kept the value of GDD_BROKER in ../.env");
        assertThat(shop.resolve(".env"))
                .content()
                .contains("GDD_MCP_PATH")
                .doesNotContain("GDD_BROKER");
    }

    @Test
    void gitIgnoresTheFilesOfAnEmbeddedDatabase() throws IOException {
        var shop = pom("shop", MAIN);
        Files.writeString(shop.resolve(".gitignore"), "target/\r\n.env");

        assertThat(succeeding(shop, "add", "h2")).contains("added /data/ to .gitignore");
        assertThat(succeeding(shop, "add", "h2")).contains("nothing to add");
        succeeding(shop, "add", "sqlite");

        assertThat(Files.readString(shop.resolve(".gitignore")))
                .isEqualTo("target/\r\n.env\r\n/data/\r\n*.db*\r\n");
    }

    @Test
    void aMissingFileOfSettingsBeginsAsTheExample() throws IOException {
        var shop = pom("shop", "");
        Files.writeString(shop.resolve(".env.example"), "GDD_HOST=127.0.0.1\n");

        succeeding(shop, "add", "mdns");

        assertThat(shop.resolve(".env")).hasContent("GDD_HOST=127.0.0.1\nGDD_REGISTRY=mdns\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    GDD_PROTOCOLS=http                | http,mcp
                    GDD_PROTOCOLS="http, grpc" # mine | http,grpc,mcp
                    GDD_PROTOCOLS=mcp, grpc           | ''
                    GDD_PROTOCOLS=all                 | ''
                    GDD_PROTOCOLS=                    | ''
                    GDD_PORT=6060                     | ''
                    """)
    void aListThatLacksTheProtocolStaysAndIsReported(String line, String advised)
            throws IOException {
        var shop = pom("shop", "");
        Files.writeString(shop.resolve(".env.example"), line + "\n");

        var advice = succeeding(shop, "add", "mcp").lines().filter(it -> it.contains("to switch"));

        assertThat(advice.map(it -> it.replaceFirst(".*=", "")))
                .isEqualTo(advised.isEmpty() ? List.of() : List.of(advised, advised));
        assertThat(shop.resolve(".env")).hasContent(line + "\nGDD_MCP_PATH=/mcp\n");
        assertThat(shop.resolve(".env.example")).hasSameTextualContentAs(shop.resolve(".env"));
    }

    @Test
    void outsideASystemGossipIsTheUsersChoice() throws IOException {
        var shop = pom("shop", "");
        Files.writeString(shop.resolve(".env"), "GDD_REGISTRY=gossip\n");

        assertThat(succeeding(shop, "add", "mdns")).contains("kept the value of GDD_REGISTRY");
        assertThat(shop.resolve(".env")).hasContent("GDD_REGISTRY=gossip\n");
    }

    @Test
    void aLibraryThatOnlyTestsHaveIsPointedOut() throws IOException {
        var shop =
                pom(
                        "shop",
                        "<dependencies><dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency></dependencies>");

        assertThat(succeeding(shop, "add", "postgresql")).contains("has the scope test");
        assertThat(shop.resolve("pom.xml")).content().containsOnlyOnce("org.postgresql");
    }

    @Test
    void theCompilersErrorAboutAMissingPackageNamesTheCommand() {
        var error =
                new Message(
                        true,
                        "",
                        Optional.empty(),
                        0,
                        "package io.doudou.data.outbox does not exist",
                        "");

        assertThat(error.format(root)).endsWith("run: doudou add data");
    }

    @Test
    void inAnApiModuleTheErrorAsksForARecordOfItsOwn() throws IOException {
        pom("", "<modules><module>shop-api</module><module>web-api</module></modules>");
        var api = pom("shop-api", "");
        var program = pom("web-api", MAIN);

        assertThat(missing("io.doudou.data", api))
                .contains("an API module", "declare a record here")
                .doesNotContain("doudou add");
        assertThat(missing("io.doudou.security", api)).contains("to the service's module");
        assertThat(missing("io.doudou.data", program)).endsWith("run: doudou add data");
    }

    @Test
    void inAnApiModuleItSaysWhichModuleItLooksAt() {
        var system = root.resolve("cargo");
        succeeding(root, "svc", "init", "cargo", "--system");
        succeeding(system, "svc", "init", "booking", "--db");

        assertThat(succeeding(system.resolve("booking-api"), "add", "data"))
                .containsSubsequence("looking at booking/pom.xml", "booking-api", "nothing to add");
        assertThat(succeeding(system.resolve("booking"), "add", "data"))
                .doesNotContain("looking at");
    }

    private String missing(String packageName, Path module) {
        var file = Optional.of(module.resolve("src/main/java/Shop.java"));
        return new Message(true, "", file, 1, "package " + packageName + " does not exist", "")
                .format(root);
    }

    private Path pom(String name, String content) throws IOException {
        var folder = Files.createDirectories(root.resolve(name));
        Files.writeString(
                folder.resolve("pom.xml"),
                "<project><artifactId>a%s</artifactId>%s</project>".formatted(name, content));
        return folder;
    }
}
