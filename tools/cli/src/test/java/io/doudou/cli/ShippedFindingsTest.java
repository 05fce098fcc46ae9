package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The findings that {@code svc pack}, {@code push} and {@code render} print for new projects. */
@Tag("thorough")
class ShippedFindingsTest {

    private static final String PACK = "svc pack --no-cache";
    private static final String RENDER = "svc render";
    private static final String LOGIN =
            "GDD_LOGIN_ISSUER=https://login.example.com\nGDD_LOGIN_AUDIENCE=shop";

    @TempDir private Path folder;

    @Test
    void aNewProjectHasOneFindingUntilItsEnvironmentHasALoginOrTheTeamAcceptsIt()
            throws IOException {
        var shop = create("svc init --db");
        shop.append(".env", "GDD_RATE_ADDRESS=\nGDD_REGISTRY=mdns");
        shop.append(".env.prod", "GDD_LOG_FORMAT=json");
        assertThat(shop.push("prod", "", "v1"))
                .endsWith(
                        """

                        Findings of shop in prod:
                          open-methods  The settings have no authentication, so anyone who reaches the port may call Shop.getItem, Shop.pageItems.
                            Run "doudou add login", or mark what is for everyone with @PermitAll.
                        To accept a finding, list its name in .env.example: DOUDOU_ACCEPT=open-methods
                        """);

        shop.append(".env.staging", "GDD_LOGIN_API_KEYS=ada:0123456789abcdef0123");
        assertThat(shop.succeeds("staging", "", RENDER)).doesNotContain("Findings");

        var rendered = shop.read("deploy/prod/rendered.yaml");
        shop.append(".env.example", "DOUDOU_ACCEPT=open-methods,open-method");
        assertThat(shop.succeeds("prod", "", RENDER))
                .contains("warning: DOUDOU_ACCEPT in .env.example names open-method, which")
                .doesNotContain("Findings");
        assertThat(shop.read("deploy/prod/rendered.yaml")).isEqualTo(rendered);
    }

    @Test
    void aSettingThatAPatchNamesIsNotJudged() throws IOException {
        var shop = create("svc init");
        shop.append(".env.prod", "GDD_RATE_ADDRESS=5/s\n" + LOGIN);
        assertThat(shop.succeeds("prod", "", RENDER)).contains("shared-limit");

        shop.edit(
                "deploy/common/kustomization.yaml",
                "patches: \\[]",
                """
                patches:
                  - patch: |
                      {apiVersion: v1, kind: ConfigMap, metadata: {name: shop}, data: {GDD_HTTP_TRUSTED_PROXIES: 10.0.0.0/8}}\
                """);
        assertThat(shop.succeeds("prod", "", RENDER)).doesNotContain("Findings");
    }

    @Test
    void aFurtherSourceOfSettingsMakesOnlyTheMissingOnesUnknown() throws IOException {
        var shop = create("svc init");
        shop.append(".env.prod", "GDD_REGISTRY=mdns\nGDD_RATE_ADDRESS=5/s\n" + LOGIN);
        shop.succeeds("prod", "", RENDER);
        shop.append("deploy/prod/patch.yaml", "envFrom: [{secretRef: {name: ours}}]");

        assertThat(shop.succeeds("prod", "", RENDER))
                .contains("open-registry")
                .doesNotContain("shared-limit", "open-methods");
    }

    @Test
    void aFolderKeepsTheProtocolsOfItsProjectAndIsJudgedByItsProfile() throws IOException {
        var shop = create("svc init");
        assertThat(shop.succeeds("", "", PACK))
                .contains("Findings of shop:\n  open-methods  It also starts", "GDD_ENV=prod")
                .doesNotContain("all-protocols", "open-management", "warning");
        assertThat(shop.read("target/shop/bin/shop"))
                .contains("export DOUDOU_PACKED_PROTOCOLS=http\n");

        shop.append(".env.prod", "GDD_MANAGE_ENABLE=true\n" + LOGIN);
        assertThat(shop.succeeds("prod", "", PACK))
                .contains("Findings of shop with only .env.prod:\n  open-management ")
                .doesNotContain("open-methods", "GDD_ENV=prod");

        shop.edit("pom.xml", "<doudou.defaults>[^<]*", "<doudou.defaults>0.5.0");
        assertThat(shop.succeeds("", "", PACK)).contains("all-protocols");
        assertThat(shop.read("target/shop/bin/shop")).doesNotContain("PROTOCOLS");
        assertThat(shop.push("prod", "", "v1"))
                .contains("shop_deployment.yaml")
                .doesNotContain("Findings", "findings");
        shop.edit("shop_deployment.yaml", "GDD_PORT:", "GDD_REGISTRY: mdns\n  $0");
        assertThat(shop.push("prod", "", "v2"))
                .contains("Findings of shop in shop_deployment.yaml:\n  open-registry ");
    }

    @Test
    void aCrudServiceIsNamedAlthoughAnotherClassAsksForItsCaller() throws IOException {
        var shop = create("svc init --db");
        shop.succeeds("", "", "svc crud --table ItemRow");
        shop.edit(
                "service/src/main/java/shop/service/Main.java",
                "return app",
                "var _ = io.doudou.call.Caller.current(); $0");
        shop.append(".env.prod", LOGIN);
        assertThat(shop.succeeds("prod", "", RENDER))
                .contains("any-user-writes  Every user who logs in may call ItemRowService.change");

        shop.edit(
                "service/src/main/java/shop/service/ItemRowService.java",
                "@Service",
                "@jakarta.annotation.security.RolesAllowed(\"admin\") $0");
        assertThat(shop.succeeds("prod", "", RENDER)).doesNotContain("Findings");
    }

    @Test
    void inASystemWithUsersOnlyMethodsThatAnyStrangerCanCallAreNamed() throws IOException {
        var shop = create("svc init --system");
        shop.succeeds("", "", "svc init catalog");
        shop.succeeds("", "", "add users");
        shop.succeeds("", "", "svc init gateway --gateway");
        shop.append(".env.prod", "GDD_LOG_FORMAT=json");
        assertThat(shop.succeeds("prod", "", RENDER))
                .containsOnlyOnce("Findings of")
                .contains("Findings of catalog in prod:\n  open-registration  Anyone can register");

        shop.edit(
                "catalog-api/src/main/java/shop/catalog/Catalog.java",
                "@Service",
                "@jakarta.annotation.security.PermitAll $0");
        assertThat(shop.succeeds("prod", "", RENDER)).doesNotContain("Findings");
        assertThat(shop.succeeds("", "", PACK)).doesNotContain("Findings", "warning");
    }

    private Depot create(String command) throws IOException {
        var shop = new Depot(Files.createDirectories(folder.resolve("shop")).toRealPath());
        shop.succeeds("", "", command);
        return shop;
    }
}
