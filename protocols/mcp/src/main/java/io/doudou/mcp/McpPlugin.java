package io.doudou.mcp;

import io.doudou.http.protocol.ServedRoutes;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.ProtocolPlugin;
import io.doudou.protocol.Head;
import io.doudou.protocol.Incoming;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Reply;
import io.doudou.protocol.Served;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Adds the protocol {@code mcp}, which accepts requests only if {@link McpOptions#PATH} is set. */
public final class McpPlugin implements ProtocolPlugin, Protocol {

    /** For the service loader. */
    public McpPlugin() {}

    @Override
    public String name() {
        return "mcp";
    }

    @Override
    public List<Option<?>> options() {
        return McpOptions.ALL;
    }

    @Override
    public Protocol open(Settings settings) {
        return this;
    }

    @Override
    public Server serve(Served application) {
        return application.settings().get(McpOptions.PATH).isEmpty()
                ? new Off()
                : ServiceTools.server((ServedRoutes) application);
    }

    private record Off() implements Server {

        @Override
        public @Nullable Admission admit(Head head) {
            return null;
        }

        @Override
        public Reply answer(Incoming request) {
            throw new IllegalStateException("no request is admitted");
        }
    }
}
