package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Maven;
import io.doudou.cli.project.Reactor;
import io.doudou.cli.project.Repository;
import io.doudou.cli.project.RepositoryBuild;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.watch.Changes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Builds and runs the services of a folder, and follows their files. One thread uses it. */
public final class RunningSystem implements AutoCloseable {

    private final Path folder;
    private final RunOptions options;
    private final Shell shell;
    private final Terminal terminal;
    private final String doudouVersion;
    private final Javac javac = new Javac();
    private final MergedLog log;
    private final Path work;
    private final CodeCopies copies;
    private final AtomicBoolean isWarm = new AtomicBoolean();

    /** The libraries of each service in its last good build, which a wrong POM does not change. */
    private final Map<String, List<Path>> jars = new HashMap<>();

    /** The services whose newest settings have not been loaded, or whose last build failed. */
    private final Set<String> mustReload = new HashSet<>();

    private volatile Plan plan;
    private volatile RepositoryBuild build;

    /**
     * Finds the services.
     *
     * @param doudouVersion the version of this generator
     * @throws Failure when there is none
     */
    public RunningSystem(
            Path folder, RunOptions options, Shell shell, Terminal terminal, String doudouVersion) {
        this.options = options;
        this.shell = shell;
        this.terminal = terminal;
        this.doudouVersion = doudouVersion;
        this.log = new MergedLog(terminal);
        try {
            // Maven names the classes of modules by their real paths.
            this.folder = folder.toRealPath();
            this.plan = Plan.of(this.folder, options.nodes());
            this.work = Files.createTempDirectory("doudou-run-").toRealPath();
        } catch (IOException broken) {
            throw new Failure("cannot prepare the run: " + broken, broken);
        }
        this.copies = new CodeCopies(work);
        this.build = newBuild();
    }

    private RepositoryBuild newBuild() {
        var reactor = new Reactor(plan.repository(), new Maven(shell), work);
        return new RepositoryBuild(
                plan.repository(),
                reactor,
                javac,
                terminal,
                line -> terminal.detail(Printable.withTabs(line)),
                doudouVersion);
    }

    /**
     * Builds all services.
     *
     * @throws Failure when one does not compile
     */
    public void check() {
        build.update(plan.services().stream().map(LocalService::module).toList(), () -> {});
        var broken =
                plan.services().stream()
                        .filter(service -> !build.errors(service.module()).isEmpty())
                        .map(LocalService::name)
                        .toList();
        if (!broken.isEmpty()) {
            throw new Failure("these services do not compile: " + String.join(", ", broken));
        }
    }

    /** Starts the services and updates them, until the thread is interrupted; then stops them. */
    public void run() throws InterruptedException {
        introduce();
        try (var ports = Ports.claim(options.port());
                var _ = new OwnLog(log)) {
            var cluster = new ClusterSettings(folder, options, ports);
            var launcher = new Launcher(folder, options, cluster, shell, work);
            try (var own = new OwnNodes(cluster, work.resolve("console"));
                    var nodes = new Nodes(launcher, log, all -> settled(own, cluster, all))) {
                follow(new Parts(launcher, own, nodes));
            }
        } catch (InterruptedException stopped) {
            terminal.line(terminal.dim("doudou: stopped"));
            throw stopped;
        }
    }

    private record Parts(Launcher launcher, OwnNodes own, Nodes nodes) {}

