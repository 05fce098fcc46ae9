package io.doudou.data.socket;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;

import java.net.Socket;

/** {@link WatchedSockets} for MySQL's driver, which has a factory type of its own. */
public final class WatchedMySqlSockets extends StandardSocketFactory {

    public WatchedMySqlSockets() {}

    @Override
    protected Socket createSocket(PropertySet properties) {
        return new WatchedSockets().createSocket();
    }
}
