package io.doudou.logback;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

import io.doudou.logging.StepLog;

/** An appender of Logback that passes log events to the recorded step in which they are logged. */
final class StepAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    static final String NAME = "doudou-steps";

    @Override
    protected void append(ILoggingEvent event) {
        int severity = Levels.of(event.getLevel()).intValue();
        for (var step : StepLog.receivers(severity)) {
            step.log(
                    severity,
                    event.getLoggerName(),
                    event::getFormattedMessage,
                    event.getThrowableProxy() instanceof ThrowableProxy proxy
                            ? proxy.getThrowable()
                            : null);
        }
    }
}
