package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.TestSystem;
import io.doudou.option.Settings;
import io.doudou.wiring.local.TemporaryDatabase;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.Map;
import java.util.function.Function;

/** No test opens the development database unless it names it. */
class DatabaseOfTestTest {

    @Test
    void theDefaultFileIsReplaced() {
        try (var database = Database.of(Settings.none().with(DatabaseOptions.MIGRATE, false))) {
            assertThat(database.connections().address().url()).contains("jdbc:h2:mem:");
        }
    }

    @Test
    void onlyTheAddressOfDevelopmentIsReplaced(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_DB_URL=jdbc:h2:mem:development");
        Files.writeString(folder.resolve(".env.test"), "GDD_DB_URL=jdbc:h2:mem:chosen");

        assertThat(isReplaced(folder, Map.of())).isTrue();
        assertThat(isReplaced(folder, Map.of("GDD_ENV", "test"))).isFalse();
        assertThat(isReplaced(folder, Map.of("GDD_DB_URL", "jdbc:h2:mem:chosen"))).isFalse();
        assertThat(isReplaced(folder, Map.of("GDD_DEFAULTS", "0.5.0"))).isFalse();
    }

    @Test
    void aFurtherDatabaseIsReplacedToo(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve(".env"), "GDD_DB_AUDIT_URL=jdbc:h2:mem:development");

        try (var audit = Database.of(Settings.load(new String[0], Map.of(), folder), "audit")) {
            assertThat(audit.connections().address().url()).doesNotContain("development");
        }
    }

    @Tag("system")
    @ParameterizedTest
    @CsvSource({"mariadb, MariaDB", "mysql, MySQL"})
    void aProjectOnAnInstalledServerGetsThatServer(String kind, String product) {
        var temporary = TemporaryDatabase.like("jdbc:" + kind + "://localhost/shop");
        try (var database = Database.at(temporary.url())) {
            assertThat(database.jooq().fetchValue("select concat(version(), @@version_comment)"))
                    .asString()
                    .contains(product);
        }
        temporary.drop().run();
    }

    /** The wiring of a service, which a test loads from the folder of another module. */
    public static final class Neighbour implements Function<Settings, Database> {
        @Override
        public Database apply(Settings settings) {
            return Database.of(settings);
        }
    }

    @Test
    void aNeighbourGetsItsOwnKindOfDatabase(@TempDir Path system) throws Exception {
        var catalog = Files.createDirectory(system.resolve("the catalog"));
        Files.writeString(catalog.resolve(".env.example"), "GDD_DB_URL=jdbc:sqlite:catalog.db");
        var neighbour = neighbourIn(catalog);
        var opened = new ArrayList<Database>();

        try (var shop = TestSystem.with(Settings.none())) {
            shop.start(app -> {
                opened.add(app.use(neighbour.apply(app.settings())));
                var second = neighbour.apply(app.settings());
                app.beforeStop(second::close);
                opened.add(second);
            });
            shop.start(app -> opened.add(app.use(Database.of(app.settings()))));
            shop.databases(() -> Databases.create(Dialect.H2));
            shop.start(app -> opened.add(app.use(neighbour.apply(app.settings()))));

            assertThat(opened)
                    .map(Database::dialect)
                    .containsExactly(Dialect.SQLITE, Dialect.SQLITE, Dialect.H2, Dialect.H2);
            opened.get(0).jooq().execute("create table tea (name text)");
            assertThat(opened.get(1).jooq().fetch("select * from tea")).isEmpty();
        }
    }

    @SuppressWarnings("unchecked")
    private Function<Settings, Database> neighbourIn(Path module) throws Exception {
        var name = Neighbour.class.getName();
        var classes = Files.createDirectories(module.resolve("target/classes")).toUri().toURL();
        var domain = new ProtectionDomain(new CodeSource(classes, new CodeSigner[0]), null);
        try (var file = getClass().getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
            var code = file.readAllBytes();
            var loader =
                    new ClassLoader(getClass().getClassLoader()) {
                        final Class<?> type = defineClass(name, code, 0, code.length, domain);
                    };
            return (Function<Settings, Database>) loader.type.getConstructor().newInstance();
        }
    }

    private static boolean isReplaced(Path folder, Map<String, String> environment) {
        return DatabaseOfTest.isNeeded(Settings.load(new String[0], environment, folder));
    }
}
