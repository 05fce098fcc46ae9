package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.contract.Contract;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** The commands in real Gradle builds, which share one daemon. */
@Tag("system")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@ExtendWith(GradleHome.Shared.class)
class GradleProjectTest {

    /** Empty jars have Doudou's coordinates, and the classes are those of this test. */
    private static final String CONVENTIONS =
            """
            allprojects {
                apply plugin: 'java'
                repositories { flatDir { dirs gradle.gradleUserHomeDir } }
                def libraries = files(new File(gradle.gradleUserHomeDir, 'libraries').readLines())
                dependencies {
                    implementation libraries, 'io.doudou:doudou:0.2.0', 'io.doudou:doudou-data:0.2.0'
                    annotationProcessor libraries, 'io.doudou:doudou-generator:0.2.0'
                }
            }
            """;

    private static final String MAIN =
            """
            public class Main {
                void main(String[] args) throws Exception {
                    var word = new String(Main.class.getResourceAsStream("/word").readAllBytes());
                    if (java.util.List.of(args).contains("print")) {
                        System.out.println(new Order(word));
                        return;
                    }
                    Orders orders = () -> new Order("first " + word);
                    io.doudou.app.Application.from(args).serve(OrdersRoutes.of(orders)).run();
                }
            }
            """;

    /** Features that many users switch on, and that the commands must cope with. */
    private static final String FEATURES =
            "-Dorg.gradle.parallel=true -Dorg.gradle.caching=true"
                    + " -Dorg.gradle.configuration-cache=true";

    private Path shop;

    @BeforeAll
    static void prepareLibraries(GradleHome gradle) throws IOException {
        var home = gradle.folder();
        Files.write(
                home.resolve("libraries"),
                ProjectTests.LIBRARIES.stream()
                        .map(Path::toString)
                        .filter(it -> !it.contains("test-classes"))
                        .toList());
        for (var name : List.of("doudou", "doudou-data", "doudou-generator")) {
            new JarOutputStream(
                            Files.newOutputStream(home.resolve(name + "-0.2.0.jar")),
                            new Manifest())
                    .close();
        }
    }

    @BeforeEach
    void create(@TempDir Path temporary, GradleHome gradle) throws IOException {
        shop = temporary.toRealPath().resolve("my shop");
        write("gradlew", gradle.wrapper(FEATURES));
        write("conventions.gradle", CONVENTIONS);
    }

    @Test
    void servicesRunAndReloadBesideSpringBootAndMaven() throws Exception {
        writeSeveralProjects();
        var folder = shop.getParent();
        CommandRun.succeeding(folder, "svc", "init", "user-service");
        ProjectShell.listLibraries(folder.resolve("user-service"));
        try (var run = new RunningFolder(folder)) {
            run.awaitResponse("orders", "/order", "first tea");
            assertThat(run.output())
                    .contains(
                            "running orders, user-service",
                            "shop-legacy is left out, because it is a Spring Boot program",
                            "shop-api: the compiler lacks -Adoudou.defaults",
                            "does not apply applicationDefaultJvmArgs",
                            "uses Doudou 0.2.0")
                    .doesNotContain("shop-orders: the compiler lacks");
            run.address("user-service");

            write("orders/code/shop/Main.java", "package shop; broken");
            run.awaitLine("orders does not compile; its previous code stays live");
            assertThat(run.output())
                    .containsOnlyOnce("orders/code/shop/Main.java:1: error")
                    .doesNotContain("* Try");
            assertThat(run.get("orders", "/order")).contains("first tea");

            write("orders/code/shop/Main.java", "package shop; " + MAIN.replace("first", "second"));
            run.awaitResponse("orders", "/order", "second tea");

            writeJava("api", "Order", "public record Order(String title) {}");
            run.awaitResponse("orders", "/order", "title");

            write("gradle.properties", "word=coffee");
            run.awaitResponse("orders", "/order", "second coffee");
            run.stop();
        }
    }

    @Test
    void oneServiceIsWatched() throws Exception {
        writeSeveralProjects();
        var orders = shop.resolve("orders");
        CommandRun.succeeding(orders, "run", "--check"); // A cold daemon may take minutes.
        try (var service = WatchedProject.watch(orders, "code/shop/Main.java", "--port", "0")) {
            service.edit("first", "second");
            service.requestUntil(
                    "/order", WatchedProject.ok("first tea"), WatchedProject.ok("second tea"));
            assertThat(service.stop()).isZero();
        }
    }

    @Test
    void aPackedServiceRunsAndItsContractIsGuarded() throws IOException {
        writeSeveralProjects();
        write("api/" + ModuleContract.PATH, Contract.EMPTY.text());

        assertThat(CommandRun.succeeding(shop, "svc", "pack"))
                .contains(
                        "wrote api/" + ModuleContract.PATH,
                        "shop-orders: this command leaves out the files that only the task jar"
                                + " adds",
                        "shop-orders: this command leaves out the files in src/dist",
                        "orders/build/doudou/orders/bin/orders");
        assertThat(
                        run(
                                shop,
                                shop.resolve("orders/build/doudou/orders/bin/orders").toString(),
                                "print"))
                .contains("Order[item=tea]");
        assertThat(refusal(shop.resolve("legacy"), "svc", "pack"))
                .contains("shop-legacy is not a service");

        writeJava("api", "Order", "public record Order(String title) {}");

        assertThat(refusal(shop, "svc", "pack"))
                .contains("these changes break the contract", "Order.item");
        assertThat(CommandRun.succeeding(shop, "run", "--check"))
                .contains("Order.item was removed");
        assertThat(run(shop, "sh", "gradlew", "--no-configuration-cache", ":api:jar"))
                .contains("error: Order.item was removed");
    }

