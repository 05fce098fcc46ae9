package io.doudou.log4j;

import io.doudou.logging.StepLog;

import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;

/** An appender of Log4j that passes log events to the recorded step in which they are logged. */
final class StepAppender extends AbstractAppender {

    static final String NAME = "doudou-steps";

    StepAppender() {
        super(NAME, null, null, true, Property.EMPTY_ARRAY);
    }

    @Override
    public void append(LogEvent event) {
        int severity = Levels.of(event.getLevel()).intValue();
        for (var step : StepLog.receivers(severity)) {
            step.log(
                    severity,
                    String.valueOf(event.getLoggerName()),
                    event.getMessage()::getFormattedMessage,
                    event.getThrown());
        }
    }
}
