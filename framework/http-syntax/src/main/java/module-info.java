/** What HTTP client and server share without sockets: formats, memory budget, traced bodies. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.http.syntax {
    exports io.doudou.http.form to
            io.doudou.http.api,
            io.doudou.http.server;
    exports io.doudou.http.items to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.api,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.mcp;
    exports io.doudou.http.memory to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.client,
            io.doudou.http.server;
    exports io.doudou.http.span to
            io.doudou.http.client,
            io.doudou.http.server;
    exports io.doudou.http.text to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.api,
            io.doudou.http.broker,
            io.doudou.http.client,
            io.doudou.http.server,
            io.doudou.mcp,
            io.doudou.security;
    exports io.doudou.http.wire to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.client,
            io.doudou.http.server;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires io.netty.buffer;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires java.xml;
}
