package io.doudou.logging;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;

import java.util.Arrays;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Passes the lines of {@code java.util.logging} to the recorded step in which they are logged. Has
 * no state, so one serves all applications of the process.
 */
public final class StepLog extends Handler {

    private StepLog() {}

    /** Adds the handler to the root logger, unless it is there. */
    public static synchronized void install() {
        var root = Logger.getLogger("");
        if (Arrays.stream(root.getHandlers()).noneMatch(StepLog.class::isInstance)) {
            root.addHandler(new StepLog());
        }
    }

    @Override
    public void publish(LogRecord event) {
        var step = RecordedStep.of(CallScope.current());
        if (step != null) {
            step.log(
                    event.getLevel().intValue(),
                    String.valueOf(event.getLoggerName()),
                    () ->
                            LogLine.interpolate(
                                    String.valueOf(event.getMessage()), event.getParameters()),
                    event.getThrown());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
