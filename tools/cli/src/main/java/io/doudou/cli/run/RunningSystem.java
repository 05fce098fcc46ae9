package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.DevelopmentDatabases;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.time.Breakpoints;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the services of a folder with their console, and prints their addresses. One thread uses it.
 */
public final class RunningSystem implements AutoCloseable {

    /** How long newer code waits for a start before it counts as hanging. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    private final Path folder;
    private final RunOptions options;
    private final Shell shell;
    private final Terminal terminal;
    private final ReloadLoop loop;
    private final DerivedSettings derived;
    private final LocalDatabases databases;
    private final MergedLog log;
    private final AddressTable table;
    private final BlockingQueue<Map<String, String>> firstAddresses = new ArrayBlockingQueue<>(1);
    private final AtomicBoolean hasSettled = new AtomicBoolean();

    /**
     * Finds the services.
     *
     * @param doudouVersion the version of this generator
     * @throws Failure when there is none
     */
    public RunningSystem(
            Path folder, RunOptions options, Shell shell, Terminal terminal, String doudouVersion) {
        this.shell = shell;
        this.terminal = terminal;
        this.table = new AddressTable(terminal);
        this.log = new MergedLog(terminal);
        this.loop =
                new ReloadLoop(
                        folder,
                        real ->
                                Plan.of(
                                        new EarlierDefaults(real, terminal).repository(shell),
                                        options.nodes()),
                        this::isInIde,
                        shell,
                        terminal,
                        doudouVersion);
        this.folder = loop.folder();
        this.options =
                new EarlierDefaults(this.folder, terminal)
                        .options(options, loop.plan().repository());
        this.derived = new DerivedSettings(this.folder, this.options, terminal);
        this.databases = new LocalDatabases(shell, terminal, options.environment(), doudouVersion);
    }

    private boolean isInIde(LocalService service) {
        return options.isInIde(service);
    }

    /**
     * Builds all services.
     *
     * @throws Failure when one does not compile
     */
    public void check() {
        loop.plan().requireServices("--ide", options.ide());
        loop.check();
        derived.check();
    }

    /** Starts the services and updates them, until the thread is interrupted; then stops them. */
    public void run() throws InterruptedException {
        run(Optional.empty());
    }

    /** Uses a system once all its nodes have started or failed. */
    @FunctionalInterface
    public interface Visitor {

        /**
         * @param addresses of the nodes by their names, and of the {@code console}
         * @return whether the system is to keep running
         */
        boolean visit(Map<String, String> addresses) throws InterruptedException;
    }

    /** As {@link #run()}, but a visitor uses the system first, and may stop it. */
    public void run(Visitor visitor) throws InterruptedException {
        run(Optional.of(visitor));
    }

    private void run(Optional<Visitor> visitor) throws InterruptedException {
        loop.plan().requireServices("--ide", options.ide());
        introduce();
        prepareDebugging();
        try (var ports = Ports.claim(options.port());
                var _ = new OwnLog(log)) {
            var cluster = new ClusterSettings(folder, options, ports, derived);
            var launcher = new Launcher(folder, options, cluster, shell, loop.work());
            try (var ide = new IdeServices(options, cluster);
                    var own = new OwnNodes(cluster, loop.work().resolve("console"), log);
                    var nodes =
                            new Nodes(
                                    launcher,
                                    log,
                                    START_TIMEOUT,
                                    all -> settled(own, cluster, all, rows(all, launcher, ide)))) {
                var parts =
                        new ClusterRunner.Parts(
                                cluster,
                                launcher,
                                ide,
                                own,
                                nodes,
                                derived,
                                new RunDatabases(
                                        databases,
                                        new DevelopmentDatabases(
                                                databases, terminal, options.environment()),
                                        options::settingsIn));
                var runner =
                        new ClusterRunner(loop.plan(), parts, options, terminal, this::introduce);
                loop.start(runner);
                ConsoleAddress.announce(folder, own.awaitConsole());
                NodeAddresses.announce(folder, loop.plan().services(), ide.statuses());
                nodes.open();
                if (visitor.isEmpty() || visitor.get().visit(firstAddresses.take())) {
                    loop.follow(runner);
                }
            }
        } catch (InterruptedException stopped) {
            terminal.line(terminal.dim("doudou: stopped"));
            throw stopped;
        }
    }

    private void introduce() {
        var plan = loop.plan();
        var names = options.started(plan.services()).stream().map(LocalService::name).toList();
        say("running " + (names.isEmpty() ? "the console" : String.join(", ", names)));
        plan.notes().forEach(this::say);
        log.add(options.oneProcess() ? Launcher.SHARED : OwnLog.NAME);
        for (var service : plan.services()) {
            service.nodeNames().forEach(log::add);
            var home = service.home();
            if (Files.exists(home.resolve(".env.example")) && !Files.exists(home.resolve(".env"))) {
                terminal.warning(
                        service.name() + " has no .env; copy its .env.example to use that");
            }
        }
    }

    private void prepareDebugging() {
        if (options.expectsBreakpoints()) {
            Breakpoints.expect(); // For the gateway and the console.
            say(Debugging.NOTICE);
        }
        for (var name : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            if (options.environment().getOrDefault(name, "").contains("jdwp")) {
                terminal.warning(
                        name
                                + " gives all processes the same debugger options; remove them, and"
                                + " use --debug");
            }
        }
    }

    private void say(String text) {
        terminal.line(terminal.dim("doudou: " + Printable.of(text)));
    }

    private static Map<String, String> rows(
            Map<String, String> statuses, Launcher launcher, IdeServices ide) {
        var rows = new LinkedHashMap<>(statuses);
        rows.replaceAll((node, status) ->
                status + launcher.debugger(node).map("  debugger "::concat).orElse(""));
        rows.putAll(ide.statuses());
        return rows;
    }

    private void settled(
            OwnNodes own,
            ClusterSettings cluster,
            Map<String, String> statuses,
            Map<String, String> rows) {
        var entrances = new LinkedHashMap<String, String>();
        Optional.ofNullable(statuses.get(ClusterSettings.frontDoor(loop.plan().services())))
                .ifPresent(address -> entrances.put(OwnNodes.FRONT_DOOR, address));
        entrances.putAll(own.addresses());
        NodeAddresses.announce(folder, loop.plan().services(), rows);
        table.print(rows, entrances, cluster.clusterOptions());
        if (!hasSettled.getAndSet(true)) {
            var all = new HashMap<>(statuses);
            all.putAll(entrances);
            firstAddresses.add(all);
            loop.beginWarmUp();
        }
    }

    @Override
    public void close() {
        databases.close();
        loop.close();
    }
}
