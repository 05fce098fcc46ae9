/** Methods as tools for AI agents: the Model Context Protocol over HTTP. */
@SuppressWarnings("module") // The module it exports to is compiled after it.
module io.doudou.mcp {
    exports io.doudou.mcp to
            io.doudou.gateway;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires io.doudou.http.api;
    requires io.doudou.http.server;
    requires io.doudou.http.syntax;

    provides io.doudou.plugin.Plugin with
            io.doudou.mcp.McpPlugin;
}
