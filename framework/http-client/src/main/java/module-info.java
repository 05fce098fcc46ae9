/** Calls other services over HTTP. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.http.client {
    exports io.doudou.client;
    exports io.doudou.http.client to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.broker;
    exports io.doudou.http.socket to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.broker;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires transitive io.doudou.http.api;
    requires io.doudou.http.engine;
    requires io.doudou.http.syntax;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;

    uses io.doudou.plugin.Plugin;
}
