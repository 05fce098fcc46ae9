package io.doudou.data.socket;

import com.mysql.cj.conf.PropertyKey;
import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;

/** {@link WatchedSockets} for MySQL's driver, which has a factory type of its own. */
public final class WatchedMySqlSockets extends StandardSocketFactory {

    public WatchedMySqlSockets() {}

    /** Makes {@code connectTimeout} include the login, as MariaDB's driver does. */
    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // The driver's signature.
    public <T extends Closeable> T connect(
            String host, int port, PropertySet properties, int loginMillis) throws IOException {
        return super.connect(
                host,
                port,
                properties,
                properties.getIntegerProperty(PropertyKey.connectTimeout).getValue());
    }

    @Override
    protected Socket createSocket(PropertySet properties) {
        return new WatchedSockets().createSocket();
    }
}
