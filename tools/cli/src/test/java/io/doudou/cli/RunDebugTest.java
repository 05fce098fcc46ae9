package io.doudou.cli;

import static com.sun.jdi.request.EventRequest.SUSPEND_ALL;
import static com.sun.jdi.request.EventRequest.SUSPEND_EVENT_THREAD;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.process.Processes;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.spi.ToolProvider;

/**
 * {@code doudou run --debug --ide}. A request passes the gateway and {@code shop}, which the run
 * starts, and ends in {@code stock}, which is started as an IDE does it. There it waits in a
 * transaction for the receiver of an event, while a job holds a lease.
 */
@Timeout(900)
@Tag("thorough")
class RunDebugTest {

    private static final String SHOP = "shop.service.Main";
    private static final String STOCK = "stock.service.Main";
    private static final String AGENT =
            "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=";

    private static final String IMPORTS =
            """
            import io.doudou.app.Application;
            import io.doudou.broker.*;
            import io.doudou.call.CallScope;
            import io.doudou.data.*;
            import io.doudou.job.*;
            import io.doudou.service.*;
            import io.doudou.time.Ticker;
            import java.time.Duration;

            @Service
            interface Shelves {
                String getItem(int id);
            }
            """;

    private static final String SHOP_MAIN =
            """
            @Public
            @Service
            interface Orders {
                String getOrder(int id);
            }

            class Main {
                void main(String[] args) {
                    var app = Application.from(args);
                    var shelves = ShelvesClient.of(app.client("shelves"));
                    Orders orders = id -> CallScope.current()
                            .within(Duration.ofSeconds(1), Ticker.system())
                            .call(() -> shelves.getItem(step(id)));
                    app.serve(OrdersRoutes.of(orders)).run();
                }

                static int step(int id) {
                    return id;
                }
            }
            """;

    private static final String STOCK_MAIN =
            """
            class Main {
                void main(String[] args) {
                    var app = Application.from(args);
                    if (Boolean.getBoolean("ask")) {
                        var left = CallScope.NONE.within(Duration.ZERO, Ticker.system()).remaining(Ticker.system());
                        IO.println("seed " + app.settings().text("GDD_MEM_SEED").orElse("none") + ", left " + left.get());
                        Runtime.getRuntime().halt(0);
                    }
                    var database = app.use(Database.of(app.settings()));
                    app.use(io.doudou.data.lease.JobLeases.in(database));
                    app.job(Job.of("endless", Schedule.every(Duration.ofSeconds(1)), () -> new java.util.concurrent.CountDownLatch(1).await()).onOneNode());
                    app.subscribe("asked", event -> {
                        step(Integer.parseInt(new String(event.message().body())));
                        IO.println(Thread.interrupted() ? "interrupted" : "received");
                    }, SubscriptionOptions.defaults().timeLimit(Duration.ofSeconds(1)));
                    var colour = app.settings().text("COLOUR").orElseThrow();
                    Shelves shelves = id -> database.transaction(Transaction.PLAIN.within(Duration.ofSeconds(1)), () -> {
                        database.unchecked(() -> {
                            app.broker().publish("asked", Message.of("" + id));
                            return id;
                        });
                        database.jdbc(it -> it.createStatement().execute("select 1"));
                        return colour + " " + id;
                    });
                    app.serve(ShelvesRoutes.of(shelves)).run();
                }

                static int step(int id) {
                    return id;
                }
            }

            class OwnTest {
                void main(String[] args) {
                    new Main().main(args);
                }
            }
            """;

    /** As in Spring Boot: the settings are properties, and main returns. */
    private static final String CONTAINER_MAIN =
            """
            class Main {
                void main() {
                    var properties = java.util.Map.of("gdd.host", "127.0.0.1", "gdd.port", "0", "gdd.registry", "memory",
                            "gdd.client.retries", "1", "gdd.db.url", "jdbc:h2:mem:own");
                    var app = Application.with(io.doudou.option.Settings.ofProperties(properties));
                    var values = java.util.stream.Stream.of("GDD_REGISTRY", "GDD_CLIENT_RETRIES", "GDD_DB_URL", "COLOUR")
                            .map(name -> app.settings().text(name).orElse("none")).toList();
                    app.serve(ShelvesRoutes.of(id -> "first " + values)).start();
                    IO.println(values);
                    if (Boolean.getBoolean("ask")) {
                        Runtime.getRuntime().halt(0);
                    }
                }
            }
            """;

    @TempDir Path folder;
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void kill() {
        started.forEach(process -> Processes.awaitEnd(process.destroyForcibly()));
    }