    @Test
    void aSingleProjectInKotlinGetsItsTablesAndIsPushed() throws IOException {
        write(
                "build.gradle.kts",
                """
                apply(from = "conventions.gradle")
                extra["doudou.main"] = "shop.Main"
                """);
        writeJava(".", "Main", "class Main { void main() {} }");
        writeJava(
                ".",
                "Book",
                "import jakarta.persistence.*; @Table(name = \"book\") public record Book(@Id int"
                        + " id, String title) {}");

        assertThat(CommandRun.succeeding(shop, "ddl")).containsIgnoringCase("create table");
        write(ModuleContract.PATH, Contract.EMPTY.text());
        assertThat(push()).contains("created").doesNotContain("leaves out");
        assertThat(
                        FileTree.files(shop).stream()
                                .filter(it -> it.toString().endsWith("deployment.yaml")))
                .singleElement()
                .satisfies(file -> assertThat(file).content().contains("GDD_DB_URL"));
        assertThat(shop.resolve("target")).doesNotExist();
        assertThat(deploy()).contains("it is unknown whether this deployment breaks", "no tunnel");
    }

    /** Deploys to a cluster whose pod cannot be asked for its contracts. */
    private String deploy() throws IOException {
        var kubectl =
                new FakeKubectl(shop.resolveSibling("bin"))
                        .stub("config view", "{\"current-context\": \"shop\"}")
                        .stub("annotate --local", "{\"kind\": \"Deployment\"},")
                        .stub("get pods", "{\"items\": [{\"metadata\": {\"name\": \"shop-0\"}}]}")
                        .stub("get configmap", "{}")
                        .stub("get secret", "{}")
                        .stubFailure("port-forward", 1, "no tunnel")
                        .stubFailure("get -f", 1, "the deployment has begun");
        return CommandRun.of(kubectl.shell(), shop, "svc", "deploy").output();
    }

    /** Pushes with a stand-in for {@code doudou-image}, which knows no build tool. */
    private String push() {
        var shell =
                new ProjectShell() {
                    @Override
                    public Outcome run(Program program) {
                        return program.command().contains("image-program")
                                ? new Outcome(0, List.of("digest sha256:" + "0".repeat(64)))
                                : super.run(program);
                    }
                };
        System.setProperty("doudou.image", "image-program");
        try {
            return CommandRun.of(shell, shop, "svc", "push", "-r", "localhost:5000").output();
        } finally {
            System.clearProperty("doudou.image");
        }
    }

    private void writeSeveralProjects() throws IOException {
        write("settings.gradle", "rootProject.name = 'shop'; include 'api', 'orders', 'legacy'");
        write("build.gradle", "apply from: 'conventions.gradle'");
        write("gradle.properties", "word=tea");
        writeJava("api", "Order", "public record Order(String item) {}");
        writeJava(
                "api",
                "Orders",
                "@io.doudou.service.Service public interface Orders { Order getOrder(); }");
        write(
                "orders/build.gradle",
                """
                plugins { id 'application' }
                application.mainClass = 'shop.Main'
                application.applicationDefaultJvmArgs = ['-Xmx1g']
                dependencies { implementation project(':api') }
                sourceSets.main.java.srcDirs = ['code']
                compileJava.options.compilerArgs << '-Adoudou.defaults=0.2.0'
                jar { from('extra') { into 'extra' } }
                processResources { inputs.property('word', word); expand(word: word) }
                """);
        write("orders/code/shop/Main.java", "package shop; " + MAIN);
        write("orders/src/main/resources/word", "$word");
        write("orders/src/dist/prices.csv", "tea,3");
        // One of Gradle's plugins under the id of Spring Boot's, so that nothing is downloaded.
        write(
                "legacy/plugin/META-INF/gradle-plugins/org.springframework.boot.properties",
                "implementation-class=org.gradle.api.plugins.ApplicationPlugin");
        write(
                "legacy/build.gradle",
                """
                buildscript { dependencies { classpath files('plugin') } }
                apply plugin: 'org.springframework.boot'
                application.mainClass = 'shop.Legacy'
                dependencies { implementation project(':api'), 'org.example:missing:1' }
                """);
        writeJava("legacy", "Legacy", "does not compile");
    }

    private void writeJava(String project, String name, String source) throws IOException {
        write(project + "/src/main/java/shop/" + name + ".java", "package shop; " + source);
    }

    /** Atomically, so that no half file is built. */
    private void write(String path, String text) throws IOException {
        var file = shop.resolve(path).normalize();
        var draft = shop.resolve("draft");
        Files.createDirectories(file.getParent());
        Files.move(Files.writeString(draft, text), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String refusal(Path folder, String... arguments) {
        var run = CommandRun.of(Shell.system(), folder, arguments);
        assertThat(run.status()).as(run.output()).isOne();
        return run.output();
    }

    private static String run(Path folder, String... command) {
        var program =
                Program.in(folder, command).with("JAVA_HOME", System.getProperty("java.home"));
        return String.join("\n", Shell.system().run(program).lines());
    }
}
