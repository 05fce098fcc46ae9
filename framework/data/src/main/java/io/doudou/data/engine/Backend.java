package io.doudou.data.engine;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The server's end of a connection, about which another connection can ask.
 *
 * @param server tells this server from others at the same address
 * @param client tells this connection from a later one with the same id
 * @param since when it was there, in Unix seconds by the server's clock
 * @param isShared whether a pooler is in between, so that each transaction may have another id
 */
public record Backend(
        ServerEngine engine,
        String server,
        String user,
        long id,
        String client,
        boolean isReadOnly,
        long since,
        boolean isShared) {

    /** Asks a driver's own connection; empty if the server does not tell. */
    public static Optional<Backend> of(Connection connection, ServerEngine engine)
            throws SQLException {

        try (var statement = connection.createStatement();
                var row = statement.executeQuery(engine.identityQuery())) {
            if (!row.next()) {
                return Optional.empty();
            }
            long id = row.getLong(3);
            return Optional.of(
                    new Backend(
                            engine,
                            row.getString(1),
                            row.getString(2),
                            id,
                            row.getString(4),
                            row.getBoolean(5),
                            row.getLong(6),
                            !wasGreetedWith(id, connection, engine)));
        } catch (SQLException failure) {
            if (FailureCodes.isConnectionLost(failure)) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** A pooler greets its clients with an id that it has made up. */
    private static boolean wasGreetedWith(long id, Connection connection, ServerEngine engine) {

        try {
            return connection.getClass().getMethod(engine.idGetter()).invoke(connection)
                            instanceof Number greeted
                    && greeted.longValue() == id;
        } catch (ReflectiveOperationException otherDriver) {
            return false;
        }
    }

    /**
     * False if it is gone, or waits for its client.
     *
     * @param other a connection of the same user to the same server
     */
    public boolean mayBeWorking(Connection other) throws SQLException {
        return engine.mayBeWorking(this, other);
    }
}
