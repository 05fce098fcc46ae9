/** One address for the public methods of all services in a registry. */
module io.doudou.gateway {
    exports io.doudou.gateway;

    requires transitive io.doudou.http;
    requires io.doudou.http.client;
    requires io.doudou.http.engine;
    requires io.doudou.http.server;
    requires io.doudou.http.syntax;
    requires io.doudou.management;
    requires io.doudou.security;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;

    uses io.doudou.http.tool.ToolProtocol;

    provides io.doudou.app.Extension with
            io.doudou.gateway.program.GatewayExtension;
}
