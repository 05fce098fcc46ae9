package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.project.Compilers;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.MixedBuild;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.ProgramBuild;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Builds the services of a plan, again after each save, and gives their code to a {@link Runner}.
 * One thread uses it, but any may call {@link #plan} and {@link #beginWarmUp}.
 */
final class ReloadLoop implements AutoCloseable {

    private final Path folder;
    private final Function<Path, Plan> planner;
    private final Predicate<LocalService> isLeftOut;
    private final Shell shell;
    private final Terminal terminal;
    private final Compilers compilers;

    /** Guards the compilers. Fair, so that a save does not wait for the warm-up of all services. */
    private final Lock compiling = new ReentrantLock(true);

    private final Path work;
    private final CodeCopies copies;
    private final ReplacedJars jars = new ReplacedJars();
    private final WatchedFiles watched;
    private final Thread warmUp =
            Thread.ofPlatform().daemon().name("warm-up").unstarted(this::warmUp);
    private boolean hasLoaded;
    private volatile Plan plan;
    private volatile ProgramBuild build;

    /**
     * Finds the services, and begins to watch their files.
     *
     * @param planner finds the services of a folder, also after each change of a build file
     * @param isLeftOut whether another tool builds a service
     * @param doudouVersion the version of this generator
     * @throws Failure when there is no service
     */
    ReloadLoop(
            Path folder,
            Function<Path, Plan> planner,
            Predicate<LocalService> isLeftOut,
            Shell shell,
            Terminal terminal,
            String doudouVersion) {
        this.planner = planner;
        this.isLeftOut = isLeftOut;
        this.shell = shell;
        this.terminal = terminal;
        this.compilers = new Compilers(doudouVersion);
        try {
            // Maven names the classes of modules by their real paths.
            this.folder = folder.toRealPath();
            this.plan = planner.apply(this.folder);
            this.work = Files.createTempDirectory("doudou-run-").toRealPath();
        } catch (IOException broken) {
            throw new Failure("cannot prepare the run: " + broken, broken);
        }
        this.copies = new CodeCopies(work);
        this.build = newBuild();
        this.watched =
                new WatchedFiles(
                        this.folder, plan, () -> jars.warnings().forEach(terminal::warning));
    }

    private ProgramBuild newBuild() {
        return new MixedBuild(
                plan.repository(),
                shell,
                work,
                compilers,
                terminal,
                line -> terminal.detail(Printable.withTabs(line)));
    }

    /** The real path of the folder in which the command runs. */
    Path folder() {
        return folder;
    }

    /** A folder for temporary files, until the loop is closed. */
    Path work() {
        return work;
    }

    Plan plan() {
        return plan;
    }

    /**
     * Builds all services.
     *
     * @throws Failure when one does not compile
     */
    void check() {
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

    /** Builds all services, and loads those that compile. */
    void start(Runner runner) throws InterruptedException {
        update(runner, plan.services());
    }

    /** Builds and loads each save, until the thread is interrupted. */
    void follow(Runner runner) throws InterruptedException {
        // The files of an update that failed are part of the next.
        var files = new HashSet<Path>();
        while (!Thread.interrupted()) {
            runner.idle();
            var saved = watched.next(runner::saving);
            terminal.line(terminal.dim("doudou: changed " + Printable.of(summary(saved))));
            files.addAll(saved);
            compiling.lockInterruptibly();
            try {
                build.changed(saved);
                rebuild(runner, files);
                files.clear();
            } catch (Failure failure) {
                failure.print(terminal);
                runner.saveFailed(failure.message());
            } catch (UncheckedIOException failure) {
                // Files come and go while Git switches branches, and another change follows.
                var reason = "cannot build: " + failure.getCause();
                terminal.failure(reason);
                runner.saveFailed(reason);
            } finally {
                compiling.unlock();
            }
        }
        throw new InterruptedException();
    }

    /** Names the first of the changed files, for a line of the log. */
    private static String summary(Set<Path> files) {
        var names = files.stream().map(file -> file.getFileName().toString()).distinct().toList();
        return names.size() <= 3
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, 3)) + " and " + (names.size() - 3) + " more";
    }

    private void rebuild(Runner runner, Set<Path> files) throws InterruptedException {
        var hasNewBuild = files.stream().anyMatch(plan.repository().buildFiles()::contains);
        if (hasNewBuild) {
            plan = planner.apply(folder);
            build = newBuild();
            runner.planChanged(plan);
            watched.follow(plan);
        }
        files.stream().filter(Plan::isSettingsFile).forEach(runner::settingsChanged);
        update(runner, hasNewBuild ? plan.services() : plan.affectedBy(files));
    }

    private void update(Runner runner, List<LocalService> affected) throws InterruptedException {
        var open = new ArrayList<>(affected);
        open.removeIf(isLeftOut);
        runner.hold(affected);
        try {
            var targets = open.stream().flatMap(it -> plan.targets(it).stream()).toList();
            build.update(targets, () -> loadEarly(runner, open));
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            load(runner, open);
            open.forEach(service -> showErrors(runner, service));
        } finally {
            runner.release(affected);
        }
    }

    /** At the start all wait for Maven, so that no service misses another that it calls. */
    private void loadEarly(Runner runner, List<LocalService> open) {
        if (hasLoaded) {
            load(runner, open);
        }
    }

    /** Loads the services that are built, and removes them from the list. */
    private void load(Runner runner, List<LocalService> open) {
        var built = new HashMap<String, Runner.Code>();
        for (var service : open) {
            if (plan.targets(service).stream().allMatch(build::isBuilt)) {
                built.put(service.name(), code(service));
                hasLoaded = true;
            }
        }
        open.removeIf(service -> built.containsKey(service.name()));
        runner.load(built);
    }

    private Runner.Code code(LocalService service) {
        var module = service.module();
        var classes = copies.of(service.name(), build.classes(module));
        var load = new LiveCommand.Load(module.mainClass().orElseThrow(), classes);
        var libraries = build.jars(module);
        jars.use(libraries);
        return new Runner.Code(load, libraries);
    }

    private void showErrors(Runner runner, LocalService service) {
        plan.targets(service).stream()
                .map(build::errors)
                .filter(errors -> !errors.isEmpty())
                .findFirst()
                .ifPresent(errors -> runner.showErrors(service, errors));
    }

    /**
     * The first compilation is slow, so it is done before the first save. Call it once, after
     * {@link #start}.
     */
    void beginWarmUp() {
        warmUp.start();
    }

    private void warmUp() {
        var programs =
                plan.services().stream()
                        .filter(isLeftOut.negate())
                        .map(LocalService::module)
                        .toList();
        var current = build;
        try {
            programs.forEach(program -> warmUp(current, program));
            programs.forEach(current::findProcessors);
            programs.forEach(program -> warmUp(current, program));
        } catch (Failure | UncheckedIOException changedMeanwhile) {
            // The build of that change reports it.
        }
    }

    private void warmUp(ProgramBuild current, Module program) {
        compiling.lock();
        try {
            if (!Thread.currentThread().isInterrupted()) {
                current.warmUp(program);
            }
        } finally {
            compiling.unlock();
        }
    }

    @Override
    public void close() {
        watched.close();
        compiling.lock();
        try {
            // Ends its Maven, if one runs. An interrupted compiler would print a stack trace.
            warmUp.interrupt();
            compilers.close();
        } finally {
            compiling.unlock();
        }
        try {
            FileTree.delete(work);
        } catch (IOException broken) {
            terminal.warning("cannot remove " + work + ": " + broken.getMessage());
        }
    }
}
