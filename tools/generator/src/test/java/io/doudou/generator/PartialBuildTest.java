package io.doudou.generator;

import static io.doudou.generator.Compilation.Compiler.JAVAC;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.contract.Contract;
import io.doudou.release.GeneratedFrom;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An IDE compiles only the files that have changed, beside the classes of its last build. */
@Tag("thorough")
class PartialBuildTest {

    private static final Map<String, String> SOURCES =
            Map.of(
                    "Orders",
                    """
                    /** All orders. */
                    @Service("orders")
                    public interface Orders {
                        /**
                         * One order.
                         *
                         * @param id its number
                         */
                        Order getOrder(@jakarta.validation.constraints.Min(1) long id);

                        void addOrder(Order order);
                    }
                    """,
                    "Order",
                    """
                    /**
                     * What a customer buys.
                     *
                     * @param lines the products
                     */
                    public record Order(long id, java.util.List<Line> lines, State state) {}
                    """,
                    "Line",
                    """
                    /** One product of an order. */
                    public record Line(
                            java.util.List<@jakarta.validation.constraints.NotBlank String> tags,
                            String note) {}
                    """,
                    "State",
                    """
                    public enum State {
                        /** Not paid yet. */
                        OPEN,
                        CLOSED
                    }
                    """);

    @TempDir private Path module;
    private Path classes;

    @BeforeEach
    void buildTheModule() throws IOException {
        Files.createDirectories(source("Orders").getParent());
        for (var each : SOURCES.entrySet()) {
            var head = "package shop;\nimport io.doudou.service.*;\n";
            Files.writeString(source(each.getKey()), head + each.getValue());
        }
        classes = Files.createDirectories(module.resolve("target/classes"));
        assertThat(compile(classes, "Orders", "Order", "Line", "State")).isEmpty();
    }

    @Test
    void aRecordThatIsCompiledAloneRenewsTheCodeOfItsService() throws IOException {
        edit("Line", "String note", "@JsonName(\"remark\") String note");

        assertThat(compile(classes, "Line")).isEmpty();

        assertThat(classes.resolve("shop/OrdersJson.java")).content().contains("\"remark\"");
        assertThat(resources(classes)).isEqualTo(resources(cleanBuild()));
    }

    @Test
    void anInterfaceThatIsCompiledAloneKeepsTheCommentsOfItsRecords() throws IOException {
        edit("Orders", "All orders.", "The orders.");

        assertThat(compile(classes, "Orders")).isEmpty();

        assertThat(classes.resolve("shop/Orders.openapi.json"))
                .content()
                .contains("The orders.", "What a customer buys.", "the products");
        assertThat(resources(classes)).isEqualTo(resources(cleanBuild()));
    }

    @Test
    void aBreakInARecordThatIsCompiledAloneStandsAtItsLine() throws IOException {
        var resources = Files.createDirectories(module.resolve("src/main/resources"));
        Files.writeString(resources.resolve(Contract.FILE), Contract.compiled(classes).text());
        edit("Line", "String note", "@JsonName(\"remark\") String note");

        assertThat(compile(classes, "Line"))
                .singleElement()
                .asString()
                .matches("(?s)Line.java:[46] .*Line.note was removed.*");
    }

    @Test
    void aServiceWhoseSourceIsGoneGetsNoNewCode() throws IOException {
        Files.delete(source("Orders"));
        edit("Line", "String note", "Thread note");

        assertThat(compile(classes, "Line")).isEmpty();
    }

