package io.doudou.app;

import io.doudou.app.ApplicationOptions.LogFormat;
import io.doudou.logging.Console;
import io.doudou.logging.LogLine;
import io.doudou.logging.LogWriter;
import io.doudou.logging.StandardOutput;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.time.Ticker;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Configures logging by replacing the handlers of {@code java.util.logging}, which receives the
 * lines of {@link System.Logger} and Netty. This affects the whole process, so it is done only for
 * programs started from a command line.
 */
record Logging(
        List<LogWriter> writers,
        LogFormat format,
        Console console,
        Optional<LogLibrary> library,
        LoggerLevels levels)
        implements AutoCloseable {

    Logging(
            List<LogWriter> writers,
            LogFormat format,
            Console console,
            Optional<LogLibrary> library) {
        this(writers, format, console, library, new LoggerLevels(library));
    }

    /** The system property for the JDK's own logging configuration, which takes precedence. */
    private static final String CONFIG_FILE_PROPERTY = "java.util.logging.config.file";

    private static final String FILE = "app.log";

    /** How long a flush waits for a stalled output. */
    private static final Duration FLUSH_MAX = Duration.ofSeconds(1);

    /** How long the exit waits for a logging library. */
    private static final Duration FINISH_MAX = Duration.ofSeconds(2);

    /**
     * Libraries that log their internals at level info. Strong references, because a
     * garbage-collected logger loses its level.
     */
    private static final List<Logger> QUIET =
            List.of(Logger.getLogger("com.zaxxer.hikari"), Logger.getLogger("org.jooq"));

    private static final System.Logger LOG = System.getLogger(Logging.class.getName());

    /**
     * Starts logging according to the settings, or through a configured logging library.
     *
     * @throws IllegalArgumentException when the log file cannot be opened, or would stay empty
     */
    static Logging start(Settings settings) {
        var console = Console.ofProcess();
        var format = settings.get(ApplicationOptions.LOG_FORMAT);
        if (System.getProperty(CONFIG_FILE_PROPERTY) != null) {
            return new Logging(
                    writers(settings, format, console), format, console, Optional.empty());
        }
        var library = findLibrary();
        if (settings.has(ApplicationOptions.LOG_PATH)
                && library.filter(LogLibrary::isConfigured).isPresent()
                && StricterRule.IGNORED_SETTINGS.binds(settings)) {
            throw new IllegalArgumentException(withoutEffect(ApplicationOptions.LOG_PATH));
        }
        var writers =
                library.filter(LogLibrary::isConfigured)
                        .map(all -> List.of(output(new LibraryOutput(all), console.charset())))
                        .orElseGet(() -> writers(settings, format, console));
        var level = LoggerLevels.level(settings.get(ApplicationOptions.LOG_LEVEL));
        install(writers, level);
        library.ifPresent(other -> connect(other, writers, settings, level));
        return new Logging(writers, format, console, library);
    }

    private static Optional<LogLibrary> findLibrary() {
        return ServiceLoader.load(LogLibrary.class, LogLibrary.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(LogLibrary::isPresent)
                .findFirst();
    }

    private static void connect(
            LogLibrary library, List<LogWriter> writers, Settings settings, Level level) {
        if (!library.isConfigured()) {
            writers.forEach(library::writeTo);
            library.level("", level);
            return;
        }
        library.writeAll();
        if (settings.has(ApplicationOptions.LOG_LEVEL)) {
            library.level("", level);
        }
        if (settings.has(ApplicationOptions.LOG_PATH)) {
            LOG.log(System.Logger.Level.WARNING, withoutEffect(ApplicationOptions.LOG_PATH));
        }
        if (settings.get(ApplicationOptions.LOG_FORMAT) == LogFormat.JSON) {
            LOG.log(System.Logger.Level.WARNING, withoutEffect(ApplicationOptions.LOG_FORMAT));
        }
    }

    private static String withoutEffect(Option<?> option) {
        return option.key()
                + " has no effect, because the program configures a logging library: remove it,"
                + " and use that configuration";
    }

    private static List<LogWriter> writers(Settings settings, LogFormat format, Console console) {
        var charset = format == LogFormat.JSON ? StandardCharsets.UTF_8 : console.charset();
        var writers = new ArrayList<LogWriter>();
        writers.add(output(formatter(format, console.isTerminal()), charset));
        if (settings.has(ApplicationOptions.LOG_PATH)) {
            // The file has its own thread, so a stalled standard output does not block it.
            var file = file(Path.of(settings.get(ApplicationOptions.LOG_PATH)));
            writers.add(
                    new LogWriter(
                            formatter(format, false), charset, file, FLUSH_MAX, Ticker.system()));
        }
        return writers;
    }

    private static LogWriter output(Function<LogLine, String> format, Charset charset) {
        return new LogWriter(format, charset, new StandardOutput(), FLUSH_MAX, Ticker.system());
    }

    private static Function<LogLine, String> formatter(LogFormat format, boolean coloured) {
        var zone = ZoneId.systemDefault();
        return switch (format) {
            case TEXT -> line -> line.text(zone, coloured);
            case JSON -> LogLine::json;
        };
    }

    private static OutputStream file(Path folder) {
        try {
            Files.createDirectories(folder);
            // Not Files.newOutputStream, which an interrupt of the writing thread would close.
            return new FileOutputStream(folder.resolve(FILE).toFile(), true);
        } catch (IOException failure) {
            throw new IllegalArgumentException(
                    ApplicationOptions.LOG_PATH.key()
                            + " is \""
                            + folder
                            + "\", but no file can be written there: "
                            + failure,
                    failure);
        }
    }

    /** Synchronized, because programs in one process may start at the same time. */
    private static synchronized void install(List<LogWriter> writers, Level level) {
        LogManager.getLogManager().reset();
        var root = Logger.getLogger("");
        for (var writer : writers) {
            writer.setLevel(Level.ALL);
            root.addHandler(writer);
        }
        root.setLevel(level);
        if (level.equals(Level.INFO)) {
            QUIET.forEach(library -> library.setLevel(Level.WARNING));
        }
    }

    /** Prints startup text for people; omitted when the format is JSON. */
    void print(String text) {
        if (format == LogFormat.TEXT) {
            writers.forEach(writer -> writer.print(text));
        }
    }

    /** Writes an error directly, because the JVM closes loggers when shutdown hooks begin. */
    void report(String message) {
        var event = new LogRecord(Level.SEVERE, message);
        event.setLoggerName(Application.class.getName());
        writers.forEach(writer -> writer.publish(event));
    }

    /**
     * Lets the library finish when the JVM exits, which is after the lines that the program logs
     * once its application has stopped.
     */
    void finishAtExit() {
        library.ifPresent(other -> {
            Runnable finish = () -> runAtMost(FINISH_MAX, other::finish);
            try {
                Runtime.getRuntime().addShutdownHook(new Thread(finish, "doudou-log-exit"));
            } catch (IllegalStateException exitingAlready) {
                finish.run();
            }
        });
    }

    /** Flushes the queued lines. Idempotent. */
    @Override
    public void close() {
        writers.forEach(LogWriter::close);
        library.ifPresent(other -> runAtMost(FLUSH_MAX, other::flush));
    }

    /** A stalled appender must not keep the process from ending. */
    private static void runAtMost(Duration limit, Runnable task) {
        var thread = Thread.ofPlatform().daemon().name("doudou-log-flush").start(task);
        boolean wasInterrupted = Thread.interrupted();
        try {
            thread.join(limit);
        } catch (InterruptedException interrupted) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
