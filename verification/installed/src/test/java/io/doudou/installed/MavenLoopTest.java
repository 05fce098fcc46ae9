package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/** What the parent POM does for plain Maven in the folder of a system's service. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MavenLoopTest {

    @TempDir Path home;

    @Test
    void oneTestRunsBesideANeighbourAndNoRemovedMigrationIsPacked() throws Exception {
        var user = InstalledRelease.in(home);
        var system = home.resolve("shop");
        var orders = system.resolve("orders");
        user.doudou(home, "svc", "init", "shop", "--system");
        user.doudou(system, "svc", "init", "catalog");
        user.doudou(system, "svc", "init", "orders");
        user.doudou(orders, "add", "catalog", "--test");
        var migrations = Files.createDirectories(orders.resolve("src/main/resources/db/migration"));
        Files.createFile(migrations.resolve("V1__first.sql"));
        var ofOtherBranch = Files.createFile(migrations.resolve("V2__drop.sql"));

        assertThat(user.run(orders, "mvn", "-B", "verify", "-Dtest=OrdersTest"))
                .contains("Running shop.orders.service.OrdersTest")
                .doesNotContain("CatalogTest");

        Files.delete(ofOtherBranch);
        assertThat(user.run(orders, "mvn", "-B", "--fail-never", "verify", "-Dtest=Misspelt"))
                .containsPattern("on project orders: No tests matching");

        user.run(orders, "mvn", "-B", "package", "-DskipTests");
        try (var jar = new JarFile(orders.resolve("target/orders-0.1.0-SNAPSHOT.jar").toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .filteredOn(it -> it.endsWith(".sql"))
                    .containsExactly("db/migration/V1__first.sql");
        }
    }
}
