package io.doudou.app;

import io.doudou.hosted.ProgramLoader;
import io.doudou.option.Settings;
import io.doudou.registry.Registry;
import io.doudou.wiring.SystemProgram;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/** One program of {@link OneProcess}, with its classes and its main thread. Thread-safe. */
final class HostedProgram {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /** After this time, a program says for which other one it waits. */
    private static final Duration SILENT_WAIT = Duration.ofSeconds(30);

    /** A program does something that would concern the others. */
    static final class Refusal extends IllegalStateException {

        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    /** Ends a start that waits for others, after a signal or the failure of one of them. */
    private static final class Abandoned extends IllegalStateException {

        private static final long serialVersionUID = 1;
    }

    private final SystemProgram model;
    private final Path jar;
    private final ProcessParts process;
    private final List<HostedProgram> callees;
    private final List<HostedProgram> behind;
    private final Classes classes;
    private final Thread main;
    private final AtomicBoolean isLaunched = new AtomicBoolean();

    /** Ends with the start, however that has ended. */
    private final CountDownLatch settled = new CountDownLatch(1);

    private volatile @Nullable Application application;
    private volatile boolean hasStarted;
    private volatile boolean isStopExpected;
    private volatile boolean endsWithStop;

    /**
     * @param callees start before it, because its {@code main} may call them
     * @param behind for the gateway, all other programs
     */
    HostedProgram(
            SystemProgram model,
            Path jar,
            ProcessParts process,
            List<HostedProgram> callees,
            List<HostedProgram> behind) {
        this.model = model;
        this.jar = jar;
        this.process = process;
        this.callees = callees;
        this.behind = behind;
        this.classes = new Classes(this);
        this.main = thread("main", this::runMain);
    }

    /** The program for which the calling thread works; null unless programs share the process. */
    static @Nullable HostedProgram running() {
        return ProgramLoader.current() instanceof Classes own ? own.owner : null;
    }

    private Thread thread(String name, Runnable task) {
        var thread = Thread.ofPlatform().name(name).unstarted(task);
        thread.setContextClassLoader(classes);
        return thread;
    }

    SystemProgram model() {
        return model;
    }

    ProcessParts process() {
        return process;
    }

    List<HostedProgram> behind() {
        return behind;
    }

    void begin() {
        main.start();
    }

    private void runMain() {
        try {
            awaitStart(callees);
            new MainMethod(Class.forName(mainClass(), true, classes)).run();
            if (!hasStarted) {
                throw new Refusal("its main method has returned without starting an application");
            }
        } catch (Abandoned ending) {
            // The cause is reported where it has happened.
        } catch (Throwable failure) {
            fail(hasStarted ? " has failed" : " cannot start", failure);
        } finally {
            settled.countDown();
        }
    }

    private String mainClass() throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
        }
    }

    private void fail(String what, Throwable cause) {
        process.failures().accept(model.name() + what, cause);
    }

    /** Returns when they all serve, and throws if one never will. */
    void awaitStart(List<HostedProgram> others) {
        try {
            for (var other : others) {
                if (!other.settled.await(SILENT_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                    LOG.log(
                            Level.WARNING,
                            "still waiting for the start of {0}",
                            other.model.name());
                    other.settled.await();
                }
                if (!other.hasStarted || isStopExpected) {
                    throw new Abandoned();
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Refusal("its start was interrupted");
        }
    }

    /** The settings for the program's one application. */
    Settings launch(String[] arguments) {
        if (arguments.length > 0) {
            throw new Refusal("its main method passes options; in one process, make them settings");
        }
        if (!isLaunched.compareAndSet(false, true)) {
            throw new Refusal("it creates a second application; in one process it can have one");
        }
        return process.settings().of(model);
    }

    Registry registry() {
        return new ProcessRegistry(process.registry(), process.settings().isAlone());
    }

    void created(Application own) {
        application = own;
    }

    Application application() {
        var own = application;
        if (own == null) {
            throw new Refusal(model.name() + " has no application");
        }
        return own;
    }

    void started() {
        hasStarted = true;
        settled.countDown();
    }

    /** Apart, its process would end, and be started again. */
    void stopped() {
        if (hasStarted && !isStopExpected) {
            fail(" has stopped", new Refusal("it has closed its application"));
        }
    }

    /** Ends a start that only waits for others. */
    void expectStop() {
        isStopExpected = true;
    }

    /** Lets a start finish, because it may be amid a migration, and then stops gracefully. */
    void stop() throws InterruptedException {
        settled.await();
        var own = application;
        if (own != null) {
            var closing = thread("stop", own::close);
            closing.start();
            closing.join();
        }
        if (endsWithStop) {
            main.join();
        }
    }

    /** Notes that {@code main} waits in {@link Application#run}, and may clean up afterwards. */
    void runs() {
        endsWithStop = true;
    }

    private static final class Classes extends ProgramLoader {

        static {
            registerAsParallelCapable();
        }

        private final HostedProgram owner;

        Classes(HostedProgram owner) {
            super(
                    owner.model.name(),
                    new URL[] {url(owner.jar)},
                    owner.process.metrics(),
                    owner.behind.stream().<ProgramLoader>map(it -> it.classes).toList());
            this.owner = owner;
        }

        private static URL url(Path jar) {
            try {
                return jar.toUri().toURL();
            } catch (MalformedURLException impossible) {
                throw new UncheckedIOException(impossible);
            }
        }
    }
}
