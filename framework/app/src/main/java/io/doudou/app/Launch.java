package io.doudou.app;

import io.doudou.http.Access;
import io.doudou.http.HttpOptions;
import io.doudou.http.LogLevels;
import io.doudou.http.Route;
import io.doudou.option.LiveSettings;
import io.doudou.option.ProgramSettings;
import io.doudou.option.Settings;
import io.doudou.process.ExitGuard;
import io.doudou.process.Signals;
import io.doudou.release.GeneratedFrom;
import io.doudou.release.Release;
import io.doudou.release.StricterRule;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Launches a program from the command line: reports invalid settings, logs the routes and the
 * address, and ends the process with the right exit status.
 *
 * @param logging null for an embedded application
 */
record Launch(Settings settings, @Nullable Logging logging) {

    /** The name that the management extension gives the route of its documentation page. */
    private static final String DOCUMENTATION = "GetDoc";

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private static final String HELP = "--help";
    private static final String HELP_ALL = "--help-all";

    /** The idle timeout of nginx and of the load balancers of AWS. */
    private static final Duration BALANCER_IDLE_TIMEOUT = Duration.ofSeconds(60);

    /** Ends the process if it has jars of several releases. */
    static void requireOneRelease() {
        var conflict = MixedReleases.conflict();
        if (conflict.isPresent()) {
            throw exitWithErrors(List.of(conflict.get()));
        }
    }

    /** Reads the settings and starts logging; ends the process when a setting is wrong. */
    static Launch of(String[] arguments, Plugins plugins) {
        var words = List.of(arguments);
        if (words.contains(HELP) || words.contains(HELP_ALL)) {
            var help = new HelpText(plugins.programOptions(), plugins.frameworkOptions());
            throw exitWithHelp(words.contains(HELP_ALL) ? help.all() : help.basics());
        }
        var given = given(arguments);
        var settings = withLive(ProgramSettings.withOwnFlags(given, plugins.programOptions()));
        var warnings = new ArrayList<>(check(settings, plugins));
        if (!plugins.programOptions().isEmpty()) {
            warnings.addAll(checkRequired(settings, plugins));
        }
        warnings.addAll(TelemetrySettings.passOn(settings));
        var launch = new Launch(settings, logging(settings));
        warnings.addAll(plugins.warnings(settings));
        warnings.addAll(idleTimeoutWarnings(settings));
        warnings.forEach(warning -> LOG.log(Level.WARNING, warning));
        for (var file : settings.filesAbove()) {
            // Tests run in their module's directory, where a parent's settings are a surprise.
            LOG.log(
                    Level.INFO,
                    "settings also come from {0}, in {1} parent directory",
                    file,
                    file.startsWith("../../") ? "a" : "the");
        }
        return launch;
    }

    private static Settings given(String[] arguments) {
        var hosted = Host.hosted();
        if (hosted != null) {
            return hosted.launch(arguments);
        }
        var live = LivePort.current();
        return live.isPresent() ? live.get().settings(arguments) : IdeStart.settings(arguments);
    }

    private static Settings withLive(Settings settings) {
        try {
            return LiveWatch.addTo(settings);
        } catch (IllegalArgumentException unreadable) {
            throw exitWithErrors(List.of(unreadable.getMessage() + " (GDD_LIVE_SETTINGS)"));
        }
    }

    /**
     * Ends the process when a setting is wrong, and returns the warnings. Only a finding needs the
     * options of all plugins, to suggest the nearest name.
     */
    private static List<String> check(Settings settings, Plugins plugins) {
        var used = plugins.optionsFor(settings);
        if (settings.mistakes(used).isEmpty() && settings.warnings(used).isEmpty()) {
            return prefixWarnings(settings);
        }
        var options = plugins.options();
        var warnings = new ArrayList<>(settings.warnings(options));
        warnings.addAll(prefixWarnings(settings));
        var errors = new ArrayList<>(settings.mistakes(options));
        if (!errors.isEmpty()) {
            // An unknown option name often explains another mistake.
            errors.addAll(warnings);
            throw exitWithErrors(errors);
        }
        return warnings;
    }

