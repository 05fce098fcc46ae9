package io.doudou.log4j;

import io.doudou.logging.StepLog;

import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractOutputStreamAppender;
import org.apache.logging.log4j.core.appender.ConsoleAppender;
import org.apache.logging.log4j.core.config.DefaultConfiguration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.impl.ContextDataFactory;
import org.apache.logging.log4j.core.impl.Log4jLogEvent;
import org.apache.logging.log4j.core.time.MutableInstant;
import org.apache.logging.log4j.message.SimpleMessage;
import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * The loggers of Log4j in this process.
 *
 * @param context holds them
 */
record Log4j(LoggerContext context) {

    /** Log4j Core, if the Log4j API uses it; a bridge may redirect the API elsewhere. */
    static Optional<Log4j> find() {
        return LogManager.getContext(false) instanceof LoggerContext context
                ? Optional.of(new Log4j(context))
                : Optional.empty();
    }

    /** Whether a configuration file or the program has configured Log4j. */
    boolean isConfigured() {
        return !(context.getConfiguration() instanceof DefaultConfiguration)
                || !appenders().stream().allMatch(Log4j::isFallbackAppender);
    }

    private List<Appender> appenders() {
        return List.copyOf(root().getAppenders().values());
    }

    private LoggerConfig root() {
        return context.getConfiguration().getRootLogger();
    }

    /** Without a configuration Log4j writes errors to an appender with a number in its name. */
    private static boolean isFallbackAppender(Appender appender) {
        return appender instanceof HandlerAppender
                || appender instanceof StepAppender
                || (appender instanceof ConsoleAppender
                        && appender.getName().startsWith("DefaultConsole"));
    }

    void writeTo(Handler handler) {
        var root = root();
        for (var appender : appenders()) {
            if (appender instanceof ConsoleAppender) {
                root.removeAppender(appender.getName());
            }
        }
        var appender = new HandlerAppender("doudou-" + root.getAppenders().size(), handler);
        appender.start();
        root.addAppender(appender, null, null);
        recordSteps();
        context.updateLoggers();
    }

    private void recordSteps() {
        if (!root().getAppenders().containsKey(StepAppender.NAME)) {
            var steps = new StepAppender();
            steps.start();
            root().addAppender(steps, null, null);
        }
    }

    void writeAll() {
        var levels = new LevelCopies();
        levels.copy(context.getConfiguration());
        // Log4j reports both new configurations and changed levels to this listener.
        context.addPropertyChangeListener(change -> {
            levels.copy(context.getConfiguration());
            recordSteps();
        });
        recordSteps();
    }

    void write(LogRecord line, Map<String, String> call) {
        var event =
                Log4jLogEvent.newBuilder()
                        .setLoggerFqcn(LogRecord.class.getName())
                        .setLoggerName(line.getLoggerName())
                        .setLevel(Levels.of(line.getLevel()))
                        .setMessage(new SimpleMessage(line.getMessage()))
                        .setThrown(line.getThrown())
                        .setInstant(instant(line.getInstant()))
                        .setContextData(ContextDataFactory.createContextData(call))
                        .build();
        StepLog.unrecorded(
                () -> context.getConfiguration().getLoggerConfig(line.getLoggerName()).log(event));
    }

    private static MutableInstant instant(Instant time) {
        var copy = new MutableInstant();
        copy.initFromEpochSecond(time.getEpochSecond(), time.getNano());
        return copy;
    }

    /** Stops nothing: Log4j has a shutdown hook for that, unless the program has turned it off. */
    void flush() {
        for (var appender : context.getConfiguration().getAppenders().values()) {
            if (appender instanceof AbstractOutputStreamAppender<?> stream && stream.isStarted()) {
                stream.getManager().flush();
            }
        }
    }

    void level(String name, @Nullable Level level) {
        var configuration = context.getConfiguration();
        var logger = configuration.getLoggerConfig(name);
        if (!logger.getName().equals(name)) {
            logger = new LoggerConfig(name, null, true);
            configuration.addLogger(name, logger);
        }
        logger.setLevel(level == null ? null : Levels.of(level));
        context.updateLoggers();
    }
}
