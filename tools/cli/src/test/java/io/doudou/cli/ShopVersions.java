package io.doudou.cli;

import static io.doudou.testkit.Eventually.eventually;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.cli.events.ManagementClient;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Projects with versions of two services, and their nodes in this process, which gossip on the
 * loopback address.
 */
final class ShopVersions implements AutoCloseable {

    private static final String POM =
            """
            <project>
              <parent><groupId>io.doudou</groupId><artifactId>doudou-parent</artifactId><version>%s</version></parent>
              <artifactId>shop</artifactId>
              <version>1.4</version>
              <properties><doudou.main>shop.Main</doudou.main></properties>
            </project>
            """;

    private static final Map<String, String> SOURCES =
            Map.of(
                    "Orders",
                    "@Service(\"orders\") public interface Orders { record Order(long"
                            + " cents) {} Order getOrder(long id); }",
                    "Row",
                    "@jakarta.persistence.Table(name = \"payment\") public record"
                        + " Row(@jakarta.persistence.Id int id, @jakarta.persistence.Column(length"
                        + " = 9) String payer) {}",
                    "Billing",
                    "@Service(\"billing\") public interface Billing { long getTotal(); }",
                    "Sales",
                    "public interface Sales { record Sale(long price) {} @Topic(\"sales\")"
                            + " void sold(Sale sale); }");

    /** Serves orders, and publishes sales. */
    static final String ORDERS =
            """
            app.serve(OrdersRoutes.of(id -> null));
            SalesTopics.publisher(app.broker());
            """;

    /** Calls orders, never finishes a sale, and may publish one without the interface. */
    static final String BILLING =
            """
            Orders orders = OrdersClient.of(app);
            java.util.function.Consumer<io.doudou.broker.Message> sell = it -> app.broker().publish("sales", it);
            app.serve(BillingRoutes.of(() -> orders.getOrder(7).hashCode()));
            app.subscribe(SalesTopics.of(sale -> { throw new io.doudou.fault.Unreachable("down"); })
                    .queue("mailer").options(usual -> usual.drain(java.time.Duration.ZERO)));
            """;

    private final Path folder;
    private final int seedPort = FreePort.find();
    private final List<Application> nodes = new ArrayList<>();
    private final Map<Path, URLClassLoader> loaders = new HashMap<>();

    ShopVersions(Path folder) {
        this.folder = folder;
    }

    Path project(String wiring) throws IOException {
        return project(wiring, "", "");
    }

    /** A new project in whose sources one text is replaced. */
    Path project(String wiring, String from, String to) throws IOException {
        var project =
                Files.createDirectory(Files.createTempDirectory(folder, "version").resolve("shop"));
        Files.writeString(project.resolve("pom.xml"), POM.formatted(Version.number()));
        write(project, wiring, from, to);
        ProjectShell.listLibraries(project);
        return project;
    }

    static void write(Path project, String wiring, String from, String to) throws IOException {
        var sources = new HashMap<>(SOURCES);
        sources.put(
                "Main",
                "public class Main { public static void wire(io.doudou.app.Application app) { %s } }"
                        .formatted(wiring));
        for (var source : sources.entrySet()) {
            var text =
                    "package shop; import io.doudou.service.*; "
                            + source.getValue().replace(from, to);
            FileTree.write(
                    project.resolve("src/main/java/shop/" + source.getKey() + ".java"),
                    text.getBytes(UTF_8));
        }
    }

    static Service build(Path project) {
        var terminal = CommandRun.terminal(new StringWriter());
        return new ServiceBuild(
                        new CommandContext(
                                terminal, new ProjectShell(), project, Map.of(), Ticker.system()))
                .run();
    }

    /** Builds a project for {@link #start}, and returns the folder of its classes. */
    Path load(Path project) throws IOException {
        var classes = build(project).module().classes();
        var urls = new URL[] {classes.toUri().toURL()};
        loaders.put(project, new URLClassLoader(urls, getClass().getClassLoader()));
        return classes;
    }

    Application start(Path project, Map<String, String> more) throws Exception {
        if (!loaders.containsKey(project)) {
            load(project);
        }
        var settings =
                new HashMap<>(
                        Map.of(
                                "GDD_MANAGE_ENABLE",
                                "true",
                                "GDD_MANAGE_USER",
                                "ada",
                                "GDD_MANAGE_PASS",
                                "correct horse",
                                "GDD_MANAGE_PEER_TIMEOUT",
                                "1m",
                                "GDD_REGISTRY",
                                "gossip",
                                "GDD_MEM_BIND",
                                "127.0.0.1"));
        settings.putAll(
                nodes.isEmpty()
                        ? Map.of("GDD_MEM_PORT", "" + seedPort)
                        : Map.of("GDD_MEM_SEED", "127.0.0.1:" + seedPort));
        settings.put("GDD_SERVICE_VERSION", "1.4");
        settings.putAll(more);
        var node = Application.onFreePort(Settings.load(new String[0], settings, folder));
        nodes.add(node);
        loaders.get(project)
                .loadClass("shop.Main")
                .getMethod("wire", Application.class)
                .invoke(null, node);
        node.start();
        if (nodes.getFirst().settings().text("GDD_MANAGE_ENABLE").orElseThrow().equals("true")) {
            awaitKnownToSeed(node);
        }
        return node;
    }

    /** A node registers after it has joined, and later nodes learn only what the seed knows. */
    private void awaitKnownToSeed(Application node) {
        var seed =
                new ManagementClient(
                        nodes.getFirst().address(),
                        ManagementClient.login("", "ada", "correct horse"));
        eventually(() ->
                seed.send("GET", "/registry.json", List.of()).compact().contains(node.address()));
    }

    /** Asks the node that has joined last, and so knows all others. */
    CommandRun canDeploy(Path project, String... options) {
        var login = Map.of("GDD_MANAGE_USER", "ada", "GDD_MANAGE_PASS", "correct horse");
        var words =
                Stream.concat(
                        Stream.of("svc", "can-deploy", "--node", address()), Stream.of(options));
        return CommandRun.of(
                new ProjectShell(), project, login, Ticker.system(), words.toArray(String[]::new));
    }

    String address() {
        return nodes.getLast().address();
    }

    @Override
    public void close() throws IOException {
        try (var closing = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.forEach(node -> closing.execute(node::close));
        }
        for (var loader : loaders.values()) {
            loader.close();
        }
    }
}
