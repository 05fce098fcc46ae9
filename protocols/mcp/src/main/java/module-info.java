/** Methods as tools for AI agents: the Model Context Protocol over HTTP. */
module io.doudou.mcp {
    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires io.doudou.http.api;
    requires io.doudou.http.server;
    requires io.doudou.http.syntax;

    provides io.doudou.http.tool.ToolProtocol with
            io.doudou.mcp.McpPlugin;
    provides io.doudou.plugin.Plugin with
            io.doudou.mcp.McpPlugin;
}
