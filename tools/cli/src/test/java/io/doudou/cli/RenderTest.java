package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.kube.Manifests;
import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** {@code doudou svc render} and the files of {@code svc push}, without a cluster. */
@Tag("thorough")
class RenderTest {

    private static final String STOCK = "stock/deploy/prod/rendered.yaml";

    @TempDir private static Path folder;
    private static Depot depot;
    private static Map<Path, String> rendered;

    @BeforeAll
    static void push() throws IOException {
        depot = Depot.create(folder);
        depot.letDeskCallStock();
        depot.push("prod", "", "v1");
        rendered = files(depot, "(.*/)?(deploy/.*|\\.env.*)");
    }

    @AfterEach
    void restore() throws IOException {
        for (var file : files(depot, "(.*/)?(deploy/.*|\\.env.*|.*_.*\\.yaml)").keySet()) {
            Files.delete(depot.root().resolve(file));
        }
        for (var file : rendered.entrySet()) {
            FileTree.write(depot.root().resolve(file.getKey()), file.getValue());
        }
    }

    @Test
    void anotherCloneWithOtherLocalSettingsGetsTheSameBytes(@TempDir Path other)
            throws IOException {
        var clone = depot.copyTo(other.resolve("workspace"));
        Files.delete(clone.root().resolve(".env"));
        clone.append("stock/.env", "GDD_PORT=7000\nSTOCK_FAST=false");
        clone.edit("stock/.env.prod", "(?s)(.*)\n", "\ufeff$1\r\n");
        clone.edit(STOCK, "(?s)---.*?(---\napiVersion: apps)", "$1");

        assertThat(clone.succeeds("prod", "", "svc render"))
                .contains("stock does not get: STOCK_FAST")
                .doesNotContain("warning");
        assertThat(files(clone, "(.*/)?deploy/.*")).isEqualTo(files(depot, "(.*/)?deploy/.*"));
    }

    @Test
    void theFilesHaveTheCommittedSettingsAndTheProfileButNoSecret() throws IOException {
        depot.succeeds("staging", "stock", "svc render");

        assertThat(depot.read(STOCK))
                .contains(
                        "STOCK_CARRIER: prod",
                        "GDD_BROKER: http",
                        "key: STOCK_SUPPLIER",
                        "stock:v1@")
                .doesNotContain("staging");
        assertThat(depot.read("stock/deploy/staging/rendered.yaml"))
                .contains("STOCK_CARRIER: staging")
                .doesNotContain("prod");
        assertThat(files(depot, "(.*/)?deploy/.*").values())
                .allSatisfy(it ->
                        assertThat(it)
                                .doesNotContain(Depot.OF_THE_LAPTOP, "secret-of", "kind: Secret"));
        assertThat(depot.read("desk/deploy/prod/rendered.yaml"))
                .contains("name: desk.to.stock", "depot.private.desk")
                .containsPattern("name: GDD_SYSTEM_WIRING\\s+value: .*calls=stock")
                .doesNotContain("STOCK_SUPPLIER");
        assertThat(depot.read(STOCK)).contains("depot.public.desk").doesNotContain(".private.");
    }

    @Test
    void aMissingOrWrongValueStopsTheStep() throws IOException {
        depot.edit("stock/.env.prod", "STOCK_CARRIER=prod", "STOCK_FAST=disabled");
        depot.append("stock/.env.example", "SUPPLIER_URL=http://localhost:9000");

        assertThat(depot.fails("prod", "stock", "svc render"))
                .contains(
                        "STOCK_FAST is \"disabled\" (from .env.prod)",
                        "STOCK_CARRIER is required",
                        "SUPPLIER_URL is an address of this machine");
        assertThat(depot.read(STOCK)).isEqualTo(rendered.get(Path.of(STOCK)));
    }

    @Test
    void aLoginThatOnlyThisMachineHasStopsTheStepUntilTheProfileDecides() throws IOException {
        depot.append("stock/.env", "GDD_LOGIN_API_KEYS=ada:0123456789abcdef0123");
        assertThat(depot.fails("prod", "stock", "svc render"))
                .contains("only .env sets GDD_LOGIN_API_KEYS");

        depot.append("stock/.env.prod", "GDD_LOGIN_API_KEYS=");
        depot.succeeds("prod", "stock", "svc render");
    }

