package io.doudou.cli.run;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.project.BuildTool;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.DevelopmentDatabases;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.cli.watch.LiveProcess;
import io.doudou.option.Settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs one service for {@code svc run -w}: with exactly its own settings, and with the output and
 * the error stream of the command. It is no {@link Node}, so it may use any release of Doudou.
 */
public final class SingleService {

    private final Shell shell;
    private final Terminal terminal;
    private final List<String> arguments;
    private final boolean debug;
    private final Map<String, String> environment;
    private Optional<String> debugger = Optional.empty();

    /**
     * @param arguments the command line of the service
     * @param debug whether the {@code --debug} among them asks for a debugger
     */
    public SingleService(
            Shell shell,
            Terminal terminal,
            List<String> arguments,
            boolean debug,
            Map<String, String> environment) {
        this.environment = environment;
        this.shell = shell;
        this.terminal = terminal;
        this.arguments = new ArrayList<>(arguments);
        this.debug = debug;
    }

    /**
     * Starts the service of a folder and updates it, until the thread is interrupted; then stops
     * it.
     *
     * @param doudouVersion the version of this generator
     * @throws Failure when the folder has no service, or several
     */
    public void run(Path folder, String doudouVersion) throws InterruptedException {
        Function<Path, Plan> planner =
                real ->
                        Plan.ofService(
                                BuildTool.of(real, shell, terminal, doudouVersion).project(), real);
        try (var loop =
                        new ReloadLoop(
                                folder, planner, _ -> false, shell, terminal, doudouVersion);
                var servers = new LocalDatabases(shell, terminal, environment, doudouVersion);
                var runner = new OneProcess(loop, servers)) {
            say("running " + loop.plan().names().getFirst());
            if (debug) {
                prepareDebugging(loop.plan());
            }
            loop.start(runner);
            loop.beginWarmUp();
            loop.follow(runner);
        }
    }

    private void prepareDebugging(Plan plan) {
        if (EarlierDefaults.declares("debug", plan.watchedModules())) {
            terminal.warning(
                    "--debug goes to the program, which has such a setting; no debugger port is"
                            + " opened");
            return;
        }
        arguments.remove("--debug");
        var address = Ports.HOST + ":" + Ports.singleDebugger();
        debugger = Optional.of(address);
        say("debugger " + address);
        say(Debugging.NOTICE);
    }

    private void say(String text) {
        terminal.line(terminal.dim("doudou: " + Printable.of(text)));
    }

    private Process start(Program java) {
        var program =
                debugger.map(address -> Debugging.listening(Debugging.patient(java), address))
                        .orElse(java);
        return shell.start(program.with(arguments));
    }

    private final class OneProcess implements Runner, AutoCloseable {

        private final ReloadLoop loop;
        private final RunDatabases databases;
        private Optional<LiveProcess> live = Optional.empty();
        private boolean isHeld;

        OneProcess(ReloadLoop loop, LocalDatabases servers) {
            this.databases =
                    new RunDatabases(
                            servers,
                            new DevelopmentDatabases(servers, terminal, environment),
                            home ->
                                    Settings.read(
                                            arguments.toArray(String[]::new), environment, home));
            this.loop = loop;
        }

        @Override
        public void saving() {
            if (!isHeld) {
                isHeld = true;
                send(new LiveCommand.Hold());
            }
        }

        @Override
        public void hold(List<LocalService> affected) {
            saving();
        }

        @Override
        public void load(Map<String, Code> built) {
            databases.prepare(
                    loop.plan().services(),
                    built,
                    _ -> live.ifPresent(LiveProcess::pause),
                    _ -> close());
            for (var code : built.values()) {
                if (live.filter(it -> it.runsWith(code.jars())).isEmpty()) {
                    close();
                    var home = loop.plan().services().getFirst().home();
                    live =
                            Optional.of(
                                    LiveProcess.start(
                                            home,
                                            code.jars(),
                                            loop.work(),
                                            SingleService.this::start));
                }
                isHeld = false; // The new code takes the waiting requests.
                send(code.load());
            }
        }

        @Override
        public void showErrors(LocalService service, List<String> errors) {
            var rest = live.isPresent() ? "the previous code stays live" : "waiting for a change";
            terminal.failure("it does not compile; " + rest);
            send(new LiveCommand.Problem(String.join("\n", errors)));
        }

        @Override
        public void release(List<LocalService> affected) {
            if (isHeld) {
                isHeld = false;
                send(new LiveCommand.Release());
            }
        }

        @Override
        public void idle() {
            databases.compareRecords(loop.plan().services());
        }

        @Override
        public void saveFailed(String reason) {
            send(new LiveCommand.Problem(reason));
            release(loop.plan().services());
        }

        private void send(LiveCommand command) {
            live.ifPresent(it -> it.send(command));
        }

        @Override
        public void close() {
            live.ifPresent(LiveProcess::close);
            live = Optional.empty();
        }
    }
}
