package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The commands name the services of a system that would migrate one database. */
@Tag("thorough")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class SharedHistoryTest {

    private static final String URL = "GDD_DB_URL=jdbc:postgresql://db/depot?password=hidden";
    private static final String FINDING = "desk and stock have the same database";

    @TempDir private Path folder;
    private Depot depot;

    @BeforeEach
    void giveBothServicesOneDatabase() throws IOException {
        depot = Depot.create(folder);
        for (var service : List.of("desk", "stock")) {
            depot.append(service + "/.env.prod", "GDD_DB_MIGRATE=true\n" + URL);
            migrate(service, service);
        }
    }

    @Test
    void shippingStopsUnlessTheDefaultsAreEarlier() throws IOException {
        for (var command : List.of("settings", "settings --one-process", "render")) {
            assertThat(depot.fails("prod", "", "svc " + command))
                    .contains(FINDING)
                    .doesNotContain("hidden");
        }
        assertThat(depot.root().resolve("target/settings")).doesNotExist();

        depot.edit("pom.xml", "<doudou.defaults>[^<]*", "<doudou.defaults>0.7.0");
        assertThat(depot.succeeds("prod", "", "svc settings")).contains(FINDING, "0.8.0 on");
    }

    @Test
    void servicesWithHistoriesOfTheirOwnOrTheSameMigrationsMayShareADatabase() throws IOException {
        var profile = depot.read("stock/.env.prod");
        for (var other :
                List.of(
                        profile.replace("MIGRATE=true", "MIGRATE=false"),
                        profile.replace("?", "?currentSchema=stock&"),
                        profile + "DB_USER=stock\n",
                        profile + "FLYWAY_TABLE=stock_history\n")) {
            Files.writeString(depot.root().resolve("stock/.env.prod"), other);
            assertThat(depot.succeeds("prod", "", "svc settings")).doesNotContain(FINDING);
        }

        Files.writeString(depot.root().resolve("stock/.env.prod"), profile);
        migrate("stock", "desk");
        assertThat(depot.succeeds("prod", "", "svc settings")).doesNotContain(FINDING);
    }

    @Test
    void aLoopbackAddressOnlyWarnsBecauseEachServiceMayHaveItsOwnMachine() throws IOException {
        for (var service : List.of("desk", "stock")) {
            depot.edit(service + "/.env.prod", "//db/", "//127.0.0.1/");
        }

        assertThat(depot.succeeds("prod", "", "svc settings")).contains(FINDING);
    }

    @Test
    void aRunWarns() throws IOException {
        assertThat(depot.succeeds("", "", "run --check")).doesNotContain(FINDING);
        depot.append(".env", "GDD_DB_MIGRATE=true\n" + URL);

        assertThat(depot.succeeds("", "", "run --check")).containsOnlyOnce(FINDING);
    }

    private void migrate(String service, String table) throws IOException {
        FileTree.write(
                depot.root().resolve(service + "/src/main/resources/db/migration/V1__start.sql"),
                "create table %s (id int);".formatted(table));
    }
}
