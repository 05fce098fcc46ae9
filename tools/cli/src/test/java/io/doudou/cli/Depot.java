package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Program;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A clone of a system with a gateway, in which {@code stock} admits {@code desk} by name. It has
 * the profiles {@code prod} and {@code staging}, and a {@code .env} that must reach no cluster.
 */
record Depot(Path root) {

    static final List<String> PROFILES = List.of("prod", "staging");
    static final String OF_THE_LAPTOP = "laptop";

    private static final String OPTIONS =
            """
            static final io.doudou.option.Option<Boolean> FAST =
                    io.doudou.option.Option.flag("STOCK_FAST", true).live();
            static final io.doudou.option.Option<String> CARRIER =
                    io.doudou.option.Option.text("STOCK_CARRIER", "").where(it -> !it.isEmpty(), "set");
            static final io.doudou.option.Option<String> SUPPLIER =
                    io.doudou.option.Option.text("STOCK_SUPPLIER", "").secret();
            static void main\
            """;

    static Depot create(Path folder) throws IOException {
        var depot = new Depot(Files.createDirectories(folder.resolve("depot")).toRealPath());
        for (var words : List.of("--system", "stock", "desk", "gateway --gateway")) {
            depot.succeeds("", "", "svc init " + words);
        }
        depot.succeeds("", "desk", "add stock");
        depot.edit(
                "stock-api/src/main/java/depot/stock/Stock.java",
                "@Service",
                "@jakarta.annotation.security.RolesAllowed(\"service:desk\") $0");
        depot.edit(
                "stock/src/main/java/depot/stock/service/Main.java", "static void main", OPTIONS);
        depot.edit(
                ".env",
                "GDD_BROKER=http",
                "GDD_BROKER=memory\nGDD_CORS_ORIGINS=http://" + OF_THE_LAPTOP);
        for (var profile : PROFILES) {
            depot.append(".env." + profile, "STOCK_SUPPLIER=secret-of-" + profile);
            depot.append("stock/.env." + profile, "STOCK_CARRIER=" + profile);
        }
        return depot;
    }

    /** Another clone, with the same files that git ignores, and no classes. */
    Depot copyTo(Path folder) throws IOException {
        var copy = new Depot(Files.createDirectories(folder).toRealPath());
        for (var file : FileTree.files(root)) {
            var name = root.relativize(file).toString();
            if (!name.contains("target")) {
                FileTree.write(copy.root.resolve(name), Files.readAllBytes(file));
            }
        }
        return copy;
    }

    void letDeskCallStock() throws IOException {
        edit(
                "desk/src/main/java/depot/desk/service/Main.java",
                "return app",
                "depot.stock.StockClient.of(app); $0");
        succeeds("", "", "svc contract");
    }

    void retireDesk() throws IOException {
        for (var module : List.of("desk", "desk-api")) {
            edit("pom.xml", "<module>" + module + "</module>", "");
            for (var file : FileTree.files(root.resolve(module))) {
                Files.delete(file);
            }
        }
    }

    /** Pushes no image, but writes the files as if it had. */
    String push(String profile, String where, String tag) {
        System.setProperty("doudou.image", "unused");
        try {
            return succeeds(profile, where, "svc push -r registry.example/depot -t " + tag);
        } finally {
            System.clearProperty("doudou.image");
        }
    }

    String succeeds(String profile, String where, String line) {
        var run = run(profile, where, line, UnaryOperator.identity(), Ticker.system());
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    String fails(String profile, String where, String line) {
        var run = run(profile, where, line, UnaryOperator.identity(), Ticker.system());
        assertThat(run.status()).as(run.output()).isNotZero();
        return run.output();
    }

    /**
     * @param kubectl changes each call of that program
     */
    CommandRun run(
            String profile,
            String where,
            String line,
            UnaryOperator<Program> kubectl,
            Ticker ticker) {
        return run(Map.of("GDD_ENV", profile), where, line, kubectl, ticker);
    }

    CommandRun run(Map<String, String> variables, String line) {
        return run(variables, "", line, UnaryOperator.identity(), Ticker.system());
    }

    private CommandRun run(
            Map<String, String> variables,
            String where,
            String line,
            UnaryOperator<Program> kubectl,
            Ticker ticker) {
        var shell =
                new RepositoryShell(
                        root,
                        it -> it.command().getFirst().equals("kubectl") ? kubectl.apply(it) : it);
        return CommandRun.of(shell, root.resolve(where), variables, ticker, line.split(" "));
    }

    String read(String file) throws IOException {
        return Files.readString(root.resolve(file));
    }

    void edit(String file, String pattern, String replacement) throws IOException {
        assertThat(read(file)).containsPattern(pattern);
        Files.writeString(root.resolve(file), read(file).replaceFirst(pattern, replacement));
    }

    void append(String file, String line) throws IOException {
        Files.writeString(
                root.resolve(file),
                line + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
