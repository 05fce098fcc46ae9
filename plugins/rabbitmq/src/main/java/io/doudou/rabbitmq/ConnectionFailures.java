package io.doudou.rabbitmq;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.MissedHeartbeatException;
import com.rabbitmq.client.impl.DefaultExceptionHandler;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;

/** Handles the library's failures for a factory that has one connection at a time. Thread-safe. */
final class ConnectionFailures extends DefaultExceptionHandler {

    private static final Logger LOG = System.getLogger(ServerConnection.class.getName());

    private volatile @Nullable Socket socket;

    void opened(Socket next) {
        socket = next;
    }

    /** The library's own shutdown would wait for a thread that is writing to the silent server. */
    @Override
    public void handleUnexpectedConnectionDriverException(
            Connection connection, Throwable failure) {
        super.handleUnexpectedConnectionDriverException(connection, failure);
        var silent = socket;
        if (failure instanceof MissedHeartbeatException && silent != null) {
            try (silent) {
                // Otherwise TLS waits for that thread too, to send its closing alert.
                silent.setSoLinger(true, 0);
            } catch (IOException alreadyClosed) {
                log("the silent connection was already closed", alreadyClosed);
            }
        }
    }

    /** The library would print failures that the users of the connection log themselves. */
    @Override
    protected void log(String message, Throwable failure) {
        LOG.log(Level.DEBUG, message, failure);
    }
}
