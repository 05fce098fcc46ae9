package io.doudou.cli.run;

import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Sends the warnings of the console and the gateway to the merged log, until it is closed. */
final class OwnLog extends Handler implements AutoCloseable {

    static final String NAME = "doudou";

    private final MergedLog log;
    private final Logger root = Logger.getLogger("");
    private final List<Handler> replaced = List.of(root.getHandlers());

    OwnLog(MergedLog log) {
        this.log = log;
        setLevel(Level.WARNING);
        replaced.forEach(root::removeHandler);
        root.addHandler(this);
    }

    @Override
    public void publish(LogRecord event) {
        if (isLoggable(event)) {
            var cause = event.getThrown() == null ? "" : ": " + event.getThrown();
            log.print(NAME, new SimpleFormatter().formatMessage(event) + cause);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        root.removeHandler(this);
        replaced.forEach(root::addHandler);
    }
}
