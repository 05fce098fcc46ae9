package io.doudou.mcp;

import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.protocol.ServedRoutes;
import io.doudou.http.tool.OfferedTool;
import io.doudou.http.tool.ToolProtocol;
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
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Adds the protocol {@code mcp}, which accepts requests only if {@link McpOptions#PATH} is set. */
public final class McpPlugin implements ProtocolPlugin, Protocol, ToolProtocol {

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

    @Override
    public Optional<Server> offer(
            String title,
            Settings settings,
            Dispatcher dispatcher,
            Supplier<Map<String, OfferedTool>> tools) {
        return settings.get(McpOptions.PATH).isEmpty()
                ? Optional.empty()
                : Optional.of(new McpServer(title, settings, dispatcher, _ -> tools.get()));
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
