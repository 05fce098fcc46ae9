package io.doudou.cli.watch;

import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.project.Build;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.project.Maven;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs a service and replaces its code whenever a source changes. This process compiles the change,
 * and the service process loads it while its port stays open. Not thread-safe; the thread that
 * watches files only tells the service process to delay requests.
 */
public final class WatchedService implements AutoCloseable {

    private final Shell shell;
    private final Terminal terminal;
    private final List<String> arguments;
    private final String doudouVersion;
    private final Javac javac = new Javac();
    private Project project;
    private Map<Module, Libraries> libraries;
    private Changes changes;
    private volatile Optional<LiveProcess> live = Optional.empty();
    private int version;

    /**
     * @param arguments the command line of the service
     * @param doudouVersion the version of this generator
     */
    public WatchedService(
            Project project,
            Shell shell,
            Terminal terminal,
            List<String> arguments,
            String doudouVersion) {
        this.project = project;
        this.shell = shell;
        this.terminal = terminal;
        this.arguments = arguments;
        this.doudouVersion = doudouVersion;
        this.libraries = new Maven(shell).libraries(project, terminal);
        this.changes = changes();
    }

    private Changes changes() {
        return new Changes(project, () -> send(new LiveCommand.Hold()));
    }

    /** Starts the service, and updates it until the thread is interrupted. */
    public void run() throws InterruptedException {
        try (var step = terminal.step("Compiling")) {
            compileAndLoad();
            step.done();
        }
        if (live.isPresent()) {
            warmUp();
        }
        while (!Thread.interrupted()) {
            var files = changes.next();
            try {
                rebuild(files);
            } catch (Failure failure) {
                failure.print(terminal);
                send(new LiveCommand.Problem(failure.message()));
                send(new LiveCommand.Release());
            }
        }
    }

    private void warmUp() {
        try {
            if (Build.isPlain(project, doudouVersion)) {
                new Build(project, libraries, javac).warmUp();
            }
        } catch (Failure changedMeanwhile) {
            terminal.warning(changedMeanwhile.message());
        }
    }

    private void rebuild(Set<Path> files) {
        terminal.line(terminal.dim("doudou: changed " + ChangedFiles.summary(files)));
        if (files.stream().anyMatch(file -> file.endsWith("pom.xml"))) {
            readProjectAgain();
        }
        compileAndLoad();
    }

    private void readProjectAgain() {
        var changed = Project.containing(project.home()).service(project.home());
        libraries = new Maven(shell).libraries(changed, terminal);
        project = changed; // Not before, so that a wrong POM leaves both as they were.
        changes.close();
        changes = changes();
    }

    private void compileAndLoad() {
        var errors = compile();
        if (errors.isEmpty()) {
            load();
            return;
        }
        errors.forEach(terminal::detail);
        terminal.failure(
                live.isPresent()
                        ? "it does not compile; the previous code stays live"
                        : "it does not compile; waiting for a change");
        send(new LiveCommand.Problem(String.join("\n", errors)));
        send(new LiveCommand.Release());
    }

    /** Returns the errors. Maven takes seconds longer, but supports every POM. */
    private List<String> compile() {
        try {
            if (Build.isPlain(project, doudouVersion)) {
                return new Build(project, libraries, javac).update().report(project, terminal);
            }
            Build.withMaven(project, new Maven(shell));
            return List.of();
        } catch (Failure failure) {
            return failure.details().isEmpty() ? List.of(failure.message()) : failure.details();
        }
    }

    private void load() {
        var service = Service.of(project, libraries);
        if (live.filter(it -> it.isAlive() && it.hasJars(service.jars())).isEmpty()) {
            live.ifPresent(LiveProcess::close);
            live = Optional.of(started(service));
        }
        send(new LiveCommand.Load(service.mainClass(), copied(service)));
    }

    private LiveProcess started(Service service) {
        return LiveProcess.start(
                project.home(),
                service.jars(),
                work(),
                program -> shell.start(program.with(arguments)));
    }

    private void send(LiveCommand command) {
        live.ifPresent(it -> it.send(command));
    }

    private Path work() {
        return project.program().folder().resolve("target/doudou/live");
    }

    /**
     * Copies the classes for one version, so that the next compilation does not change classes that
     * are in use.
     */
    private List<String> copied(Service service) {
        version++;
        var target = work().resolve("code-" + version);
        try {
            FileTree.delete(target);
            FileTree.delete(work().resolve("code-" + (version - 2)));
            var folders = new ArrayList<String>();
            for (var classes : service.ownClasses()) {
                var folder = target.resolve(String.valueOf(folders.size()));
                FileTree.copy(classes, folder);
                folders.add(folder.toString());
            }
            return folders;
        } catch (IOException broken) {
            throw new Failure("cannot copy the classes: " + broken.getMessage(), broken);
        }
    }

    /** Stops the service gracefully. */
    @Override
    public void close() {
        live.ifPresent(LiveProcess::close);
        changes.close();
        javac.close();
    }
}
