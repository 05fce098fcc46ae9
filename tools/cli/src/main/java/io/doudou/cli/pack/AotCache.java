package io.doudou.cli.pack;

import io.doudou.cli.feature.SigningKey;
import io.doudou.cli.live.TrainingMain;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Outcome;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The JVM's ahead-of-time cache for the libraries, which more than halves startup time. It is
 * created by a short training run on the loopback interface, and stays valid until a library or the
 * Java runtime changes.
 *
 * <p>A JVM cannot keep code from opening a socket or a file. So an empty service is trained, unless
 * the user asks for the program's own {@code main}.
 */
public final class AotCache {

    private static final String MAIN = "io.doudou.cli.live.TrainingMain";
    private static final String FRAMEWORK_ONLY = MAIN + "$EmptyService";
    private static final int LINES_MAX = 10;
    private static final String FOLDER = "training";

    /**
     * Stack frames, and the JVM's remarks on its cache, which would hide the cause of a failure.
     */
    private static final Pattern NOISE =
            Pattern.compile("^\\s*$|^\\s+(at |\\.\\.\\. )|\\[(aot|cds)|AOTC|^Picked up ");

    /** What a JVM needs to find its libraries, and to read file names. The last are of Windows. */
    private static final Pattern PASSED_VARIABLES =
            Pattern.compile(
                    "PATH|LD_LIBRARY_PATH|LANG|LC_ALL|LC_CTYPE|SYSTEMROOT|SYSTEMDRIVE|TEMP|TMP",
                    Pattern.CASE_INSENSITIVE);

    private final Shell shell;
    private final Terminal terminal;
    private final Map<String, String> environment;

    /**
     * @param environment that of this process, of which a training run gets only path and locale
     */
    public AotCache(Shell shell, Terminal terminal, Map<String, String> environment) {
        this.shell = shell;
        this.terminal = terminal;
        this.environment = environment;
    }

    /**
     * Creates the cache unless it is up to date.
     *
     * @param fingerprints the folder for the fingerprints of the inputs
     * @param runsMain whether the program's own {@code main} is trained
     */
    public void update(PackedService service, Path fingerprints, boolean runsMain) {
        try {
            new Fingerprint(fingerprints.resolve("cache"))
                    .with(service.java())
                    .with(Runtime.version().toString())
                    .with(String.join(" ", PackedService.FLAGS))
                    .with(runsMain ? service.mainClass() : FRAMEWORK_ONLY)
                    .with(service.libraries())
                    .untilComplete(
                            service.cacheFile(), () -> train(service, fingerprints, runsMain));
        } catch (IOException broken) {
            throw new Failure("cannot write " + service.cacheFile() + ": " + broken, broken);
        }
    }

    /** Returns whether the wanted training has succeeded. */
    private boolean train(PackedService service, Path fingerprints, boolean runsMain)
            throws IOException {
        var file = service.cacheFile();
        Files.createDirectories(service.cache());
        Files.deleteIfExists(file);
        FileTree.delete(fingerprints.resolve(FOLDER));
        try (var step = terminal.step("Training the start of " + service.name())) {
            var outcome =
                    runsMain ? runService(service, fingerprints) : runEmpty(service, fingerprints);
            var isTrained =
                    outcome.succeeded()
                            || (runsMain && runEmpty(service, fingerprints).succeeded());
            if (isTrained && Files.exists(file)) {
                ContentTime.set(file);
                step.done();
            } else {
                FileTree.delete(service.cache());
            }
            var isWhole = outcome.succeeded() && Files.exists(file);
            if (!isWhole) {
                warn(outcome, Files.exists(file));
            }
            return isWhole;
        }
    }

    private void warn(Outcome outcome, boolean hasCache) {
        terminal.warning(
                "%s, so %s; the next run tries again"
                        .formatted(
                                reason(outcome),
                                hasCache
                                        ? "its cache has only the classes of Doudou"
                                        : "it has no cache"));
        var lines = outcome.lines().stream().filter(NOISE.asPredicate().negate()).toList();
        lines.stream().skip(Math.max(0, lines.size() - LINES_MAX)).forEach(terminal::detail);
    }

    private static String reason(Outcome outcome) {
        if (outcome.succeeded()) {
            return "the JVM wrote nothing when the service was trained";
        }
        return outcome.lines().stream().anyMatch(line -> line.startsWith(TrainingMain.NO_RESPONSE))
                ? "the service did not respond in time when it was trained"
                : "the service ended with status %s when it was trained, without its settings"
                        .formatted(outcome.status());
    }

    /** The program's jars are not even on the class path. */
    private Outcome runEmpty(PackedService service, Path fingerprints) throws IOException {
        return shell.run(training(service, fingerprints, List.of(FRAMEWORK_ONLY)));
    }

    /** A service that asks for a signing key gets one that exists for this run only. */
    private Outcome runService(PackedService service, Path fingerprints) throws IOException {
        var main =
                List.of(
                        service.mainClass(),
                        service.application().resolve(service.jar()).toString());
        var outcome = shell.run(training(service, fingerprints, main));
        if (outcome.succeeded()
                || outcome.lines().stream().noneMatch(line -> line.contains(SigningKey.SETTING))) {
            return outcome;
        }
        return shell.run(
                training(service, fingerprints, main)
                        .with(SigningKey.SETTING, SigningKey.create())
                        .with("GDD_LOGIN_ISSUER", "http://127.0.0.1")
                        .with("GDD_LOGIN_AUDIENCE", "training"));
    }

    /**
     * The run has a home folder of its own, because libraries look for credentials there.
     *
     * @param main the class to start, then its jars
     */
    private Program training(PackedService service, Path fingerprints, List<String> main)
            throws IOException {
        var port = String.valueOf(freePort());
        var libraries = service.folder().resolve(PackedService.LIBRARIES).toString();
        var folder = Files.createDirectories(fingerprints.resolve(FOLDER));
        var program =
                Program.in(folder, service.java())
                        .with(PackedService.FLAGS)
                        .with(
                                List.of(
                                        "-XX:AOTCacheOutput=" + service.cacheFile(),
                                        "-Duser.home=" + folder.toAbsolutePath(),
                                        "-Ddoudou.training=true"))
                        .with(List.of("-cp", libraries, MAIN, port))
                        .with(main);
        return isolated(CacheOptions.withoutMachineCode(program), port);
    }

    /** Any variable of this shell may be an address or a secret, whatever its name is. */
    private Program isolated(Program program, String port) {
        var isolated = program.withoutInheritedVariables();
        for (var variable : environment.entrySet()) {
            if (PASSED_VARIABLES.matcher(variable.getKey()).matches()) {
                isolated = isolated.with(variable.getKey(), variable.getValue());
            }
        }
        return isolated.with("GDD_HOST", "127.0.0.1")
                .with("GDD_PORT", port)
                .with("GDD_WARM_UP", "true")
                .with("GDD_MANAGE_ENABLE", "true");
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