    private void introduce() {
        var names = plan.services().stream().map(LocalService::name).toList();
        say("running " + String.join(", ", names));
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

    private void say(String text) {
        terminal.line(terminal.dim("doudou: " + Printable.of(text)));
    }

    private void follow(Parts parts) throws InterruptedException {
        var changes = watch();
        try {
            update(parts, plan.services());
            parts.own().awaitConsole();
            parts.nodes().open();
            while (!Thread.interrupted()) {
                var files = changes.next();
                say("changed " + summary(files));
                try {
                    var hasNewPom = files.stream().anyMatch(file -> file.endsWith("pom.xml"));
                    if (hasNewPom) {
                        planAgain();
                        var older = changes;
                        changes = watch();
                        older.close();
                    }
                    files.stream().filter(Plan::isSettingsFile).forEach(this::settingsChanged);
                    update(parts, hasNewPom ? plan.services() : plan.affectedBy(files));
                } catch (Failure failure) {
                    terminal.failure(failure.message());
                    failure.details().forEach(terminal::detail);
                } catch (UncheckedIOException failure) {
                    // Files come and go while Git switches branches; another change follows.
                    terminal.failure("cannot build: " + failure.getCause());
                }
            }
            throw new InterruptedException();
        } finally {
            changes.close();
        }
    }

    private Changes watch() {
        var folders =
                plan.services().stream()
                        .flatMap(service -> Stream.of(service.home(), service.home().resolve("..")))
                        .map(Path::normalize)
                        .distinct()
                        .toList();
        return new Changes(
                plan.repository().whole(),
                () ->
                        Stream.concat(
                                folders.stream()
                                        .filter(Files::isReadable)
                                        .flatMap(Changes::settingsFiles),
                                Repository.projectFolders(folder).stream()
                                        .map(project -> project.resolve("pom.xml"))));
    }

    private static String summary(Set<Path> files) {
        var names = files.stream().map(file -> file.getFileName().toString()).distinct().toList();
        return names.size() <= 3
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, 3)) + " and " + (names.size() - 3) + " more";
    }

    private void planAgain() {
        var before = plan.services().stream().map(LocalService::name).toList();
        plan = Plan.of(folder, options.nodes());
        build = newBuild();
        if (!plan.services().stream().map(LocalService::name).toList().equals(before)) {
            introduce();
        }
    }

    private void settingsChanged(Path file) {
        plan.affectedBy(List.of(file)).forEach(service -> mustReload.add(service.name()));
    }

    /** Builds some services and reloads those whose code has changed. */
    private void update(Parts parts, List<LocalService> affected) throws InterruptedException {
        var open = new ArrayList<>(affected);
        parts.nodes().hold(affected);
        try {
            synchronized (javac) {
                var programs = affected.stream().map(LocalService::module).toList();
                build.update(programs, () -> loadEarly(parts, open));
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            load(parts, open);
            open.forEach(service -> reportErrors(parts.nodes(), service));
        } finally {
            parts.nodes().release(affected);
        }
    }

    /** At the start all wait for Maven, so that no service misses another that it calls. */
    private void loadEarly(Parts parts, List<LocalService> open) {
        if (!jars.isEmpty()) {
            load(parts, open);
        }
    }

    /** Loads the services that are built, and removes them from the list. */
    private void load(Parts parts, List<LocalService> open) {
        var built = new HashMap<String, LiveCommand.Load>();
        for (var service : open) {
            var module = service.module();
            if (build.isBuilt(module)) {
                var classes = copies.of(service.name(), build.classes(module));
                built.put(
                        service.name(),
                        new LiveCommand.Load(module.mainClass().orElseThrow(), classes));
                jars.put(service.name(), build.jars(module));
            }
        }
        open.removeIf(service -> built.containsKey(service.name()));
        var layouts =
                parts.launcher()
                        .layouts(plan.services(), it -> jars.getOrDefault(it.name(), List.of()));
        var forced = new HashSet<>(mustReload);
        forced.retainAll(built.keySet());
        parts.nodes().update(plan.services(), layouts, built, forced);
        mustReload.removeAll(forced);
    }

    private void reportErrors(Nodes nodes, LocalService service) {
        var errors = build.errors(service.module());
        if (!errors.isEmpty()) {
            // A reload takes the errors off its pages, even if the code is then as it was.
            mustReload.add(service.name());
            var rest =
                    nodes.showErrors(service, errors)
                            ? "its previous code stays live"
                            : "it starts when a save fixes that";
            terminal.failure(Printable.of(service.name()) + " does not compile; " + rest);
        }
    }

    private void settled(OwnNodes own, ClusterSettings cluster, Map<String, String> statuses) {
        var entrances = new LinkedHashMap<String, String>();
        Optional.ofNullable(statuses.get(ClusterSettings.frontDoor(plan.services())))
                .ifPresent(address -> entrances.put(OwnNodes.FRONT_DOOR, address));
        entrances.putAll(own.addresses());
        new AddressTable(terminal).print(statuses, entrances, cluster.clusterOptions());
        if (!isWarm.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("warm-up").start(this::warmUp);
        }
    }

    /** The first compilation is slow, so it is done before the first save, after the start. */
    private void warmUp() {
        for (var service : plan.services()) {
            synchronized (javac) {
                try {
                    build.warmUp(service.module());
                } catch (Failure | UncheckedIOException changedMeanwhile) {
                    return; // The build of that change reports it.
                }
            }
        }
    }

    @Override
    public void close() {
        synchronized (javac) {
            javac.close();
        }
        try {
            FileTree.delete(work);
        } catch (IOException broken) {
            terminal.warning("cannot remove " + work + ": " + broken.getMessage());
        }
    }
}
