/** Assembles a running program from its settings. */
@SuppressWarnings({"module", "exports"}) // The gateway is compiled later, and requires the same.
module io.doudou.app {
    exports io.doudou.app;
    exports io.doudou.app.feature to
            io.doudou.gateway;

    requires transitive io.doudou.core;
    requires transitive io.doudou.http.api;
    requires transitive java.logging;
    requires transitive org.jspecify;
    requires io.doudou.http.broker;
    requires io.doudou.http.client;
    requires io.doudou.http.engine;
    requires io.doudou.http.server;
    requires io.doudou.http.syntax;
    requires io.doudou.jobs;
    requires io.doudou.logging;
    requires io.doudou.process;
    requires io.doudou.wiring;

    uses io.doudou.app.Extension;
    uses io.doudou.app.LogLibrary;
    uses io.doudou.http.NodeRecorder.Source;
    uses io.doudou.http.Surface;
    uses io.doudou.http.Tracing;
    uses io.doudou.plugin.Plugin;
}
