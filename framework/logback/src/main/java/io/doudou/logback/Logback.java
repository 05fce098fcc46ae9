package io.doudou.logback;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;

import io.doudou.logging.StepLog;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/**
 * The loggers of Logback in this process.
 *
 * @param context holds them
 */
record Logback(LoggerContext context) {

    /** The name of the appender that Logback creates without a configuration. */
    private static final String FALLBACK = "console";

    /** Logback, if SLF4J uses it. */
    static Optional<Logback> find() {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                ? Optional.of(new Logback(context))
                : Optional.empty();
    }

    private Logger root() {
        return context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    /** Whether a configuration file or the program has configured Logback. */
    boolean isConfigured() {
        var appenders = new ArrayList<Appender<ILoggingEvent>>();
        root().iteratorForAppenders().forEachRemaining(appenders::add);
        return !isFallback() || !appenders.stream().allMatch(Logback::isFallbackAppender);
    }

    /** Logback configures itself without a configuration, and records which configurator did. */
    private boolean isFallback() {
        return context.getStatusManager().getCopyOfStatusList().stream()
                .anyMatch(status -> status.getOrigin() instanceof BasicConfigurator);
    }

    private static boolean isFallbackAppender(Appender<ILoggingEvent> appender) {
        return appender instanceof HandlerAppender
                || appender instanceof StepAppender
                || FALLBACK.equals(appender.getName());
    }

    void writeTo(Handler handler) {
        root().detachAppender(FALLBACK);
        var appender = new HandlerAppender(handler);
        appender.setContext(context);
        appender.start();
        root().addAppender(appender);
        recordSteps();
    }

    private void recordSteps() {
        if (root().getAppender(StepAppender.NAME) == null) {
            var steps = new StepAppender();
            steps.setName(StepAppender.NAME);
            steps.setContext(context);
            steps.start();
            root().addAppender(steps);
        }
    }

    void writeAll() {
        var levels = new LevelChangePropagator();
        levels.setContext(context);
        levels.start();
        context.addListener(levels);
        var calls = new CallFilter();
        calls.setContext(context);
        calls.start();
        context.addTurboFilter(calls);
        recordSteps();
    }

    void write(LogRecord line, Map<String, String> call) {
        var logger = context.getLogger(line.getLoggerName());
        var event =
                new LoggingEvent(
                        LogRecord.class.getName(),
                        logger,
                        Levels.of(line.getLevel()),
                        line.getMessage(),
                        line.getThrown(),
                        null);
        event.setInstant(line.getInstant());
        event.setMDCPropertyMap(call);
        StepLog.unrecorded(() -> logger.callAppenders(event));
    }

    Buffers buffers() {
        return new Buffers(context);
    }

    void level(String name, @Nullable Level level) {
        var logger = name.isEmpty() ? root() : context.getLogger(name);
        logger.setLevel(level == null ? null : Levels.of(level));
    }
}