    @Test
    void theStartNamesCodeThatIsOlderThanARecordOfAnotherModule() throws IOException {
        var records = Files.createDirectories(module.resolve("records"));
        var service = Files.createDirectories(module.resolve("service"));
        var path = records + File.pathSeparator + service;
        var classPath = Compilation.classPath(records);
        compile(records, "Order", "Line", "State");
        Compilation.of(JAVAC, List.of(source("Orders")), service, "-classpath", classPath);

        edit("Line", "One product of an order.", "A product.");
        edit("Line", "note) {}", "note) { int size() { return tags.size(); } }");
        compile(records, "Line");
        assertThat(new GeneratedFrom(path).warnings()).isEmpty();

        edit("Line", "String note", "@WriteOnly @org.jspecify.annotations.Nullable String note");
        compile(records, "Line");
        assertThat(new GeneratedFrom(path).warnings())
                .singleElement()
                .asString()
                .contains("shop.Orders was generated before shop.Line changed", service.toString());
        assertThat(new GeneratedFrom("records.jar" + File.pathSeparator + service).warnings())
                .isEmpty();

        Compilation.of(JAVAC, List.of(source("Orders")), service, "-classpath", classPath);
        assertThat(new GeneratedFrom(path).warnings()).isEmpty();
    }

    @Test
    void twoMigrationsOfOneVersionFailTheBuild() throws IOException {
        var folder = Files.createDirectories(module.resolve("src/main/resources/db/migration"));
        Files.writeString(source("Main"), "package shop; class Main { void main() {} }");
        Files.createFile(folder.resolve("V2__gift.sql"));
        Files.createFile(folder.resolve("V20__index.sql"));
        Files.createFile(Files.createDirectory(folder.resolve("mysql")).resolve("V2__gift.sql"));
        assertThat(compile(classes, "Main")).isEmpty();

        Files.createFile(folder.resolve("V02.0__coupon.sql"));
        assertThat(compileMain("0.5.0").errors())
                .singleElement()
                .asString()
                .contains("V02.0__coupon.sql and V2__gift.sql", "the next free number");
        assertThat(compileMain("0.4.0").errors())
                .as("earlier defaults only warn")
                .containsExactly(":-1 warnings found and -Werror specified");
    }

    private Compilation compileMain(String defaults) throws IOException {
        return Compilation.of(
                JAVAC,
                List.of(source("Main")),
                classes,
                "-sourcepath",
                "",
                "-Adoudou.defaults=" + defaults);
    }

    @Test
    void aMethodThatLombokWritesForWithMayRepeatTheTypeOfItsComponent() throws IOException {
        var with =
                "public Line withTags(java.util.List<@jakarta.validation.constraints.%s String>"
                        + " tags) { return new Line(tags, note); }";
        edit("Line", "note) {}", "note) { " + with.formatted("NotBlank") + " }");
        assertThat(compile(classes, "Line")).isEmpty();

        edit("Line", with.formatted("NotBlank"), with.formatted("Email"));
        assertThat(compile(classes, "Orders", "Order", "Line", "State"))
                .anySatisfy(problem -> assertThat(problem).contains("does not apply @Email"));
    }

    @Test
    void everyGeneratedClassIsMarkedForCoverageTools() throws IOException {
        compile(classes, "Orders");

        assertThat(Compilation.files(classes, ".class"))
                .filteredOn(file -> file.toString().matches(".*Orders[A-Z]\\w+(\\$\\D+)?.class"))
                .hasSizeGreaterThan(4)
                .allSatisfy(file ->
                        assertThat(file).content(ISO_8859_1).contains("Lio/doudou/api/Generated;"));
    }

    private Path source(String type) {
        return module.resolve("src/main/java/shop/" + type + ".java");
    }

    private void edit(String type, String old, String replacement) throws IOException {
        var text = Files.readString(source(type));
        assertThat(text).contains(old);
        Files.writeString(source(type), text.replace(old, replacement));
    }

    private List<String> compile(Path output, String... types) throws IOException {
        var sources = Stream.of(types).map(this::source).toList();
        return Compilation.of(JAVAC, sources, output, "-parameters", "-sourcepath", "").problems();
    }

    private Path cleanBuild() throws IOException {
        var output = Files.createDirectories(module.resolve("clean"));
        assertThat(compile(output, "Orders", "Order", "Line", "State")).isEmpty();
        return output;
    }

    private static Map<Path, String> resources(Path output) throws IOException {
        var resources = new TreeMap<Path, String>();
        for (var file : Compilation.files(output, "")) {
            if (Files.isRegularFile(file) && !file.toString().matches(".*\\.(java|class)")) {
                resources.put(output.relativize(file), Files.readString(file));
            }
        }
        return resources;
    }
}
