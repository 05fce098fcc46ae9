/** The threads on which HTTP connections run. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.http.engine {
    exports io.doudou.http.loop to
            io.doudou.app,
            io.doudou.gateway,
            io.doudou.http.broker,
            io.doudou.http.client,
            io.doudou.http.server;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http2;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires java.logging;
    requires java.management;
    requires jdk.management;
    requires jdk.net;
}
