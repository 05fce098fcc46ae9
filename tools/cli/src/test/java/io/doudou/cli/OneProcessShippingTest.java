package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.option.SettingsFiles;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What the commands write and refuse for a system as one process, and for plain machines. */
@Tag("thorough")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class OneProcessShippingTest {

    private static final String PACK = "svc pack --one-process --no-cache";
    private static final String DESK = "desk/src/main/java/depot/desk/service/";
    private static final String RENDERED = "gateway/deploy/prod/rendered.yaml";

    @TempDir private static Path shared;
    private static Depot original;
    @TempDir private Path folder;

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void createDepot() throws IOException {
        original = Depot.create(shared);
        original.letDeskCallStock();
    }

    @Test
    void packingNamesAllThatCannotShareAProcess() throws IOException {
        var depot = original.copyTo(folder);
        depot.edit(DESK + "Main.java", "return app", "Zone.choose(); $0");
        write(
                depot,
                DESK + "Zone.java",
                "Zone",
                "java.util.TimeZone.setDefault(null); System.getenv(); new java.io.File(\"a\");");
        depot.edit(
                "stock/src/main/java/depot/stock/service/Main.java",
                "return app",
                "java.nio.file.Path.of(\"a\"); $0");
        write(depot, DESK + "Plugin.java", "Plugin", "System.exit(1);");
        FileTree.write(
                depot.root().resolve("desk/src/main/resources/META-INF/services/java.lang.Object"),
                "depot.desk.service.Plugin # a comment\n");
        depot.append("desk/.env.prod", "GDD_LOG_FORMAT=json");
        FileTree.write(
                depot.root().resolve("stock/src/main/resources/logback.xml"), "<configuration/>");

        assertThat(depot.fails("prod", "", PACK))
                .contains(
                        "desk calls TimeZone.setDefault in depot.desk.service.Zone",
                        "desk calls System.getenv in depot.desk.service.Zone",
                        "desk calls System.exit in depot.desk.service.Plugin",
                        "desk and stock both have the path a in their code",
                        "GDD_LOG_FORMAT applies to the whole process",
                        "logback.xml configures the log of the whole process");
        assertThat(depot.root().resolve("target/depot")).doesNotExist();
        assertThat(depot.fails("prod", "desk", PACK)).contains("works at the root of a system");
    }

    @Test
    void aToolThatMainNeverCallsAndASettingOfAllAreNoObstacles() throws IOException {
        var depot = original.copyTo(folder);
        write(depot, DESK + "Tool.java", "Tool", "System.exit(1);");
        depot.append(".env.prod", "GDD_LOG_FORMAT=json");

        assertThat(depot.succeeds("prod", "", PACK + " --systemd"))
                .contains("target/depot/bin/depot");
        assertThat(depot.read("target/depot/depot.service"))
                .contains("EnvironmentFile=-/etc/depot.env");
    }

    @Test
    void theSettingsOfEachProgramHaveItsKeysAndStayTheSame() throws IOException {
        var depot = original.copyTo(folder);

        assertThat(depot.fails("", "", "svc settings")).contains("GDD_ENV=prod");
        assertThat(depot.succeeds("prod", "", "svc settings")).contains("all keys are new");

        var desk = settings(depot, "desk");
        var stock = settings(depot, "stock");
        assertThat(desk.get("GDD_SYSTEM_IDENTITY")).startsWith("desk:");
        assertThat(desk)
                .doesNotContainKeys("STOCK_SUPPLIER", "GDD_CORS_ORIGINS", "GDD_SYSTEM_CALLERS");
        assertThat(stock)
                .containsEntry("STOCK_SUPPLIER", "secret-of-prod")
                .doesNotContainKey("GDD_SYSTEM_IDENTITY");
        assertThat(stock.get("GDD_SYSTEM_CALLERS")).startsWith("desk:");
        for (var key : new String[] {"GDD_MEM_KEY", "GDD_SYSTEM_GATEWAY_KEY", "GDD_MANAGE_PASS"}) {
            assertThat(settings(depot, "gateway").get(key)).hasSize(64).isEqualTo(stock.get(key));
        }
        for (var file : new String[] {".env.prod.keys", "target/settings/desk.env"}) {
            assertThat(Files.getPosixFilePermissions(depot.root().resolve(file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }

        assertThat(depot.succeeds("prod", "", "svc settings"))
                .doesNotContain("are new", "profile's value");
        assertThat(settings(depot, "desk")).isEqualTo(desk);

        var variables = Map.of("GDD_ENV", "prod", "STOCK_SUPPLIER", "secret-of-ci");
        assertThat(depot.run(variables, "svc settings").output())
                .contains("profile's value of STOCK_SUPPLIER")
                .doesNotContain("secret-of");
    }

    @Test
    void settingsNameAValueThatWouldNotReachTheProgram() throws IOException {
        var depot = original.copyTo(folder);
        depot.edit(".env.prod", "STOCK_SUPPLIER=.*", "");
        depot.edit("stock/.env.prod", "STOCK_CARRIER=.*", "STOCK_CARRIER=\\${CARRIER}-x");
        var variables = Map.of("GDD_ENV", "prod", "STOCK_SUPPLIER", "secret-of-ci", "OTHER", "1");

        assertThat(depot.run(variables, "svc settings").output())
                .contains("the files lack STOCK_SUPPLIER, which", "ships with the text ${...}")
                .doesNotContain("secret-of");
        var database = Map.of("GDD_ENV", "staging", "GDD_DB_URL", "jdbc:postgresql://db/stock");
        assertThat(depot.run(database, "svc settings").output()).doesNotContain("lack GDD_DB_URL");
    }

    @Test
    void aShellThatHasShippedRunsTheWorkingTreeThereOnlyOnRequest() throws IOException {
        var depot = original.copyTo(folder);
        assertThat(depot.fails("staging", "", "run")).contains("add: --env staging");
        depot.succeeds("staging", "", "svc settings");

        assertThat(depot.fails("prod", "", "run")).contains("add: --env prod");
        assertThat(depot.fails("staging", "stock", "svc run")).contains("add: --env staging");

        // These get as far as the build, which fails.
        depot.append(DESK + "Main.java", "no Java");
        assertThat(depot.fails("prod", "desk", "svc run --env prod"))
                .contains("Main.java")
                .doesNotContain("add: --env");
        assertThat(depot.fails("local", "desk", "svc run"))
                .contains("Main.java")
                .doesNotContain("add: --env");
        depot.edit("pom.xml", "<doudou.defaults>[^<]*", "<doudou.defaults>0.7.0");
        assertThat(depot.fails("prod", "desk", "svc run")).contains("Main.java", "0.8.0 on");
    }

    @Test
    void theKeyOfARetiredServiceIsNamedUntilItIsDeleted() throws IOException {
        var depot = original.copyTo(folder);
        depot.succeeds("prod", "", "svc settings");
        assertThat(depot.succeeds("prod", "", "svc settings --one-process"))
                .doesNotContain("has the key of");
        var keys = depot.read(".env.prod.keys");
        depot.retireDesk();

        assertThat(depot.succeeds("prod", "", "svc settings"))
                .contains("has the key of desk", "delete the line identity.desk");
        assertThat(settings(depot, "stock")).doesNotContainKey("GDD_SYSTEM_CALLERS");
        assertThat(depot.read(".env.prod.keys")).as("the checkout may be old").isEqualTo(keys);

        depot.edit(".env.prod.keys", "identity.desk=.*\n", "");
        assertThat(depot.succeeds("prod", "", "svc settings")).doesNotContain("has the key of");
    }

    @Test
    void newKeysAreTheLastWordAlsoBesideAnOldCopyOfTheKeys() throws IOException {
        var depot = original.copyTo(folder);
        assertThat(depot.succeeds("prod", "", "svc settings").lines().toList().getLast())
                .contains("all keys are new", "install nothing");

        depot.edit(".env.prod.keys", "identity.desk=.*\n", "");
        assertThat(depot.succeeds("prod", "", "svc settings").lines().toList().getLast())
                .contains("these keys are new: identity.desk");
    }

    @Test
    void theKeysOfTokensComeFromThePortThatTheProfileGivesTheIssuer() throws IOException {
        var depot = original.copyTo(folder);
        depot.succeeds("", "", "add users");
        depot.append("accounts/.env.prod", "GDD_PORT=7064");
        depot.push("prod", "accounts", "first");
        assertThat(depot.read("accounts/deploy/prod/rendered.yaml"))
                .as("the pods need a key, although the profile has none yet")
                .containsPattern("key: \"?GDD_LOGIN_SIGNING_KEYS");

        assertThat(depot.succeeds("prod", "", "svc settings"))
                .contains("takes all clients for one");
        assertThat(settings(depot, "stock").get("GDD_LOGIN_KEY_SET"))
                .startsWith("http://127.0.0.1:7064/");

        depot.append("stock/.env.prod", "GDD_LOGIN_KEY_SET=http://127.0.0.1:8080/keys");
        depot.append("gateway/.env.prod", "GDD_HTTP_TRUSTED_PROXIES=127.0.0.1");
        assertThat(depot.succeeds("prod", "", "svc settings")).doesNotContain("all clients");
        assertThat(settings(depot, "stock"))
                .containsEntry("GDD_LOGIN_KEY_SET", "http://127.0.0.1:8080/keys");
    }

    @Test
    void aSettingThatItsServiceWillNotReadIsNamed() throws IOException {
        var depot = original.copyTo(folder);
        depot.append("desk/.env.prod", "STOCK_CARRIER=misplaced\nJAVA_OPTS=-Xmx200m");

        assertThat(depot.push("prod", "", "apart"))
                .containsOnlyOnce("but only another service declares it")
                .contains("STOCK_CARRIER is in the profile of desk", "ignores JAVA_OPTS");
    }

    @Test
    void aDatabaseThatTwoProfilesShareIsNamed() throws IOException {
        var depot = original.copyTo(folder);
        var database = "GDD_DB_URL=jdbc:postgresql://db.example.com/stock";
        depot.append("stock/.env.prod", database);
        depot.append("stock/.env.staging", database);
        depot.append("stock/.env.trial", database + "_trial");

        assertThat(depot.succeeds("prod", "stock", "svc render"))
                .contains(".env.staging has the same GDD_DB_URL")
                .doesNotContain(".env.trial");
    }

    @Test
    void aSettingWithThePrefixOfAServiceStopsTheSplit() throws IOException {
        var depot = original.copyTo(folder);
        depot.append(".env.prod", "STOCK__STOCK_CARRIER=post");

        depot.succeeds("prod", "", "svc settings --one-process");
        for (var command : new String[] {"settings", "push -r registry.example/depot"}) {
            assertThat(depot.fails("prod", "", "svc " + command))
                    .contains("STOCK__STOCK_CARRIER", "works only in one process");
        }
    }

    @Test
    void aMisspeltSettingWithThePrefixOfAServiceIsNamed() throws IOException {
        var depot = original.copyTo(folder);
        depot.append(".env.prod", "STOCK__STOCK_CARRIER=post\nSTOCK__GDD_RATE_CALLER=5/s");
        var variables =
                Map.of("GDD_ENV", "prod", "STOCK__STOCK_SUPPLIER_FILE", "a", "OTHER__HABIT", "b");
        assertThat(depot.run(variables, "svc settings --one-process").output())
                .contains("depot.env")
                .doesNotContain("__");

        depot.append(".env.prod", "STOCK__GDD_RATE_CALER=5/s\nSTOK__GDD_RATE_CALLER=5/s");
        depot.append("stock/.env.prod", "STOCK__STOCK_FAST=false");
        var slips = Map.of("GDD_ENV", "prod", "STOCK__STOCK_SUPLIER", "secret-of-ci");

        assertThat(depot.run(slips, "svc settings --one-process").output())
                .containsOnlyOnce(
                        "STOCK__GDD_RATE_CALER is not a setting; did you mean"
                                + " STOCK__GDD_RATE_CALLER?")
                .containsOnlyOnce("STOK__GDD_RATE_CALLER names no service")
                .contains("STOCK__STOCK_SUPLIER is not a setting")
                .contains("STOCK__STOCK_FAST (from stock/.env.prod) has no effect")
                .doesNotContain("secret-of");
    }

    @Test
    void packingJudgesTheSettingsThatTheCommandHasWritten() throws IOException {
        var depot = original.copyTo(folder);
        depot.append("stock/.env.prod", "GDD_MODE=micro\nGDD_MEM_BIND=0.0.0.0");
        assertThat(depot.succeeds("prod", "stock", "svc pack --no-cache"))
                .contains("with only .env.prod", "open-registry");

        depot.succeeds("prod", "", "svc settings");

        assertThat(depot.succeeds("prod", "stock", "svc pack --no-cache"))
                .doesNotContain("with only .env.prod", "open-registry");
    }

    @Test
    void inTheFileOfOneProcessASettingReachesOnlyTheServicesThatHaveItApart() throws IOException {
        var depot = original.copyTo(folder);
        depot.append("gateway/.env.prod", "GDD_LOGIN_DEFAULT=anyone");

        depot.succeeds("prod", "", "svc settings --one-process");

        assertThat(settings(depot, "depot"))
                .containsEntry("GATEWAY__GDD_LOGIN_DEFAULT", "anyone")
                .containsEntry("STOCK__STOCK_SUPPLIER", "secret-of-prod")
                .containsEntry("GDD_PORT", "6060")
                .containsEntry("GDD_MANAGE_PORT", "6061")
                .doesNotContainKeys(
                        "GDD_LOGIN_DEFAULT", "STOCK__GDD_PORT", "GDD_MEM_SEED", "GDD_REGISTRY");
    }

    @Test
    void noKeyIsWrittenIntoAFileThatGitTracks() throws IOException {
        var depot = original.copyTo(folder);
        var keys = Files.writeString(depot.root().resolve(".env.prod.keys"), "OTHER=1\n");
        for (var words : new String[] {"git init", "git add --force .env.prod.keys"}) {
            assertThat(Shell.system().run(Program.in(depot.root(), words.split(" "))).status())
                    .isZero();
        }

        assertThat(depot.fails("prod", "", "svc settings")).contains("git tracks it");
        assertThat(keys).hasContent("OTHER=1");
    }

    @Test
    void aProtectionThatOnlyTheLaptopHasStopsTheSettings() throws IOException {
        var depot = original.copyTo(folder);
        depot.append("stock/.env", "GDD_RATE_CALLER=5/s");

        assertThat(depot.fails("prod", "", "svc settings"))
                .contains("only .env sets GDD_RATE_CALLER");
    }

    @Test
    void theKubernetesFilesKeepTheFormThatWasLastPushed() throws IOException {
        var depot = original.copyTo(folder);
        depot.append("gateway/.env.prod", "GDD_RATE_ADDRESS=5/s");
        depot.push("prod", "", "apart");

        depot.edit("stock/deploy/common/kustomization.yaml", "patches: \\[]", "patches: [{}]");
        assertThat(depot.push("prod", "", "one --one-process"))
                .contains("the patches of stock do not apply")
                .doesNotContain("patches of desk");
        var pushed = depot.read(RENDERED);
        assertThat(pushed)
                .contains("kind: Deployment", "registry.example/depot/depot:one")
                .contains("STOCK__STOCK_CARRIER", "GATEWAY__GDD_RATE_ADDRESS")
                .doesNotContain("secret-of-prod", "GDD_MEM_", "GDD_SYSTEM_", Depot.OF_THE_LAPTOP);
        assertThat(depot.read("deploy/prod/kustomization.yaml"))
                .contains("gateway")
                .doesNotContain("stock");
        depot.succeeds("prod", "", "svc render");
        assertThat(depot.read(RENDERED)).isEqualTo(pushed);
        for (var command : new String[] {"render", "deploy", "push -r registry.example/depot"}) {
            assertThat(depot.fails("prod", "stock", "svc " + command))
                    .contains("this system is one process");
        }

        assertThat(depot.push("prod", "", "again")).contains("this splits the one process");
        assertThat(depot.read(RENDERED)).contains("depot/gateway:again").doesNotContain("STOCK__");
        assertThat(depot.read("deploy/prod/kustomization.yaml")).contains("stock");
    }

    private static Map<String, String> settings(Depot depot, String name) {
        return SettingsFiles.variables(depot.root().resolve("target/settings/" + name + ".env"));
    }

    private static void write(Depot depot, String file, String type, String code)
            throws IOException {
        FileTree.write(
                depot.root().resolve(file),
                "package depot.desk.service; final class %s { static void choose() { %s } }"
                        .formatted(type, code));
    }
}
