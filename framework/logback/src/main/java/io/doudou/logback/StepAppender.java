package io.doudou.logback;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;

/** An appender of Logback that passes log events to the recorded step in which they are logged. */
final class StepAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    static final String NAME = "doudou-steps";

    @Override
    protected void append(ILoggingEvent event) {
        var step = RecordedStep.of(CallScope.current());
        if (step != null) {
            step.log(
                    Levels.of(event.getLevel()).intValue(),
                    event.getLoggerName(),
                    event::getFormattedMessage,
                    event.getThrowableProxy() instanceof ThrowableProxy proxy
                            ? proxy.getThrowable()
                            : null);
        }
    }
}
