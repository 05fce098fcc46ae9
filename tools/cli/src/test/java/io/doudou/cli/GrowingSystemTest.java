package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Program;
import io.doudou.cli.table.ProjectTables;
import io.doudou.data.DatabaseAddress;
import io.doudou.option.Settings;
import io.doudou.option.SettingsFiles;
import io.doudou.wiring.local.LocalPostgres;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A system gets shared types and libraries, and its routes move between services. */
@Tag("thorough")
class GrowingSystemTest {

    private static final String COURIERS =
            """
            package shop.%s;
            import io.doudou.service.*;
            @Service("%<s") @Public public interface Couriers { @Get("/couriers/{%s}") %s getCourier(long %2$s); }
            """;

    private Path root;

    @BeforeEach
    void createSystem(@TempDir Path folder) throws IOException {
        root = Files.createDirectory(folder.toRealPath().resolve("shop"));
        succeeds("", "svc init --system");
        succeeds("", "svc init kitchen");
        succeeds("", "svc init delivery");
    }

    @Test
    void aSharedModuleGoesToTheApiOfAService() {
        succeeds("", "svc init money --shared");
        succeeds("kitchen", "add money");

        assertThat(root.resolve("pom.xml")).content().contains("<module>money</module>");
        assertThat(root.resolve("kitchen-api/pom.xml"))
                .content()
                .contains("<artifactId>money</artifactId>");
        assertThat(run("", "add money").output()).contains("in the folder of the service");
    }

    @Test
    void testsCanStartAProgramWithoutAnApiModule() {
        succeeds("", "add users");

        assertThat(succeeds("kitchen", "add accounts --test")).contains("shop.accounts.Main::open");
        assertThat(root.resolve("kitchen/pom.xml"))
                .content()
                .contains("<artifactId>accounts<")
                .doesNotContain("accounts-api");
    }

    @Test
    void laterServicesGetTheDatabaseOfTheSystem() {
        succeeds("", "svc init menu --db");
        succeeds("", "add postgresql flyway");

        succeeds("", "svc init bills --db");
        succeeds("", "add users");

        for (var service : List.of("bills", "accounts")) {
            assertThat(SettingsFiles.variables(root.resolve(service + "/.env")))
                    .containsEntry("GDD_DB_URL", LocalPostgres.URL + service)
                    .containsEntry("GDD_DB_MIGRATE", "true");
        }
    }

    @Test
    void testsGetTheDatabaseServerOfTheServiceThatTheyStart() {
        succeeds("", "svc init stock");
        succeeds("stock", "add postgresql");

        succeeds("kitchen", "add stock --test");

        assertThat(root.resolve("kitchen/pom.xml"))
                .content()
                .containsIgnoringWhitespaces("doudou-postgres</artifactId><scope>test</scope>");
    }

    @Test
    void aLibraryCanBeOnlyForTests() {
        succeeds("kitchen", "add com.example:mocks:1.2 --test");

        assertThat(root.resolve("kitchen/pom.xml"))
                .content()
                .containsIgnoringWhitespaces("<version>1.2</version><scope>test</scope>");
    }

    @Test
    void theSingularOfHeroesIsHero() {
        succeeds("", "svc init heroes");

        assertThat(root.resolve("heroes-api/src/main/java/shop/heroes/HeroPage.java")).exists();
    }

    @Test
    void aServiceComesFromAnOpenApiDocument() throws IOException {
        Files.copy(Path.of("src/test/resources/documents/bikes.yaml"), root.resolve("bikes.yaml"));

        succeeds("", "svc init bikes --from bikes.yaml");

        assertThat(root.resolve("bikes/src/main/java/shop/bikes/Main.java"))
                .content()
                .contains("Application open(");
        succeeds("bikes", "svc contract");
        assertThat(root.resolve("bikes-api/target/classes/shop/bikes"))
                .isDirectoryContaining("glob:**Client.class");
    }

    @Test
    void aLibraryIsAddedByItsCoordinates() {
        succeeds("kitchen", "add com.example:oven:1.2");

        assertThat(root.resolve("kitchen/pom.xml"))
                .content()
                .containsIgnoringWhitespaces("<artifactId>oven</artifactId><version>1.2</version>");
        assertThat(run("kitchen", "add com.example:stove").output())
                .contains("com.example:stove:VERSION");
    }

    @Test
    void twoServicesWithOneRouteStopTheBuild() throws IOException {
        serveCouriers("kitchen", "id", "String");
        serveCouriers("delivery", "key", "String");

        var run = run("", "svc contract");

        assertThat(run.status()).isOne();
        assertThat(run.output()).contains("both have the public route GET /couriers/{}");
    }