    /** Names such as {@code ORDERS__GDD_DB_URL}, which only {@link OneProcess} reads. */
    private static List<String> prefixWarnings(Settings settings) {
        var warnings = new ArrayList<String>();
        for (var name : ProgramSettings.startingWith(settings, "").keySet()) {
            if (name.contains("__GDD_") && Host.hosted() == null) {
                warnings.add(
                        name
                                + " is not a setting here, because only a system that is packed as"
                                + " one process reads the prefix of a service; give it to that"
                                + " service without the prefix");
            }
        }
        return warnings;
    }

    private static List<String> checkRequired(Settings settings, Plugins plugins) {
        var missing = RequiredSettings.missing(settings, plugins.programOptions());
        if (!missing.isEmpty() && StricterRule.RENDERED_DEPLOYMENT.binds(settings)) {
            throw exitWithErrors(missing);
        }
        return missing.stream()
                .map(it -> it + " (an error from doudou.defaults 0.6.0 on)")
                .toList();
    }

    /** Warns about the idle timeout of 60s that many go-doudou projects have in {@code .env}. */
    private static List<String> idleTimeoutWarnings(Settings settings) {
        return settings.get(HttpOptions.IDLE_TIMEOUT).equals(BALANCER_IDLE_TIMEOUT)
                ? List.of(
                        HttpOptions.IDLE_TIMEOUT.key()
                                + " is 60s, which is how long nginx and AWS' balancers keep idle"
                                + " connections, so requests are occasionally lost; remove the"
                                + " setting, or raise it")
                : List.of();
    }

    /** The host of an embedded application does not know which of its properties are misspelled. */
    static void warnOfUnknownNames(Settings settings, Plugins plugins) {
        settings.warnings(plugins.options()).forEach(warning -> LOG.log(Level.WARNING, warning));
    }

    /** For an embedded application, which leaves the logging of its host unchanged. */
    static Launch silent(Settings settings) {
        return new Launch(settings, null);
    }

    /** For the process around several programs, which has one log for them all. */
    static Launch ofProcess(Settings settings) {
        return new Launch(settings, logging(settings));
    }

    private static Logging logging(Settings settings) {
        var hosted = Host.hosted();
        if (hosted != null) {
            return hosted.process().logging();
        }
        try {
            return Logging.start(settings);
        } catch (IllegalArgumentException wrongPath) {
            throw exitWithErrors(List.of(String.valueOf(wrongPath.getMessage())));
        }
    }

    /**
     * Logs the banner, the routes and the address.
     *
     * @param management the routes that only the level DEBUG shows, because they would hide the
     *     others
     */
    void started(List<Route> routes, List<Route> management, String root, String address) {
        var path = System.getProperty("jdk.module.path", System.getProperty("java.class.path", ""));
        for (var warning : new GeneratedFrom(path).warnings()) {
            LOG.log(Level.WARNING, warning);
        }
        if (logging != null) {
            var text = new StartText(logging.console());
            if (settings.get(ApplicationOptions.BANNER)) {
                logging.print(text.banner(settings.get(ApplicationOptions.BANNER_TEXT)));
            }
            var own = without(management, routes);
            logging.print(text.routes(LOG.isLoggable(Level.DEBUG) ? routes : own, root));
            LOG.log(
                    Level.INFO,
                    "listening on {0}{1}, started in {2} ms with Doudou {3}",
                    address,
                    root,
                    sinceProcessStart().toMillis(),
                    Release.CURRENT);
            routes.stream()
                    .filter(route -> route.name().equals(DOCUMENTATION))
                    .findFirst()
                    .map(page -> address + root + page.path())
                    .ifPresent(url -> LOG.log(Level.INFO, "documentation at {0}", url));
            UnrecordedContracts.warnings(
                            Launch.class.getClassLoader(),
                            System.getProperty("java.class.path", ""))
                    .forEach(warning -> LOG.log(Level.WARNING, warning));
        }
    }

