package io.doudou.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.Failure;
import io.doudou.option.Option;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Which settings reach the manifests, and when a push stops because a protection would not. */
class ShippedSettingsTest {

    /** The options of the program that is shipped. */
    static final Option<String> GREETING = Option.text("SHOP_GREETING", "").orKey("SHOP_HELLO");

    static final Option<String> PIN = Option.text("SHOP_PIN", "").secret();

    static final Option<String> PWD = Option.text("SHOP_PWD", "");
    static final Option<String> JWT = Option.text("SHOP_JWT", "");

    private static final Map<String, String> PROD = Map.of("GDD_ENV", "prod");

    @TempDir private Path folder;

    @Test
    void theSettingsOfTheRepositoryAreShippedForANewProjectAndNamedForAnOldOne()
            throws IOException {
        var users = Files.createDirectory(folder.resolve("users"));
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Files.writeString(folder.resolve(".env"), "SHOP_GREETING=hello");
        Files.writeString(folder.resolve(".env.prod"), "\uFEFFGDD_LOG_LEVEL=warn");
        Files.writeString(users.resolve(".env"), "GDD_BANNER=on");

        assertThat(new PodSettings(users, PROD).shipped()).containsOnlyKeys("GDD_BANNER");
        assertThat(String.join("\n", ProjectManifests.push(users, PROD)))
                .contains(
                        "../.env sets SHOP_GREETING, but", "../.env.prod sets GDD_LOG_LEVEL, but");

        Files.writeString(folder.resolve("pom.xml"), "<doudou.defaults>0.8.0</doudou.defaults>");

        assertThat(new PodSettings(users, PROD).shipped())
                .isEqualTo(
                        Map.of(
                                "GDD_BANNER",
                                "on",
                                "SHOP_GREETING",
                                "hello",
                                "GDD_LOG_LEVEL",
                                "warn"));
        assertThat(new PodSettings(users, PROD).fileWarnings()).isEmpty();
        assertThatThrownBy(() -> ProjectManifests.push(users, Map.of("GDD_ENV", "prd")))
                .hasMessageContaining("only .env.prod");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PETSTORE_LOGIN=oauth2 https://login.example/token shop made-up scope=read",
                "OTEL_EXPORTER_OTLP_HEADERS=authorization=Bearer%20made-up",
                "NOT_DECLARED=made-up",
                "SHOP_PIN=made-up",
                "SHOP_GREETING=redis://user:made-up@cache",
                "SHOP_GREETING=amqp://user:a/made-up@queue",
                "GDD_LOGIN_CLIENT_FIELDS=client_secret=made-up",
                "GDD_LOGIN_CLIENT_FIELDS=client_assertion=made-up",
                "GDD_LOGIN_KEY_SET=https://login.example/keys?api_key=made-up",
                "GDD_NODE_METADATA=zone=a,Authorization=Bearer made-up",
                "SHOP_PWD=made-up",
                "SHOP_JWT=made-up",
                "SHOP_GREETING=\"-----BEGIN EC PRIVATE KEY-----\\nmade-up\\n\"",
                "SHOP_GREETING=MIIEvQIBADANBgkqhkiG9w0BAQEFAASC+/made-upAgEAAoIBAQ==",
                "SHOP_GREETING=https://shop.example/?apikey=made-up",
                "SHOP_GREETING=https://shop.example/?v=1&sig=made-up",
                "SHOP_GREETING=Server=db;Uid=shop;Pwd=made-up;",
                "SHOP_GREETING={\"password\":\"made-up\"}",
                "SHOP_GREETING=bearer made-up",
                "SHOP_GREETING=scott/made-up@db",
                "SHOP_GREETING=u:made-up@tcp(db:3306)/shop"
            })
    void aValueThatMayBeSecretIsRequiredFromTheSecret(String line) throws IOException {
        write(".env", line);

        push(Map.of());

        for (var file : List.of(deployment(), Manifests.statefulSet(folder, "usersvc"))) {
            assertThat(file)
                    .content()
                    .contains("key: " + line.replaceFirst("=.*", "") + "\n")
                    .doesNotContain("made-up", "optional: true");
        }
    }

    @Test
    void declaredOptionsOfTheProfileGoIntoTheConfigMap() throws IOException {
        write(".env", "SHOP_HELLO=hi", "GDD_LOGIN_ISSUER=http://localhost:8080");
        write(".env.prod", "GDD_LOGIN_ISSUER=https://login.example");

        assertThat(push(PROD)).isEmpty();

        assertThat(deployment())
                .content()
                .contains("SHOP_HELLO: \"hi\"", "GDD_LOGIN_ISSUER: \"https://login.example\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"GDD_LOGIN_ISSUER=http://localhost:8080", "GDD_HTTP_TLS_CERTIFICATE=a.pem"})
    void aProtectionThatWorksOnlyOnThisMachineStopsThePush(String line) throws IOException {
        var name = line.replaceFirst("=.*", "");
        write(".env", line);

        assertStops(name);
        assertThat(deployment()).doesNotExist();

        write(".env.prod", name + "=");
        assertThat(push(PROD)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GDD_LOGIN_ISSUER=https://login.example",
                "GDD_LOGIN_DEFAULT=nobody",
                "GDD_LOGIN_TENANTS=ours",
                "GDD_KAFKA_TLS=true",
                "GDD_GATEWAY_SERVICES=catalog",
                "GDD_RATE_CALLER=5/s"
            })
    void aProtectionThatAnExistingFileLacksStopsThePush(String line) throws IOException {
        push(Map.of());
        write(".env", line);
        var text = Files.readString(deployment());

        assertStops(line.replaceFirst("=.*", ""));

        var entry = "\ndata:\n  " + line.replace("=", ": ") + "\n";
        Files.writeString(deployment(), text.replace("\ndata:\n", entry));
        assertThat(push(Map.of())).isEmpty();
    }

    @Test
    void secretsInAnExistingFileAndSettingsThatItLacksAreNamed() throws IOException {
        write(".env", "GDD_LOGIN_ISSUER=https://login.example");
        push(Map.of());
        var text = Files.readString(deployment());
        Files.writeString(
                deployment(), text.replace("\ndata:\n", "\ndata:\n  PET_LOGIN: made-up\n"));
        write(
                ".env.prod",
                "GDD_LOGIN_ISSUER=https://login.example",
                "PET_LOGIN=a",
                "SHOP_HELLO=hi");

        assertThat(String.join("\n", push(PROD)))
                .contains("value of PET_LOGIN", "not set SHOP_HELLO")
                .doesNotContain("made-up");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GDD_MEM_CIDRS_ALLOWED=127.0.0.0/8,10.0.0.0/8",
                "GDD_HTTP_TRUSTED_PROXIES=10.0.0.0/8, ::1",
                "GDD_CORS_ORIGINS=http://localhost:3000,https://shop.example",
                "GDD_LOGIN_ISSUER=http://auth:8080/realms/shop",
                "GDD_LOGIN_ISSUER=https://login.example/0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f/v2.0",
                "GDD_LOGIN_API_KEY_IN=bearer, query api_key",
                "GDD_RATE_ROUTES=POST /password=5/m",
                "SHOP_GREETING=mailto:shop@example.com"
            })
    void listsWithALoopbackEntryAndValuesWithoutCredentialsGoIntoTheConfigMap(String line)
            throws IOException {
        write(".env", line);

        push(Map.of());

        assertThat(deployment()).content().contains(line.replaceFirst("=", ": \"") + '"');
    }

    @Test
    void aMisspelledProfileStopsThePush() throws IOException {
        write(".env.prod", "GDD_LOGIN_ISSUER=https://login.example");

        assertThatThrownBy(() -> push(Map.of("GDD_ENV", "prdo")))
                .hasMessageContainingAll("there is no .env.prdo", ".env.prod");
        assertThat(deployment()).doesNotExist();
    }

    @Test
    void aSigningKeyOfTheDeveloperIsNamed() throws IOException {
        write(".env", "GDD_LOGIN_SIGNING_KEYS=mine");
        write(".env.prod");
        assertThat(push(PROD)).singleElement().asString().contains("SIGNING_KEYS comes from .env");

        write(".env.prod", "GDD_LOGIN_SIGNING_KEYS=ours");
        assertThat(push(PROD)).isEmpty();
    }

    @Test
    void aProfileWithoutAFileIsNamed() throws IOException {
        write(".env.example");

        assertThat(push(PROD)).singleElement().asString().startsWith("there is no .env.prod");
    }

    @Test
    void podsAreSpreadLimitedAndLeavePullSecretsToTheirAccount() {
        push(Map.of());

        assertThat(deployment())
                .content()
                .contains("topologyKey: kubernetes.io/hostname", "sizeLimit: 1Gi")
                .doesNotContainPattern("(?m)^ *imagePullSecrets:");
    }

    private void assertStops(String name) {
        assertThatThrownBy(() -> push(Map.of()))
                .isInstanceOf(Failure.class)
                .hasMessageContainingAll("would be missing in the cluster", name);
    }

    private List<String> push(Map<String, String> environment) {
        return ProjectManifests.push(folder, environment);
    }

    private Path deployment() {
        return Manifests.deployment(folder, "usersvc");
    }

    private void write(String file, String... lines) throws IOException {
        Files.write(folder.resolve(file), List.of(lines));
    }
}
