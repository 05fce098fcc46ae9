package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.Names;
import io.doudou.cli.scaffold.Skeleton;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** New projects compile with their test, whatever their name is. */
class NewProjectTest {

    @ParameterizedTest
    @CsvSource({
        "user-service, true, User",
        "My Orders, true, Order",
        "categories, true, Category",
        "catalog, false, Item"
    })
    void itCompilesAndDerivesTheEntityFromItsName(String folder, boolean hasDatabase, String type) {
        var names = Names.of(folder, Optional.empty());
        var skeleton = new Skeleton(names, "1", hasDatabase, Optional.empty());

        var compiled = ProjectTests.compile(skeleton.files());

        assertThat(compiled.messages()).isEmpty();
        assertThat(compiled.classes()).containsKey(names.packagePath() + "/" + type + ".class");
    }

    @ParameterizedTest
    @CsvSource({
        "status-service, Status",
        "addresses, Address",
        "user, Item",
        "news, Item",
        "page-service, Item",
        "record-service, Item",
        "hello-world, Item"
    })
    void theEntityNameAvoidsReservedNames(String folder, String type) {
        assertThat(new Skeleton(Names.of(folder, Optional.empty()), "1").files())
                .anyMatch(file -> file.path().endsWith("/" + type + ".java"));
    }

    @Test
    void gitGetsAnExampleOfTheSettingsAndNotTheSettings() {
        var files = shop();

        assertThat(files.get(".gitignore")).contains("\n.env\n.env.*\n!.env.example\n");
        assertThat(files.get(".env.example")).isEqualTo(files.get(".env"));
    }

    @Test
    void theApiModuleBringsOnlyTheClient() {
        assertThat(
                        shop().get("api/pom.xml")
                                .lines()
                                .filter(line -> line.contains(">doudou"))
                                .map(String::strip))
                .containsExactly("<artifactId>doudou-http-client</artifactId>");
    }

    @Test
    void theApiModuleHasTheSecurityAnnotations() {
        var artifact = "<artifactId>jakarta.annotation-api</artifactId>";

        assertThat(shop().get("api/pom.xml")).contains(artifact);
        assertThat(Path.of("../../release/bom/pom.xml")).content().contains(artifact);
    }

    private static Map<String, String> shop() {
        return new Skeleton(Names.of("shop", Optional.empty()), "1")
                .files().stream()
                        .collect(Collectors.toMap(Skeleton.File::path, Skeleton.File::content));
    }
}
