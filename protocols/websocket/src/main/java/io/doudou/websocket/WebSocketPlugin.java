package io.doudou.websocket;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.ProtocolPlugin;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Remote;
import io.doudou.protocol.Served;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Adds the protocol {@code websocket}. */
public final class WebSocketPlugin implements ProtocolPlugin {

    @Override
    public String name() {
        return "websocket";
    }

    @Override
    public List<Option<?>> options() {
        return WebSocketOptions.ALL;
    }

    @Override
    public Protocol open(Settings settings) {
        return new WebSocketProtocol(
                Breakpoints.outlast(settings.get(WebSocketOptions.PING)), Ticker.system());
    }

    @Override
    public boolean isTransport() {
        return true;
    }

    private record WebSocketProtocol(Duration ping, Ticker ticker) implements Protocol {

        @Override
        public Server serve(Served application) {
            return new SocketServer(application);
        }

        @Override
        public Optional<Client> client(Remote node) {
            return node.isHttp()
                    ? Optional.of(new SocketClient(node, ping, ticker))
                    : Optional.empty();
        }
    }
}
