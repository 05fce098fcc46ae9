package io.doudou.app;

import io.doudou.app.ApplicationOptions.LogLevel;
import io.doudou.http.LogLevels;
import io.doudou.logging.LogLine;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/**
 * Manages the log levels of {@code java.util.logging}, which receives all lines of the framework,
 * and of the logging library, if any.
 *
 * @param changed by the name of the logger
 */
record LoggerLevels(Optional<LogLibrary> library, Map<String, Change> changed)
        implements LogLevels {

    private static final System.Logger LOG = System.getLogger(LoggerLevels.class.getName());

    LoggerLevels(Optional<LogLibrary> library) {
        this(library, new ConcurrentHashMap<>());
    }

    /**
     * A logger whose level was changed.
     *
     * @param logger a strong reference, because a garbage-collected logger loses its level
     * @param before its level before the first change; empty: inherited
     */
    private record Change(Logger logger, Optional<Level> before) {
        static Change of(String name) {
            var logger = Logger.getLogger(name);
            return new Change(logger, Optional.ofNullable(logger.getLevel()));
        }
    }

    @Override
    public List<String> words() {
        return Arrays.stream(LogLevel.values()).map(LoggerLevels::levelName).toList();
    }

    @Override
    public Map<String, String> chosen() {
        var levels = new TreeMap<String, String>();
        var names = LogManager.getLogManager().getLoggerNames().asIterator();
        names.forEachRemaining(name -> {
            var logger = LogManager.getLogManager().getLogger(name);
            if (logger != null && logger.getLevel() != null) {
                levels.put(name, LogLine.levelName(logger.getLevel()));
            }
        });
        return levels;
    }

    @Override
    public void choose(String name, String level) {
        if (level.isBlank()) {
            var change = changed.remove(name);
            if (change != null) {
                set(name, change.logger(), change.before().orElse(null));
            }
        } else {
            var chosen = level(parse(level));
            set(name, changed.computeIfAbsent(name, Change::of).logger(), chosen);
        }
        LOG.log(
                System.Logger.Level.INFO,
                "the log level of {0} is now {1}",
                name.isEmpty() ? "all loggers" : name,
                level.isBlank() ? "what it was" : level);
    }

    /** Sets the level of the root logger, which is also the one that a revert leads back to. */
    void setUsual(LogLevel usual) {
        var root = Logger.getLogger("");
        changed.computeIfPresent("", (_, _) -> new Change(root, Optional.of(level(usual))));
        set("", root, level(usual));
    }

    private void set(String name, Logger logger, @Nullable Level level) {
        logger.setLevel(level);
        library.ifPresent(other -> other.level(name, level));
    }

    private LogLevel parse(String levelName) {
        try {
            return LogLevel.valueOf(levelName.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            var message = "there is no log level \"" + levelName + "\", only " + words();
            throw new IllegalArgumentException(message, unknown);
        }
    }

    /** Maps go-doudou's levels; its {@code panic} and {@code fatal} count as {@code error}. */
    static Level level(LogLevel level) {
        return switch (level) {
            case PANIC, FATAL, ERROR -> Level.SEVERE;
            case WARN, WARNING -> Level.WARNING;
            case INFO -> Level.INFO;
            case DEBUG -> Level.FINE;
            case TRACE -> Level.ALL;
        };
    }

    private static String levelName(LogLevel level) {
        return level.name().toLowerCase(Locale.ROOT);
    }
}
