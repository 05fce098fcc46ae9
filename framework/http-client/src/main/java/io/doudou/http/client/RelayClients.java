package io.doudou.http.client;

import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clients of a gateway. They balance and retry as other clients do, but return every response
 * as it comes, and run no call filters, so that no credentials of the program are added.
 * Thread-safe.
 */
public final class RelayClients {

    /** Opens the client of a service. */
    interface Opener {

        BalancedClient open(String service, boolean isHttp2);
    }

    private final Opener opener;
    private final Map<String, BalancedClient> http1 = new ConcurrentHashMap<>();
    private final Map<String, BalancedClient> http2 = new ConcurrentHashMap<>();

    RelayClients(Opener opener) {
        this.opener = opener;
    }

    /**
     * Sends a request, with retries.
     *
     * @param isHttp2 whether to use HTTP/2; otherwise HTTP/1.1 is used, also with TLS
     * @return a response of any status, whose content is whole or flows
     * @throws io.doudou.fault.ServiceException when there is none
     */
    public NodeResponse send(
            String service, boolean isHttp2, Outgoing request, RelayedCall call, TimeLimit limit) {
        var clients = isHttp2 ? http2 : http1;
        var client = clients.get(service);
        if (client == null) {
            client = clients.computeIfAbsent(service, name -> opener.open(name, isHttp2));
        }
        return client.relay(request, call, limit);
    }
}
