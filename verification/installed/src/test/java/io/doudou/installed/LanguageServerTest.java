package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.data.own.TwinFiles;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A day in VS Code or Eclipse: import, edit, break the contract, press Run, and pack. */
@Tag("system")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LanguageServerTest {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String API = "catalog-api/src/main/java/shop/catalog/";
    private static final String DOCUMENT = "classes/shop/catalog/Catalog.openapi.json";
    private static final String ROW = "catalog/src/main/java/shop/catalog/service/ProductRow.java";
    private static final String MAIN = "catalog/src/main/java/shop/catalog/service/Main.java";

    private static final String KINDS = "io/doudou/data/own/Kind.java";
    private static final String CREATE =
            """
            doudou svc init shop --system && cd shop
            doudou svc init catalog --db --type Product
            doudou svc init gateway --gateway
            doudou svc init orders && (cd orders-api && doudou add catalog)
            echo 'package shop.catalog; public interface Limits { int SIZE = 77; String NOTE = "remark"; }' >catalog-api/src/main/java/shop/catalog/Limits.java
            echo 'package shop.orders; @io.doudou.service.Service("orders") public interface Offers { shop.catalog.ProductPage getOffers(); }' >orders-api/src/main/java/shop/orders/Offers.java
            doudou svc init twins --db
            """;

    private static final String BUILD =
"""
(cd twins && doudou ddl migration twins)
doudou svc contract
mvn -q test-compile
""";

    /**
     * The IDE also guards the constructors of these records, which are implicit and never throw.
     */
    private static final Pattern SPARE_GUARD =
            Pattern.compile(
                    "try \\{\\s+(return new (?:Echo|Events)\\.[^;]+;)\\s+} catch"
                            + " \\(IllegalArgumentException rejected\\) \\{[^}]+}");

    @TempDir private Path home;
    private InstalledRelease user;
    private Path shop;

    @Test
    void aDeveloperEditsRunsAndPacksWithTheIdeOpen() throws Exception {
        user = InstalledRelease.in(home);
        user.run(home, "sh", "-ec", CREATE);
        shop = home.resolve("shop").toRealPath();
        writeOwnTypes();
        user.run(shop, "sh", "-ec", BUILD);
        var work = Files.createDirectory(home.resolve("ide"));
        try (var ide = LanguageServer.open(shop, user.repository(), work)) {
            awaitDocument(ide, Files.readString(shop.resolve("catalog-api/target/" + DOCUMENT)));

            ide.save(API + "Product.java", "as others may see it", "as customers see it");
            awaitDocument(ide, "A product as customers see it.");
            ide.save(API + "Catalog.java", "One product.", "A single product.");
            awaitDocument(ide, "A single product.", "A product as customers see it.");

            compareOwnTypes(ide);
            useConstants(ide);
            changeARecordOfAnotherModule(ide);
            breakTheContract(ide);
            pressRun(ide);
            pack(ide);
        }
    }

    /** The table of own types in all their places, which the data module tries on each database. */
    private void writeOwnTypes() throws IOException {
        var sources = shop.resolve("twins/src/main/java");
        TwinFiles.writeOwn(sources);
        Files.createDirectories(sources.resolve(KINDS).getParent());
        Files.copy(Path.of("../../framework/data/src/test/java", KINDS), sources.resolve(KINDS));
    }

    /** The IDE generates what javac does, after the import and after a save of one file. */
    private void compareOwnTypes(LanguageServer ide) throws IOException {
        var expected = generated("twins/target/generated-sources/annotations");
        assertThat(expected)
                .containsKeys("EchoRoutes.java", "EventsTopics.java", "KnumberDao.java");
        ThrowingCallable same =
                () -> {
                    assertThat(ide.problems()).isEmpty();
                    assertThat(generated("twins/target/ide/generated-sources/annotations"))
                            .containsExactlyInAnyOrderEntriesOf(expected);
                };
        await(same);
        ide.save(
                "twins/src/main/java/twins/own/Kconverted.java",
                "public record Part",
                "public  record Part");
        await(same);
    }

    private Map<String, String> generated(String folder) throws IOException {
        var texts = new TreeMap<String, String>();
        try (var files = Files.list(shop.resolve(folder).resolve("twins/own"))) {
            for (var file : files.toList()) {
                texts.put(
                        file.getFileName().toString(),
                        SPARE_GUARD.matcher(Files.readString(file)).replaceAll("$1"));
            }
        }
        return texts;
    }

    private void awaitDocument(LanguageServer ide, String... parts) {
        awaitFile(ide, "catalog-api/target/ide/" + DOCUMENT, parts);
    }

    private void awaitFile(LanguageServer ide, String file, String... parts) {
        var document = shop.resolve(file);
        await(() -> {
            assertThat(ide.problems()).isEmpty();
            assertThat(document).content().contains(parts);
        });
    }

    /** The server builds and reports in the background. The last failure says what is missing. */
    private static void await(ThrowingCallable assertions) {
        try {
            eventually(PATIENCE, () -> catchThrowable(assertions) == null);
        } catch (AssertionError late) {
            assertThatCode(assertions).doesNotThrowAnyException();
        }
    }

    /** Eclipse compiles the record in a later round than the file with the constant. */
    private void useConstants(LanguageServer ide) throws IOException {
        var column = "@jakarta.persistence.Column(name = shop.catalog.Limits.NOTE) String name";
        ide.save(ROW, "String name", column);
        await(() -> assertThat(ide.problems()).anyMatch(it -> it.contains("remark is new")));
        ide.save(ROW, column, "String name");

        var limited = "@Max(Limits.SIZE)";
        ide.save(API + "PageQuery.java", "@Max(100)", limited);
        ide.save(API + "Limits.java", "SIZE = 77", "SIZE = 777");
        awaitDocument(ide, "777");
        ide.save(API + "Limits.java", "SIZE = 777", "SIZE = 888");
        awaitDocument(ide, "888");
        ide.save(API + "PageQuery.java", limited, "@Max(100)");
    }

    /** The IDE compiles nothing of the other module until one of its files is saved. */
    private void changeARecordOfAnotherModule(LanguageServer ide) throws IOException {
        var document = "orders-api/target/ide/classes/shop/orders/Offers.openapi.json";
        var limited = "@jakarta.validation.constraints.Size(max = 4321) String name";
        ide.save(API + "Product.java", "String name", limited);
        awaitDocument(ide, "4321");
        ide.save(
                "orders-api/src/main/java/shop/orders/Orders.java",
                "public interface",
                "public  interface");
        awaitFile(ide, document, "4321");
        ide.save(API + "Product.java", limited, "String name");
    }

    private void breakTheContract(LanguageServer ide) throws IOException {
        var renamed = "\n@io.doudou.service.JsonName(\"title\") String name";
        ide.save(API + "Product.java", "String name", renamed);
        int line = Files.readAllLines(shop.resolve(API + "Product.java")).size();
        var error = "Product.java:" + line + " Product.name was removed";
        await(() -> assertThat(ide.problems()).anyMatch(each -> each.startsWith(error)));
        ide.save(API + "Product.java", renamed, "String name");
        awaitDocument(ide, "\"name\"");
    }

    /** The Run button starts the program in the root, with the IDE's own classes. */
    private void pressRun(LanguageServer ide) throws Exception {
        int port = FreePort.find();
        var settings = shop.resolve("catalog/.env");
        var text = Files.readString(settings);
        Files.writeString(settings, text.replaceFirst("GDD_PORT=\\d+", "GDD_PORT=" + port));
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classPath = String.join(File.pathSeparator, ide.classPath(MAIN));
        var main = "shop.catalog.service.Main";
        try (var service = new ServerProcess("catalog")) {
            service.begin(
                    List.of(
                            "env",
                            "-C",
                            shop.toString(),
                            "GDD_REGISTRY=memory",
                            "GDD_BROKER=memory",
                            java,
                            "-Duser.home=" + home,
                            "-cp",
                            classPath,
                            main));
            service.await(() -> service.log().contains("listening on"));
            var address = "http://127.0.0.1:" + port + "/product?id=1";
            assertThat(user.run(shop, "curl", "-sS", "--noproxy", "*", address))
                    .contains("\"id\":1");
        }
        assertThat(shop.resolve("catalog/data")).isDirectory();
        assertThat(shop.resolve("data")).doesNotExist();
    }

    private void pack(LanguageServer ide) throws Exception {
        user.doudou(shop.resolve("catalog"), "svc", "pack", "--no-cache");

        var jar = "catalog/target/catalog/app/catalog-api.jar";
        assertThat(user.run(shop, "unzip", "-p", jar, "shop/catalog/Catalog.openapi.json"))
                .isEqualTo(Files.readString(shop.resolve("catalog-api/target/ide/" + DOCUMENT)));
        assertThat(ide.problems()).isEmpty();
    }
}