    /** Compares by name and path, because filters replace a route's handler. */
    private static List<Route> without(List<Route> hidden, List<Route> routes) {
        var rest = new ArrayList<>(routes);
        for (var each : hidden) {
            rest.removeIf(it -> it.name().equals(each.name()) && it.path().equals(each.path()));
        }
        return rest;
    }

    /** Warns about methods that require a login when no authenticator is configured. */
    void warnOfMissingLogin(List<Route> routes) {
        if (logging != null) {
            routes.stream()
                    .filter(route -> route.access().filter(Launch::needsLogin).isPresent())
                    .findFirst()
                    .ifPresent(route ->
                            LOG.log(
                                    Level.WARNING,
                                    "{0} {1} is for {2}, but no login is configured:"
                                            + " set GDD_LOGIN_ISSUER or another login",
                                    route.method(),
                                    route.path(),
                                    route.access().orElseThrow()));
        }
    }

    private static boolean needsLogin(Access access) {
        return !access.equals(Access.ANYONE) && !access.equals(Access.NOBODY);
    }

    /** From the operating system, because the JVM's management beans would slow the start. */
    private static Duration sinceProcessStart() {
        try {
            return ProcessAge.of(
                    Files.readString(Path.of("/proc/self/stat")),
                    Files.readString(Path.of("/proc/uptime")));
        } catch (IOException | RuntimeException otherSystem) {
            var now = Instant.now();
            return Duration.between(ProcessHandle.current().info().startInstant().orElse(now), now);
        }
    }

    /** Handles signals from now on, and ensures that the process ends even if it hangs. */
    Signals handleSignals(Duration grace) {
        var guard =
                new ExitGuard(
                        grace, Thread.currentThread(), this::report, this::ended, Ticker.system());
        var signals = Signals.listen(guard);
        UncaughtExceptions.install(signals);
        return signals;
    }

    private void report(String message) {
        if (logging == null) {
            LOG.log(Level.ERROR, message);
        } else {
            logging.report(message);
        }
    }

    /** Applies later values of the log level. An embedded application leaves that to its host. */
    void followLogLevel(Settings own) {
        if (logging != null) {
            var levels = logging.levels();
            LiveSettings.of(own)
                    .follow(next -> {
                        var level = next.get(ApplicationOptions.LOG_LEVEL);
                        return level == own.get(ApplicationOptions.LOG_LEVEL)
                                ? () -> {}
                                : () -> levels.setUsual(level);
                    });
        }
    }

    LogLevels logLevels() {
        return logging == null ? new LoggerLevels(Optional.empty()) : logging.levels();
    }

    /** Prints the failure and ends the process with status 1. */
    RuntimeException failed(Exception failure) {
        if (logging != null) {
            logging.close();
            if (endsProcess()) {
                logging.finishAtExit();
            }
        }
        return exitWithErrors(List.of(String.valueOf(failure.getMessage())));
    }

    /** Ends the process after the calling thread, even if other threads still run. */
    void ended(Signals signals) {
        if (logging != null) {
            LOG.log(Level.INFO, "stopped");
        }
        ended();
        if (logging != null) {
            logging.finishAtExit();
        }
        signals.endProcessAfter(Thread.currentThread());
    }

    /** Releases what the launch has set up, without ending the process. */
    void ended() {
        if (logging != null) {
            logging.close();
        }
    }

    static RuntimeException exitWithHelp(String text) {
        return exit(0, () -> System.out.print(text), "help was requested");
    }

    static RuntimeException exitWithErrors(List<String> messages) {
        return exit(1, () -> messages.forEach(System.err::println), String.join("; ", messages));
    }

    /** False in live development, where newer code may take over, and beside other programs. */
    private static boolean endsProcess() {
        return LivePort.current().isEmpty() && Host.hosted() == null;
    }

    private static RuntimeException exit(int status, Runnable print, String reason) {
        if (!endsProcess()) {
            return Host.hosted() == null
                    ? new IllegalStateException(reason)
                    : new HostedProgram.Refusal(reason);
        }
        print.run();
        System.exit(status);
        return new IllegalStateException("the process has ended");
    }
}
