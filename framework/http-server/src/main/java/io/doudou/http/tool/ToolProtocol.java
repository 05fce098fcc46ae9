package io.doudou.http.tool;

import io.doudou.http.dispatch.Dispatcher;
import io.doudou.option.Settings;
import io.doudou.protocol.Protocol;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A protocol that can offer the tools of other programs. The service loader finds it. */
public interface ToolProtocol {

    String name();

    /**
     * Creates its endpoint; empty if the settings ask for none.
     *
     * @param title of the server, as clients show it
     * @param tools the current ones, by name and in a stable order
     */
    Optional<Protocol.Server> offer(
            String title,
            Settings settings,
            Dispatcher dispatcher,
            Supplier<Map<String, OfferedTool>> tools);
}