    @Test
    void aQueueMovesToAServiceThatLackedIt() throws IOException {
        var kitchen = Files.readString(main("kitchen"));
        var delivery = Files.readString(main("delivery"));
        var subscribe =
                "app.subscribe(\"paid\", _ -> {},"
                        + " io.doudou.broker.SubscriptionOptions.queue(\"mailer\")); return app";
        Files.writeString(main("kitchen"), kitchen.replace("return app", subscribe));
        succeeds("", "svc contract");

        Files.writeString(main("kitchen"), kitchen);
        assertThat(run("", "svc contract").output()).contains("--accept queue:mailer");

        Files.writeString(main("delivery"), delivery.replace("return app", subscribe));
        assertThat(succeeds("", "svc contract"))
                .contains("Moved: queue:mailer")
                .doesNotContain("forget");
    }

    @Test
    void aRouteMovesUnlessItChanges() throws IOException {
        succeeds("", "svc init orders");
        succeeds("orders", "add kitchen");
        var main = Files.readString(main("kitchen"));
        serveCouriers("kitchen", "id", "String");
        succeeds("", "svc contract");
        commit();
        Files.delete(couriers("kitchen"));
        Files.writeString(main("kitchen"), main);

        serveCouriers("delivery", "id", "Integer");
        assertThat(run("", "svc contract").output())
                .contains("--accept Couriers", "has moved to the service delivery, where");

        Files.writeString(couriers("delivery"), COURIERS.formatted("delivery", "id", "String"));
        assertThat(succeeds("", "svc contract")).contains("Moved: Couriers to delivery");
        assertThat(succeeds("", "svc contract")).doesNotContain("Moved");
        assertThat(succeeds("kitchen", "svc can-deploy --against HEAD"))
                .contains("Couriers has moved to the service delivery", "Yes");
        assertThat(succeeds("orders", "svc can-deploy --against HEAD")).doesNotContain("Couriers");
    }

    @Test
    void theRowsOfATableMoveOnce() throws IOException {
        succeeds("", "svc init menu --db");
        succeeds("", "svc init bills --db");
        var dish =
                "package shop.%s; import jakarta.persistence.*; @Table(name = \"dish\") public"
                        + " record Dish(@Id @GeneratedValue long id, String name) {}";
        var old =
                Files.writeString(
                        root.resolve("menu/src/main/java/shop/menu/Dish.java"),
                        dish.formatted("menu"));
        succeeds("", "svc contract");
        Files.writeString(
                root.resolve("bills/src/main/java/shop/bills/Dish.java"), dish.formatted("bills"));
        assertThat(run("bills", "ddl copy menu").output())
                .contains("has none of these tables", "dish");
        succeeds("menu", "ddl --apply");
        addDish("menu");
        Files.delete(old);
        assertThat(succeeds("", "svc contract")).contains("Moved: the table dish", "ddl copy");

        assertThat(succeeds("bills", "ddl copy menu")).contains("1 row, from");
        assertThat(run("bills", "ddl copy menu").output()).contains("dish has rows already");
        assertThat(run("bills", "ddl copy pantry").output()).contains("is not another service");
    }

    private void addDish(String service) {
        var home = root.resolve(service);
        var address = DatabaseAddress.of(Settings.read(new String[0], Map.of(), home), home);
        new ProjectTables(List.of(), address, ProjectTests.LIBRARIES)
                .withConnection(it ->
                        it.createStatement().execute("insert into dish (name) values ('soup')"));
    }

    private void commit() {
        for (var line :
                List.of(
                        "init",
                        "add .",
                        "-c user.name=a -c user.email=a@example.com commit -m a")) {
            assertThat(
                            new RepositoryShell(root)
                                    .run(Program.in(root, "git").with(List.of(line.split(" "))))
                                    .succeeded())
                    .isTrue();
        }
    }

    private void serveCouriers(String service, String variable, String result) throws IOException {
        Files.writeString(couriers(service), COURIERS.formatted(service, variable, result));
        var serve =
                "app.serve(shop.%s.CouriersRoutes.of(_ -> null)); return app".formatted(service);
        Files.writeString(
                main(service), Files.readString(main(service)).replace("return app", serve));
    }

    private Path couriers(String service) {
        return root.resolve(service + "-api/src/main/java/shop", service, "Couriers.java");
    }

    private Path main(String service) {
        return root.resolve(service, "src/main/java/shop", service, "service/Main.java");
    }

    private String succeeds(String folder, String line) {
        var run = run(folder, line);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    private CommandRun run(String folder, String line) {
        return CommandRun.of(new RepositoryShell(root), root.resolve(folder), line.split(" "));
    }
}
