package io.doudou.logging;

import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.hosted.ProgramLoader;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Passes the lines of {@code java.util.logging} to the recorded step in which they are logged. One
 * serves all applications of the process.
 */
public final class StepLog extends Handler {

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /**
     * @param program empty unless several share the process
     */
    private record Listener(RecordedStep step, String program) {}

    private StepLog() {}

    /** Adds the handler to the root logger, unless it is there. */
    public static synchronized void install() {
        if (installed().isEmpty()) {
            Logger.getLogger("").addHandler(new StepLog());
        }
    }

    /** Passes the warnings outside of any step to a listener, until the result is run. */
    public static Runnable listen(RecordedStep step) {
        var listener = new Listener(step, ProgramLoader.currentProgram());
        var handler = installed();
        handler.ifPresent(each -> each.listeners.add(listener));
        return () -> handler.ifPresent(each -> each.listeners.remove(listener));
    }

    /** The steps that get a line which this thread logs. */
    public static List<RecordedStep> receivers(int severity) {
        var step = RecordedStep.of(CallScope.current());
        if (step != null) {
            return List.of(step);
        }
        return severity < Level.WARNING.intValue()
                ? List.of()
                : installed().map(StepLog::ofThisProgram).orElse(List.of());
    }

    private List<RecordedStep> ofThisProgram() {
        var program = ProgramLoader.currentProgram();
        return listeners.stream()
                .filter(it -> program.isEmpty() || it.program().equals(program))
                .map(Listener::step)
                .toList();
    }

    /**
     * Hands a line that was recorded already to a library, whose appender must not record it again.
     */
    public static void unrecorded(Runnable write) {
        new RecordedStep.Received("")
                .in(CallScope.current())
                .call(() -> {
                    write.run();
                    return write;
                });
    }

    private static Optional<StepLog> installed() {
        return Arrays.stream(Logger.getLogger("").getHandlers())
                .filter(StepLog.class::isInstance)
                .map(StepLog.class::cast)
                .findFirst();
    }

    @Override
    public void publish(LogRecord event) {
        for (var step : receivers(event.getLevel().intValue())) {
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