    @Test
    void aBreakpointOutlastsAllTimeoutsAndOnlyTheIdesProgramJoins() throws Exception {
        try (var run =
                start(
                        "--http-request-timeout=1s",
                        "--client-timeout=1s",
                        "--client-attempt-timeout=1s",
                        "--idle-timeout=1s",
                        "--mem-profile=loopback")) {
            try (var stock = startInIde(run);
                    var shop = new Debugger(run.debugger("shop"))) {
                assertThat(run.debugger("shop")).startsWith("127.0.0.1:");
                assertThat(run.children()).hasSize(1);
                assertThat(folder.resolve("stock/data")).isNotEmptyDirectory();

                shop.stopIn(SHOP, "step", SUSPEND_EVENT_THREAD);
                pause(run, shop, Duration.ofSeconds(2));
                // Long enough for gossip to declare it dead.
                stock.stopIn(STOCK, "step", SUSPEND_ALL);
                pause(run, stock, Duration.ofSeconds(10));
                assertThat(folder.resolve("ide.log"))
                        .content()
                        .doesNotContainIgnoringCase("interrupt");
            }

            assertStaysOut(java(classes(), false, "-Dask=true", "stock.service.OwnTest"));
            assertStaysOut(java(classes(), true, "-Dask=true", STOCK));
            assertStaysOut(
                    java(
                            jar(),
                            false,
                            "-Dask=true",
                            AGENT + "127.0.0.1:0",
                            "-Ddoudou.breakpoints=true",
                            "-Ddoudou.run.breakpoints=true",
                            STOCK));
            var command = run.children().getFirst().parent().orElseThrow();
            run.children().forEach(ProcessHandle::destroyForcibly);
            run.kill();
            Processes.awaitEnd(command);
            assertStaysOut(java(classes(), false, "-Dask=true", STOCK));
        }
    }

    @Test
    @Tag("long")
    void aBreakpointLastsOverAMinuteAndTheIdeMayKillItsProgram() throws Exception {
        var minute = Duration.ofSeconds(70);
        try (var run = start()) {
            try (var stock = startInIde(run);
                    var shop = new Debugger(run.debugger("shop"))) {
                stock.stopIn(STOCK, "step", SUSPEND_EVENT_THREAD);
                pause(run, stock, minute);
                stock.stopIn(STOCK, "step", SUSPEND_ALL);
                pause(run, stock, minute);
                shop.stopIn(SHOP, "step", SUSPEND_ALL);
                pause(run, shop, minute);
            }

            assertThat(folder.resolve("ide.log")).content().doesNotContainIgnoringCase("interrupt");
            kill();
            eventually(
                    minute,
                    () ->
                            run.get("shop", "/order?id=1").startsWith("5")
                                    && run.output().contains("no node of"));
            startInIde(run).close();
            assertThat(run.stop()).isZero();
        }
    }

    @Test
    void anApplicationInAContainerJoinsAndASaveRestartsIt() throws Exception {
        for (var name : List.of("shop", "stock")) {
            create(name, CONTAINER_MAIN);
            Files.writeString(folder.resolve(name, ".env"), "COLOUR=green\n");
        }
        CommandRun.succeeding(folder, "run", "--check");
        var values = "[gossip, 4, jdbc:h2:mem:own, green]";
        try (var run =
                new RunningFolder(
                        folder,
                        "--one-process",
                        "--ide",
                        "stock",
                        "--client-retries=4",
                        "--spring.profiles.active=dev")) {
            assertThat(run.get("shop", "/item?id=1")).contains("first " + values);
            assertThat(run.output()).contains("this run sets GDD_BROKER=http");

            var source = folder.resolve("shop/service/src/main/java/shop/service/Main.java");
            FileTree.write(source, Files.readString(source).replace("first", "second"));
            run.awaitLine("restarting the process, because the beans");
            run.awaitResponse("shop", "/item?id=1", "second " + values);

            var inIde = java(classes(), false, "-Dask=true", STOCK).redirectErrorStream(true);
            assertThat(Processes.run(inIde).successfulOutput())
                    .contains(
                            "joining doudou run as stock",
                            "--spring.profiles.active does not reach",
                            values);
        }
    }

    @Test
    void anUnknownServiceIsRefused() {
        CommandRun.succeeding(folder, "svc", "init", "shop");

        assertThat(CommandRun.of(new ProjectShell(), folder, "run", "--ide", "shops").output())
                .contains("--ide names 'shops', but the services are shop");
    }