    @Test
    void aKeyOfTheUserReplacesTheDerivedKeyOfThatCaller() throws IOException {
        depot.append("desk/.env.prod", "GDD_SYSTEM_IDENTITY=desk:PRIVATE\nGDD_LOG_FORMAT=json");
        assertThat(depot.succeeds("prod", "desk", "svc render"))
                .contains("so stock refuses it", "desk gets other values of: GDD_LOG_FORMAT\n");
        assertThat(depot.read("desk/deploy/prod/rendered.yaml"))
                .doesNotContain("PRIVATE", ".private.");

        depot.append("stock/.env.prod", "GDD_SYSTEM_CALLERS=desk:OLD,desk:NEW");
        assertThat(depot.succeeds("prod", "stock", "svc render")).doesNotContain("warning");
        assertThat(depot.read(STOCK)).contains("desk:OLD,desk:NEW").doesNotContain(".public.");
    }

    @Test
    void aMisspeltNameAndTheAddressOfAServiceThatIsNotWiredAreNamed() throws IOException {
        depot.append(
                "stock/.env.prod",
                "STOCK_FASST=false\n"
                        + "DESK_PAGE=http://desk:6063/health\n"
                        + "HELP_PAGE=https://desk.example.com");
        depot.append("desk/.env.prod", "STOCK_PAGE=http://stock:6062/health");

        assertThat(
                        depot.succeeds("prod", "", "svc render")
                                .lines()
                                .filter(it -> it.contains("warning")))
                .satisfiesExactly(
                        it ->
                                assertThat(it)
                                        .endsWith(
                                                "STOCK_FASST is not a setting; did you mean"
                                                        + " STOCK_FAST?"),
                        it -> assertThat(it).contains("DESK_PAGE").endsWith("also calls desk"));
    }

    @Test
    void anAddressInTheCodeIsNamedUntilTheContractHasItsCall(@TempDir Path other)
            throws IOException {
        var clone = depot.copyTo(other.resolve("depot"));
        clone.edit(
                "stock/src/main/java/depot/stock/service/Main.java",
                "return app",
                "java.net.URI.create(\"http://desk/\" + app.hashCode()); $0");
        assertThat(clone.succeeds("prod", "", "svc render"))
                .containsPattern("the class Main has the address of desk, .* also calls desk");

        clone.edit("stock/src/main/resources/doudou.contract", "\nend", "also calls desk$0");
        clone.succeeds("", "", "svc contract");

        assertThat(clone.succeeds("prod", "", "svc render")).doesNotContain("has the address");
    }

    @Test
    void aCloneWithoutTheProfileCannotChangeTheSettings() throws IOException {
        Files.delete(depot.root().resolve(".env.prod"));

        assertThat(depot.fails("prod", "desk", "svc render"))
                .contains("rendered from ../.env.prod, which this clone lacks");
        assertThat(depot.fails("", "desk", "svc render")).contains("set GDD_ENV to one of prod");
    }

    @Test
    void aSingleManifestServesOnlyTheProfileThatItWasFilledFrom() throws IOException {
        FileTree.delete(depot.root().resolve("stock/deploy/prod"));
        var home = depot.root().resolve("stock");
        new Manifests(home, "stock", Map.of("GDD_ENV", "prod"), () -> Set.of("STOCK_CARRIER"))
                .write("stock:v0");

        assertThat(depot.fails("staging", "stock", "svc push -r registry.example/depot"))
                .contains(
                        "has STOCK_CARRIER of the profile prod",
                        "GDD_ENV=staging doudou svc render");
        depot.succeeds("staging", "stock", "svc render");
        assertThat(depot.push("prod", "stock", "v2")).contains("updated stock_statefulset.yaml");
        assertThat(depot.read("stock/stock_statefulset.yaml")).contains("stock:v2@");
    }

    private static Map<Path, String> files(Depot clone, String pattern) throws IOException {
        var files = new TreeMap<Path, String>();
        for (var file : FileTree.files(clone.root())) {
            var name = clone.root().relativize(file);
            if (name.toString().replace('\\', '/').matches(pattern)) {
                files.put(name, Files.readString(file));
            }
        }
        return files;
    }
}
