package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.feature.Library;
import io.doudou.cli.feature.PomText;
import io.doudou.cli.feature.SigningKey;
import io.doudou.cli.kube.Manifests;
import io.doudou.cli.pack.Packing;
import io.doudou.cli.pack.ServiceImage;
import io.doudou.cli.pack.StartScript;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.option.SettingsFiles;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Services that use each other: in a system, and as separate projects. The transcript has the rest.
 */
@Tag("thorough")
class SystemTest {

    private Path root;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) throws IOException {
        root = Files.createDirectory(folder.toRealPath().resolve("shop"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"users", "login"})
    void theClassesOfEveryProgramSayThatItNeedsALogin(String feature) {
        createSystem();
        assertThat(loginMark("orders")).doesNotExist();

        doudou("", "add " + feature);
        doudou("", "svc init gateway --gateway");
        doudou("", "svc init payments");

        for (var program : List.of("orders", "catalog", "gateway", "payments")) {
            assertThat(loginMark(program)).exists();
        }
        assertThat(loginMark("orders-api")).as("its callers may be open").doesNotExist();
    }

    @Test
    void anUpgradeMarksTheProgramsOfACloneWithALogin() throws IOException {
        createSystem();
        doudou("", "upgrade --keep-defaults");
        assertThat(loginMark("orders")).doesNotExist();
        Files.delete(root.resolve(".env"));
        Files.writeString(root.resolve(".env.example"), "GDD_LOGIN_ISSUER=http://accounts:6064\n");

        var check = CommandRun.of(new RepositoryShell(root), root, "upgrade", "--check");
        assertThat(check.status()).isOne();
        assertThat(check.output()).contains("needs-login");
        assertThat(loginMark("orders")).doesNotExist();
        doudou("", "upgrade --keep-defaults");

        assertThat(loginMark("orders")).exists();
        assertThat(loginMark("catalog")).exists();
        assertThat(doudou("", "upgrade --check")).doesNotContain("needs-login");
    }

    private Path loginMark(String module) {
        return root.resolve(module, "src/main/resources/META-INF/doudou/needs-login");
    }

    @Test
    void aCloneGetsTheLoginWithAKeyOfItsOwn() throws IOException {
        createSystem();
        doudou("", "add users");
        var key = setting("accounts/.env", SigningKey.SETTING);
        Files.delete(root.resolve(".env"));
        Files.delete(root.resolve("accounts/.env"));

        doudou("orders", "add catalog");

        assertThat(setting(".env", "GDD_LOGIN_ISSUER")).startsWith("http://accounts:");
        assertThat(setting("accounts/.env", SigningKey.SETTING)).isNotEmpty().isNotEqualTo(key);
        assertThat(setting("accounts/.env.example", SigningKey.SETTING)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.4.1, false", "0.5.0, true"})
    void usersGetTheCookieOnlyIfTheLibrariesOfTheSystemHaveIt(String release, boolean hasCookie)
            throws IOException {
        createSystem();
        var pom = root.resolve("pom.xml");
        Files.writeString(
                pom,
                Files.readString(pom)
                        .replaceFirst(
                                "<version>.*</version>", "<version>" + release + "</version>"));

        doudou("", "add users");

        for (var file :
                List.of(
                        ".env",
                        "accounts/src/main/java/shop/accounts/Accounts.java",
                        "accounts/src/main/java/shop/accounts/StoredAccounts.java")) {
            var text = Files.readString(root.resolve(file)).toLowerCase(Locale.ROOT);
            assertThat(text.contains("cookie")).as(file).isEqualTo(hasCookie);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanReadTheSigningKey() throws IOException {
        var file = root.resolve("accounts/.env");
        var ownerOnly = PosixFilePermissions.fromString("rw-------");
        createSystem();
        doudou("", "add users");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(ownerOnly);

        Files.delete(file);
        doudou("orders", "add catalog");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(ownerOnly);
    }

    @Test
    void podsGetTheLoginAndNoExampleRows() {
        createSystem();
        doudou("", "svc init payments --db");
        doudou("", "add users");

        for (var name : List.of("payments", "accounts")) {
            var manifests =
                    new Manifests(
                            root.resolve(name), name, Map.of(), () -> Set.of("GDD_LOGIN_ISSUER"));
            assertThat(manifests.check()).isEmpty();
            assertThat(manifests.write("image").getLast().file())
                    .content()
                    .contains("GDD_LOGIN_ISSUER: \"http://accounts:6065\"")
                    .doesNotContain(
                            "127.0.0.1",
                            "EXAMPLE_ROWS",
                            setting("accounts/.env", SigningKey.SETTING));
        }
        assertThat(root.resolve("accounts/accounts_statefulset.yaml"))
                .content()
                .contains("GDD_PORT: \"6065\"");
    }

    @Test
    void aNewServiceTakesNoPublicPathOfAnother() {
        createSystem();

        assertThat(doudou("", "svc init basket")).contains("catalog-api has the type Item too");
        assertThat(root.resolve("basket-api/src/main/java/shop/basket/Basket.java"))
                .content()
                .doesNotContain("@Public");
    }

    @Test
    void aSettingThatOnlyTheExampleHasIsPointedOut() throws IOException {
        createSystem();
        edit(".env", "GDD_BROKER=http", "");
        edit(".env.example", "GDD_BROKER=http", "GDD_BROKER=http\nDOUDOU_ACCEPT=open-methods");

        assertThat(doudou("", "svc init mail")).contains(".env lacks GDD_BROKER of .env.example");
    }

    @Test
    void addingAtTheRootReplacesTheGeneratedBrokerAndRegistryButNotChosenOnes() {
        createSystem();

        assertThat(doudou("", "add kafka consul")).doesNotContain("kept");
        assertThat(doudou("", "add nats")).contains("kept the value of GDD_BROKER in .env");

        for (var file : List.of(".env", ".env.example")) {
            assertThat(setting(file, "GDD_BROKER")).isEqualTo("kafka");
            assertThat(setting(file, "GDD_REGISTRY")).isEqualTo("consul");
        }
    }

    @Test
    void addingInOneServiceGivesItAProtocolButNoBrokerOfItsOwn() {
        createSystem();

        assertThat(doudou("orders", "add mcp kafka")).contains("at the root of the system");

        assertThat(setting("orders/.env", "GDD_PROTOCOLS")).isEqualTo("http,mcp");
        assertThat(setting("orders/.env.example", "GDD_PROTOCOLS")).isEqualTo("http,mcp");
        assertThat(setting("orders/.env", "GDD_BROKER")).isNull();
        assertThat(setting(".env", "GDD_PROTOCOLS")).isEqualTo("http");
        assertThat(setting(".env", "GDD_BROKER")).isEqualTo("http");
    }

    @Test
    void aServiceShipsUnderItsDeclaredNameUnlessItHasManifests() throws IOException {
        createSystem();
        edit("catalog-api/src/main/java/shop/catalog/Catalog.java", "\"catalog\"", "\"goods\"");
        assertThat(Manifests.serviceName(root.resolve("catalog"))).isEqualTo("goods");

        Files.createFile(root.resolve("catalog/catalog_deployment.yaml"));
        assertThat(Manifests.serviceName(root.resolve("catalog"))).isEqualTo("catalog");
    }

    @Test
    void aProjectWithEarlierDefaultsKeepsTheNameOfItsFolder() throws IOException {
        doudou("", "svc init catalog");
        var clone = Files.move(root.resolve("catalog"), root.resolve("workspace"));

        edit("workspace/pom.xml", "defaults>[\\d.]+", "defaults>0.3.0");
        assertThat(Manifests.serviceName(clone)).isEqualTo("workspace");
        assertThat(Manifests.comingName(clone).orElseThrow()).contains("named catalog");

        edit("workspace/pom.xml", "defaults>[\\d.]+", "defaults>0.4.0");
        assertThat(Manifests.serviceName(clone)).isEqualTo("catalog");
    }

    @Test
    void aCallerDoesNotImplementTheServiceThatItCallsOrTests() {
        createSystem();
        doudou("orders", "add catalog --test");

        assertThat(doudou("orders-api", "svc http"))
                .contains("wrote orders/openapi.json")
                .doesNotContain("Catalog");
        assertThat(Project.containing(root).service(root.resolve("orders")).modules())
                .map(Module::name)
                .containsExactlyInAnyOrder("shop", "orders-api", "catalog-api", "orders");
    }

    @Test
    void aCallerIsCompiledAgainAfterAnotherBuildHasChangedWhatItCalls() throws IOException {
        createSystem();
        shareConstant("catalog-api", "orders");
        build("orders");

        edit("catalog-api/src/main/java/Topics.java", "succeeded", "completed");
        build("catalog");

        assertThat(callerOf(build("orders"))).contains("completed");
    }

    @Test
    void aSeparateProjectIsBuiltWithThePresentSourcesOfItsNeighbour() throws IOException {
        doudou("", "svc init orders");
        doudou("", "svc init catalog");
        var pom = root.resolve("orders/service/pom.xml");
        Files.write(
                pom,
                PomText.with(Files.readAllBytes(pom), Library.sibling("catalog", "catalog-api")));
        shareConstant("catalog/api", "orders/service");
        assertThat(callerOf(build("orders"))).contains("succeeded");

        edit("catalog/api/src/main/java/Topics.java", "succeeded", "completed");
        var service = build("orders");

        assertThat(callerOf(service)).contains("completed");
        assertThat(service.ownClasses()).contains(root.resolve("catalog/api/target/classes"));
    }

    @Test
    void theRootPushesAndDeploysEachServiceBeforeItsCallers(@TempDir Path bin) throws IOException {
        createSystem();
        System.setProperty("doudou.image", "unused");
        try {
            assertThat(doudou("", "svc push -r localhost/shop -t v1"))
                    .containsSubsequence("shop/catalog:v1", "shop/orders:v1");
        } finally {
            System.clearProperty("doudou.image");
        }
        assertThat(root.resolve("orders/deploy/default/rendered.yaml"))
                .content()
                .contains("GDD_MEM_SEED: \"orders-headless,catalog-headless\"")
                .doesNotContain("127.0.0.1");

        var kubectl =
                new FakeKubectl(bin)
                        .stub("config view", "{\"current-context\": \"test\"}")
                        .stub(
                                "annotate",
                                "{\"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"any\"}},")
                        .stub("auth", "")
                        .stub("get", "")
                        .stub("diff", "")
                        .stub("apply", "");
        var deployed = CommandRun.of(kubectl.shell(), root, "svc", "deploy", "--dry-run");

        assertThat(deployed.status()).as(deployed.output()).isZero();
        assertThat(deployed.output())
                .containsSubsequence("catalog (default) to", "orders (default) to");
    }

    @Test
    void aPackedServiceAndItsImageKnowThatTheSystemHasALogin() {
        var mark = "DOUDOU_PACKED_WITH_LOGIN";
        createSystem();
        var packing = new Packing(build("catalog"), "catalog");
        assertThat(new StartScript(packing.run()).write()).content().doesNotContain(mark);

        doudou("", "add users");
        var packed = packing.run();

        assertThat(new StartScript(packed).write()).content().contains("export " + mark + "=true");
        assertThat(new ServiceImage(packed).options()).containsSequence("--env", mark, "true");
    }

    private void createSystem() {
        doudou("", "svc init --system");
        doudou("", "svc init orders");
        doudou("", "svc init catalog");
        doudou("orders", "add catalog");
    }

    private void shareConstant(String api, String caller) throws IOException {
        Files.writeString(
                root.resolve(api, "src/main/java/Topics.java"),
                "interface Topics { String PAID = \"succeeded\"; }");
        Files.writeString(
                root.resolve(caller, "src/main/java/Caller.java"),
                "class Caller { String topic = Topics.PAID; }");
    }

    private static String callerOf(Service service) throws IOException {
        return Files.readString(
                service.module().classes().resolve("Caller.class"), StandardCharsets.ISO_8859_1);
    }

    private Service build(String folder) {
        var terminal = CommandRun.terminal(new StringWriter());
        return new ServiceBuild(
                        new CommandContext(
                                terminal,
                                new RepositoryShell(root),
                                root.resolve(folder),
                                Map.of(),
                                Ticker.system()))
                .run();
    }

    private String doudou(String folder, String line) {
        var run = CommandRun.of(new RepositoryShell(root), root.resolve(folder), line.split(" "));
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    private String setting(String file, String name) {
        return SettingsFiles.variables(root.resolve(file)).get(name);
    }

    private void edit(String file, String pattern, String replacement) throws IOException {
        var text = Files.readString(root.resolve(file));
        assertThat(text).containsPattern(pattern);
        Files.writeString(root.resolve(file), text.replaceFirst(pattern, replacement));
    }
}