    @Test
    void debugWithAValueStaysASettingOfThePrograms() {
        var command = new CommandLine(new RunFolder()).setUnmatchedArgumentsAllowed(true);

        assertThat(command.parseArgs("--debug=sql").unmatched()).containsExactly("--GDD_DEBUG=sql");
        assertThat(command.parseArgs("--debug", "on").unmatched())
                .containsExactly("--GDD_DEBUG=on");
        assertThat(command.<RunFolder>getCommand().flags()).isEmpty();
        assertThat(command.parseArgs("--debug", "shop").unmatched()).containsExactly("shop");
        assertThat(command.<RunFolder>getCommand().flags()).containsExactly("--debug");
    }

    /** One request waits at the breakpoint, and another arrives at the end of the pause. */
    private void pause(RunningFolder run, Debugger debugger, Duration time) throws Exception {
        var stopped = order(run, 7);
        assertThat(debugger.awaitStop("id")).isEqualTo("7");
        assertThatThrownBy(
                        () -> stopped.get(time.toSeconds(), TimeUnit.SECONDS), "%s", run.output())
                .isInstanceOf(TimeoutException.class);
        assertThat(members(run)).contains("stock.").doesNotContainIgnoringCase("dead");
        var late = order(run, 8);
        try {
            late.get(300, TimeUnit.MILLISECONDS);
        } catch (TimeoutException waits) {
            // It does if it needs a suspended thread.
        }

        debugger.resume();

        assertThat(stopped.get()).as(run::output).startsWith("200").contains("green 7");
        assertThat(late.get()).as(run::output).startsWith("200").contains("green 8");
    }

    private String members(RunningFolder run) {
        var printed = run.output().replaceFirst("(?s).*doudou (cluster members [^\\n]*).*", "$1");
        return CommandRun.succeeding(folder, printed.split(" ", -1));
    }

    private static Future<String> order(RunningFolder run, int id) {
        var response = new FutureTask<>(() -> run.get("front door", "/order?id=" + id));
        Thread.startVirtualThread(response);
        return response;
    }

    private static void assertStaysOut(ProcessBuilder program) throws Exception {
        assertThat(Processes.run(program).successfulOutput()).contains("seed none, left PT0S");
    }

    private RunningFolder start(String... settings) throws IOException {
        create("shop", SHOP_MAIN);
        create("stock", STOCK_MAIN);
        Files.writeString(folder.resolve("stock/.env"), "GDD_SERVICE_NAME=shelves\nCOLOUR=green\n");
        CommandRun.succeeding(folder, "run", "--check");
        var options = new ArrayList<>(List.of("--debug", "--ide", "stock"));
        options.addAll(List.of(settings));
        return new RunningFolder(folder, options.toArray(String[]::new));
    }

    private void create(String name, String source) throws IOException {
        CommandRun.succeeding(folder, "svc", "init", name);
        FileTree.write(
                folder.resolve(name, "service/src/main/java", name, "service/Main.java"),
                "package " + name + ".service;\n" + IMPORTS + source);
        ProjectShell.listLibraries(folder.resolve(name).toRealPath());
    }

    private Debugger startInIde(RunningFolder run) throws Exception {
        run.awaitLine("start " + STOCK + " in your IDE");
        var address = "127.0.0.1:" + FreePort.find();
        var log = folder.resolve("ide.log");
        var program =
                java(classes(), false, AGENT + address, STOCK)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        started.add(program);
        eventually(
                Duration.ofMinutes(3),
                () -> !program.isAlive() || Files.readString(log).contains("listening on"));
        assertThat(log).content().contains("joining doudou run as stock", "listening on");
        run.awaitResponse("front door", "/order?id=1", "green 1");
        return new Debugger(address);
    }

    private Path classes() {
        return folder.resolve("stock/service/target/classes");
    }

    private Path jar() {
        var jar = classes().resolveSibling("stock.jar");
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", classes().toString(), ".");
        return jar;
    }

    /** A JVM without settings, in another folder than that of the service. */
    private ProcessBuilder java(Path classes, boolean hasJunit, String... words) {
        var path = new ArrayList<>(List.of(classes.toString()));
        ProjectTests.LIBRARIES.stream()
                .filter(it -> hasJunit || !it.getFileName().toString().startsWith("junit"))
                .filter(it -> !it.endsWith("test-classes"))
                .forEach(it -> path.add(it.toString()));
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder =
                new ProcessBuilder(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        String.join(File.pathSeparator, path));
        builder.command().addAll(List.of(words));
        builder.environment().keySet().removeIf(name -> name.startsWith("GDD_"));
        return builder.directory(folder.toFile());
    }
}
