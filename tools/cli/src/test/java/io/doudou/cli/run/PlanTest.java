package io.doudou.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which programs of a folder are run, and which of them a save concerns. */
class PlanTest {

    @TempDir private Path folder;

    @Test
    void theLibraryRunsItsThreeServicesBehindAGatewayAndNotTheBundle() throws IOException {
        var library = Path.of("../../examples/library").toRealPath();
        var plan = Plan.of(library, Map.of());

        assertThat(names(plan.services())).containsExactly("catalog", "loans", "members");
        assertThat(plan.notes()).singleElement().asString().startsWith("library-all is left out");
        assertThat(plan.repository().whole().root()).isEqualTo(library);
        assertThat(needsGateway(plan)).isTrue();
        assertThat(names(Plan.of(library.resolve("all"), Map.of()).services()))
                .containsExactly("all");
    }

    @Test
    void siblingProjectsAreFoundButNotCopiesInFoldersOfTools() throws IOException {
        program("users", "");
        program("shop/orders", "");
        program("node_modules/left", "");
        program(".worktrees/old", "");

        var plan = Plan.of(folder, Map.of("users", 2));

        assertThat(plan.services())
                .flatExtracting(LocalService::nodeNames)
                .containsExactly("orders", "users#1", "users#2");
        assertThat(plan.services().getFirst().home()).isEqualTo(folder.resolve("shop/orders"));
        assertThat(needsGateway(plan)).isFalse();
    }

    @Test
    void aProgramThatOnlyCallsAnotherIsNoBundle() throws IOException {
        program("users", "UsersRoutes.of(this);");
        program("orders", "OrdersRoutes.of(UsersClient.of(app)); // Not users.Other.", "users");

        assertThat(names(Plan.of(folder, Map.of()).services())).containsExactly("orders", "users");
    }

    @Test
    void aProgramThatServesAnotherBesideItsOwnRunsInItsPlace() throws IOException {
        program("users", "UsersRoutes.of(this);");
        program("orders", "OrdersRoutes.of(this); UsersRoutes.of(new Stored());", "users");

        assertThat(names(Plan.of(folder, Map.of()).services())).containsExactly("orders");
    }

    @Test
    void aSaveConcernsTheServicesThatNeedItsModuleOrReadItsSettings() throws IOException {
        pom("contracts", "");
        pom("model", "", "contracts");
        program("users", "", "model");
        program("orders", "", "contracts");
        program("mail", "");
        var plan = Plan.of(folder, Map.of());

        assertThat(affected(plan, "contracts/src/main/java/A.java"))
                .containsExactly("orders", "users");
        assertThat(affected(plan, "model/src/main/resources/a.sql")).containsExactly("users");
        assertThat(affected(plan, "mail/.env")).containsExactly("mail");
        assertThat(affected(plan, ".env")).containsExactly("mail", "orders", "users");
    }

    @Test
    void aRepositoryWithItsOwnGatewayGetsNoSecond() throws IOException {
        program("users", "@Public interface Users {}");
        assertThat(needsGateway(Plan.of(folder, Map.of()))).isTrue();

        program("edge", "", "doudou-gateway");
        assertThat(needsGateway(Plan.of(folder, Map.of()))).isFalse();
    }

    @Test
    void mistakesAreRefusedWithAdvice() throws IOException {
        assertThatThrownBy(() -> Plan.of(folder, Map.of())).hasMessageContaining("no pom.xml");
        pom("contracts", "");
        assertThatThrownBy(() -> Plan.of(folder, Map.of())).hasMessageContaining("doudou.main");
        program("users", "");
        assertThatThrownBy(() -> Plan.of(folder, Map.of("user", 2)))
                .hasMessage("--nodes names 'user', but the services are users");
    }

    private static boolean needsGateway(Plan plan) {
        return plan.needsGateway(plan.services());
    }

    private List<String> affected(Plan plan, String file) {
        return names(plan.affectedBy(List.of(folder.resolve(file))));
    }

    private static List<String> names(List<LocalService> services) {
        return services.stream().map(LocalService::name).toList();
    }

    private void program(String path, String code, String... dependencies) throws IOException {
        var name = path.substring(path.lastIndexOf('/') + 1);
        pom(path, name + ".Main", dependencies);
        var source = folder.resolve(path).resolve("src/main/java/" + name + "/Main.java");
        FileTree.write(source, "package " + name + ";\n" + code);
    }

    private void pom(String path, String main, String... dependencies) throws IOException {
        var dependency =
                "<dependency><groupId>io.doudou</groupId><artifactId>%s</artifactId></dependency>";
        FileTree.write(
                folder.resolve(path).resolve("pom.xml"),
                """
                <project>
                  <artifactId>%s</artifactId>
                  <properties><doudou.main>%s</doudou.main></properties>
                  <dependencies>%s</dependencies>
                </project>
                """
                        .formatted(
                                path.substring(path.lastIndexOf('/') + 1),
                                main,
                                Stream.of(dependencies)
                                        .map(dependency::formatted)
                                        .collect(Collectors.joining())));
    }
}
