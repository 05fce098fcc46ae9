package io.doudou.app;

import io.doudou.http.server.Listening;

import java.time.Duration;
import java.util.List;

/**
 * The port of the services, and the separate ports of management extensions, which stay open while
 * the services drain, and close last.
 */
record SeveralPorts(Listening services, List<Listening> managementServers) implements Listening {

    @Override
    public String address() {
        return services.address();
    }

    @Override
    public int port() {
        return services.port();
    }

    @Override
    public void retire() {
        services.retire();
    }

    @Override
    public boolean drain(Duration grace) throws InterruptedException {
        return services.drain(grace);
    }

    @Override
    public void close() {
        services.close();
        managementServers.forEach(Listening::close);
    }
}
