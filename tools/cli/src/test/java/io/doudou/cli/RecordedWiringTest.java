package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.ModuleContract;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;
import io.doudou.wiring.SystemModel;
import io.doudou.wiring.SystemProgram;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The contract file of each program says how it is wired, and the user can correct it. */
@Tag("thorough")
class RecordedWiringTest {

    private static final String QUEUES =
            """
            app.subscribe(io.doudou.broker.Listeners.none().on("sold", _ -> {}).queue("desk"));
            if (Boolean.getBoolean("mails")) {
                app.subscribe(io.doudou.broker.Listeners.none().on("sold", _ -> {}).queue("mail"));
            }
            """;

    private static final String HIDDEN_CLIENT =
            """
            try {
                app.getClass().getMethod("client", String.class).invoke(app, "stock");
            } catch (ReflectiveOperationException impossible) {
                throw new IllegalStateException(impossible);
            }
            """;

    private Path root;

    @BeforeEach
    void createSystem(@TempDir Path folder) throws IOException {
        root = Files.createDirectory(folder.toRealPath().resolve("mall"));
        succeeds("svc init --system");
        succeeds("svc init stock");
        succeeds("svc init desk");
    }

    @Test
    void theCommandProposesTheLinesAndAChangeMustBeRecorded() throws IOException {
        succeeds("svc init front --gateway");
        var stock = root.resolve("stock-api/src/main/java/mall/stock/Stock.java");
        Files.writeString(stock, Files.readString(stock).replaceAll("(?m)^.*Public.*$", ""));
        edit(main("stock"), "new StockImpl())", "new StockImpl()).asPublic()");
        addToDesk("app.client(\"stock\");" + QUEUES);

        succeeds("svc contract");

        assertThat(contract("desk"))
                .content()
                .contains("format 3", "serves desk mall.desk.Desk\n", "calls stock\n")
                .contains("receives sold desk\nreceives sold mail\n");
        assertThat(contract("stock")).content().contains("public stock \"GET /");
        assertThat(contract("front")).content().contains("runs gateway\n");
        assertThat(callersOfStock()).containsExactly("desk", "front", "stock");

        edit(main("desk"), "app.client(\"stock\");", "");

        assertThat(run("svc contract --check").output()).contains("out of date");
        assertThat(succeeds("svc contract")).contains("to keep it, write: also calls stock");
        assertThat(callersOfStock()).containsExactly("front", "stock");
    }

    @Test
    void aTestNamesTheMissingLineAndTheLinesOfTheUserStay() throws Exception {
        addToDesk(HIDDEN_CLIENT + QUEUES);
        succeeds("svc contract");

        assertThat(warningsOfATest()).singleElement().asString().endsWith(": also calls stock");

        edit(contract("desk"), "\nend", "also calls stock\nnever receives sold mail\nend");
        succeeds("svc contract");

        assertThat(contract("desk"))
                .content()
                .contains("receives sold desk\n", "also calls stock\nnever receives sold mail\n");
        assertThat(callersOfStock()).containsExactly("desk", "stock");
        assertThat(model().program("desk").orElseThrow().events().queues())
                .extracting("queue")
                .containsExactly("desk");
        assertThat(warningsOfATest()).isEmpty();
        assertThat(succeeds("svc contract"))
                .doesNotContain("withdraws nothing", "names no service");

        edit(contract("desk"), "never receives sold", "never receives slod");
        edit(contract("desk"), "also calls stock", "also calls billing\nalso calls stok");

        assertThat(succeeds("svc contract"))
                .contains("\"never receives slod mail\" withdraws nothing")
                .containsPattern("warning: \"also calls stok\" .* did you mean stock")
                .containsPattern("(?m)^  \"also calls billing\" .* names no service");
    }

    @Test
    void earlierDefaultsKeepTheirFormatAndTheirModel() throws IOException {
        var pom = root.resolve("pom.xml");
        Files.writeString(
                pom, Files.readString(pom).replaceFirst("(<doudou.defaults>)[^<]*", "$10.5.0"));
        addToDesk("app.client(\"stock\");" + QUEUES);

        succeeds("svc contract");

        assertThat(contract("desk")).content().contains("format 2").doesNotContain("calls stock");
        assertThat(callersOfStock()).containsExactly("desk", "stock");
        assertThat(model().programs()).noneMatch(it -> it.has(SystemProgram.Trait.CHECKS_WIRING));
    }

    /** Starts the desk as its own test would, with both services on the class path. */
    private List<String> warningsOfATest() throws Exception {
        var urls = new ArrayList<URL>();
        for (var module : List.of("desk", "desk-api", "stock", "stock-api")) {
            urls.add(root.resolve(module + "/target/classes").toUri().toURL());
        }
        var usual = Thread.currentThread().getContextClassLoader();
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), usual);
                var log = new LogLines(Application.class)) {
            Thread.currentThread().setContextClassLoader(loader);
            var open =
                    loader.loadClass("mall.desk.service.Main").getMethod("open", Application.class);
            TestSystem.with(Settings.none())
                    .databases(() -> "jdbc:h2:mem:")
                    .start(app -> {
                        try {
                            open.invoke(null, app);
                        } catch (ReflectiveOperationException failure) {
                            throw new IllegalStateException(failure);
                        }
                    })
                    .close();
            return log.with("is not wired");
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    private List<String> callersOfStock() {
        var model = model();
        return model.callersOf(model.program("stock").orElseThrow()).stream()
                .map(SystemProgram::name)
                .toList();
    }

    private SystemModel model() {
        return BuiltSystem.around(root, _ -> Settings.none()).orElseThrow().model();
    }

    private void addToDesk(String code) throws IOException {
        edit(main("desk"), "return app", code + "return app");
    }

    private static void edit(Path file, String before, String after) throws IOException {
        assertThat(file).content().contains(before);
        Files.writeString(file, Files.readString(file).replace(before, after));
    }

    private Path main(String service) {
        return root.resolve(service + "/src/main/java/mall/" + service + "/service/Main.java");
    }

    private Path contract(String service) {
        return root.resolve(service).resolve(ModuleContract.PATH);
    }

    private String succeeds(String line) {
        var run = run(line);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    private CommandRun run(String line) {
        return CommandRun.of(new RepositoryShell(root), root, line.split(" "));
    }
}
