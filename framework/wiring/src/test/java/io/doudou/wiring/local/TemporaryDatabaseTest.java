package io.doudou.wiring.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tests get the kind of database that their project has. */
class TemporaryDatabaseTest {

    @Test
    void theCheckedInFileNamesTheKind(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_DB_URL=jdbc:mysql://localhost/shop");
        Files.writeString(
                folder.resolve(".env.example"), "GDD_DB_URL=jdbc:sqlite:shop.db?foreign_keys=true");

        assertThat(TemporaryDatabase.like(TemporaryDatabase.urlOfProject(folder)).url())
                .startsWith("jdbc:sqlite:")
                .endsWith("?foreign_keys=true")
                .doesNotContain("shop.db");
    }

    @Test
    void aServiceOfASystemKeepsH2BesideTheServerOfANeighbour(@TempDir Path system)
            throws IOException {
        var orders = Files.createDirectories(system.resolve("orders/.mvn")).getParent();
        Files.writeString(orders.resolve(".env.example"), "GDD_DB_URL=");
        assertThat(TemporaryDatabase.urlOfProject(orders)).isEmpty();

        Files.createFile(orders.resolve(".mvn/maven.config"));
        Files.createFile(system.resolve("pom.xml"));
        assertThat(TemporaryDatabase.urlOfProject(orders)).isEqualTo("jdbc:h2:");
    }

    @Test
    void aMissingServerIsAFailure() {
        assertThatThrownBy(() -> TemporaryDatabase.like(LocalPostgres.URL + "shop"))
                .hasMessageContaining("doudou add postgresql");
    }
}
