package io.doudou.gateway.routing;

import io.doudou.http.FieldList;
import io.doudou.http.Outgoing;
import io.doudou.http.client.Clients;
import io.doudou.http.dispatch.PublicDocument;
import io.doudou.http.loop.Engine;
import io.doudou.http.socket.ClientLimits;
import io.doudou.http.socket.ClientTls;
import io.doudou.http.socket.Dialer;
import io.doudou.http.socket.NodeAddress;
import io.doudou.http.socket.NodeConnections;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Fetches descriptions from nodes, with the TLS settings of all clients. Thread-safe. */
final class DescriptionClient implements DescriptionSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int CONNECTIONS_MAX = 4;

    private final ClientLimits limits;
    private final Dialer dialer;
    private final Ticker ticker;
    private final Map<String, NodeConnections> nodes = new ConcurrentHashMap<>();

    DescriptionClient(Settings settings, Engine engine, Ticker ticker) {
        var usual = Clients.limits(settings);
        this.limits =
                new ClientLimits(
                        CONNECTIONS_MAX,
                        usual.connectTimeout(),
                        TIMEOUT,
                        usual.idleTimeout(),
                        Description.BYTES_MAX,
                        usual.lifetime());
        this.dialer = new Dialer(engine, limits, new ClientTls(settings), ticker);
        this.ticker = ticker;
    }

    @Override
    public Description fetch(String address, Description known) {
        var end = ticker.nanos() + TIMEOUT.toNanos();
        var limit = new TimeLimit(end, false, "no response within " + TIMEOUT.toSeconds() + "s");
        var node = nodes.computeIfAbsent(address, this::connect);
        return read(node.send(request(known), limit, NodeResponse.Shape.WHOLE), known);
    }

    private NodeConnections connect(String address) {
        return new NodeConnections(dialer, "the node", NodeAddress.parse(address), limits, ticker);
    }

    @Override
    public void disconnect(String address) {
        var node = nodes.remove(address);
        if (node != null) {
            node.close();
        }
    }

    private static Outgoing request(Description known) {
        var tag = '"' + Long.toString(known.startedMillis(), Character.MAX_RADIX) + '"';
        return new Outgoing(
                "GetPublic",
                "GET",
                PublicDocument.PATH,
                "",
                FieldList.of("If-None-Match", tag),
                Outgoing.Nothing.HERE,
                true,
                Optional.empty());
    }

    private static Description read(NodeResponse response, Description known) {
        var status = response.status();
        if (status == 304) {
            return known;
        }
        if (status >= 500 || status == 429) {
            throw new IllegalArgumentException("the response has the status " + status);
        }
        if (status != 200) {
            return Description.EMPTY;
        }
        return switch (response.content()) {
            case NodeResponse.Whole whole -> Description.parse(whole.bytes());
            case NodeResponse.Cut cut -> throw cut.failure();
            case NodeResponse.Encoded _, NodeResponse.Refused _, NodeResponse.Flow _ ->
                    throw new IllegalArgumentException("it is not JSON");
        };
    }

    @Override
    public void close() {
        nodes.keySet().forEach(this::disconnect);
        dialer.close();
    }
}
