package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.TokenIssuer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A project with a database, migrations and a login, from {@code svc init} to production. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PackedProjectTest {

    @TempDir Path home;
    @AutoClose private final DatabaseServer postgres = DatabaseServer.postgres();
    @AutoClose private final TokenIssuer issuer = TokenIssuer.start();
    @AutoClose private final ServerProcess service = new ServerProcess("packed");
    @AutoClose private final HttpClient http = HttpClient.newHttpClient();
    private final int port = FreePort.find();

    @Test
    void thePackedProgramMigratesANewDatabaseAndServesOnlyCallersWithAToken() throws Exception {
        var release = InstalledRelease.in(home);
        var project = home.resolve("users");
        release.doudou(home, "svc", "init", "users", "--db", "--type", "User");
        release.doudou(project, "add", "postgresql", "flyway", "login");
        usePostgresWithMigrations(project);
        edit(
                project.resolve("api/src/main/java/users/Users.java"),
                "\n@Service",
                "\n@io.doudou.service.Authenticated @Service");
        release.doudou(project, "ddl", "migration", "users");
        Files.writeString(
                project.resolve("service/src/main/resources/db/migration/V2__first_user.sql"),
                "insert into t_user (name, phone, dept) values ('Migrated', '1', 'Operations');");
        release.doudou(project, "svc", "pack");

        startInProduction(project.resolve("target/users"));

        assertThat(getFirstUser("").statusCode()).isEqualTo(401);
        assertThat(getFirstUser(issuer.token("ada", "billing")).statusCode()).isEqualTo(401);
        var response = getFirstUser(issuer.token("ada", "users"));
        assertThat(response.statusCode()).as(service.log()).isEqualTo(200);
        assertThat(response.body()).contains("\"name\":\"Migrated\"");
        assertThat(service.log())
                .as("the project's defaults apply without its .env")
                .doesNotContain("GDD_MANAGE_TRUST_LOOPBACK");
    }

    @Test
    void aServiceThatNeedsItsSettingsToStartGetsACache() throws Exception {
        var release = InstalledRelease.in(home);
        var project = home.resolve("users");
        var main = project.resolve("service/src/main/java/users/service/Main.java");
        var cache = project.resolve("target/users/cache/libraries.aot");
        release.doudou(home, "svc", "init", "users");
        var start = "void main(String[] args) {";
        var signer = "io.doudou.security.TokenSigner.of(Application.from(args).settings());";
        edit(main, start, start + signer);

        assertThat(release.doudou(project, "svc", "pack", "--train-main"))
                .doesNotContain("was trained");
        assertThat(cache).isNotEmptyFile();
        assertStartsWithCache(
                project,
                "GDD_LOGIN_SIGNING_KEYS=" + signingKey(),
                "GDD_LOGIN_ISSUER=http://127.0.0.1",
                "GDD_LOGIN_AUDIENCE=users");

        Files.delete(cache);
        edit(main, signer, "java.util.Objects.requireNonNull(System.getenv(\"USERS_SECRET\"));");

        assertThat(release.doudou(project, "svc", "pack", "--train-main"))
                .contains("only the classes of Doudou");
        assertThat(cache).isNotEmptyFile();
        assertStartsWithCache(project, "USERS_SECRET=any");
    }

    /** With {@code AOTMode=on}, the JVM refuses to start unless it can use the cache. */
    private void assertStartsWithCache(Path project, String... settings) throws IOException {
        var command = new ArrayList<>(List.of("env", "JAVA_OPTS=-XX:AOTMode=on"));
        command.add("JAVA_HOME=" + System.getProperty("java.home"));
        command.addAll(List.of("GDD_HOST=127.0.0.1", "GDD_PORT=0"));
        command.addAll(List.of(settings));
        command.add(project.resolve("target/users/bin/users").toString());
        try (var packed = new ServerProcess("cached")) {
            packed.begin(command);
            packed.await(() -> packed.log().contains("listening on"));
        }
    }

    private static String signingKey() throws NoSuchAlgorithmException {
        var key = KeyPairGenerator.getInstance("RSA").generateKeyPair().getPrivate();
        return Base64.getEncoder().encodeToString(key.getEncoded());
    }

    private void usePostgresWithMigrations(Path project) throws IOException {
        edit(
                project.resolve("service/src/main/java/users/service/Main.java"),
                "Tables.update(database, UserRow.class);",
                "");
        Files.writeString(
                project.resolve(".env"),
                "GDD_DB_URL=" + postgres.newDatabase() + "\n",
                StandardOpenOption.APPEND);
    }

    private static void edit(Path file, String from, String to) throws IOException {
        var text = Files.readString(file);
        assertThat(text).containsOnlyOnce(from);
        Files.writeString(file, text.replace(from, to));
    }

    /** Starts the packed folder away from its project, on an empty database. */
    private void startInProduction(Path packed) throws IOException {
        var deployed = Files.move(packed, home.resolve("deployed"));
        service.begin(
                List.of(
                        "env",
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "GDD_HOST=127.0.0.1",
                        "GDD_PORT=" + port,
                        "GDD_DB_URL=" + postgres.newDatabase(),
                        "GDD_DB_MIGRATE=true",
                        "GDD_MANAGE_ENABLE=true",
                        "GDD_LOGIN_ISSUER=" + issuer.url(),
                        "GDD_LOGIN_AUDIENCE=users",
                        deployed.resolve("bin/users").toString()));
        service.await(() -> service.log().contains("listening on"));
    }

    private HttpResponse<String> getFirstUser(String token)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/user?id=1"));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }
}
