/** The HTTP types that programs use. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.http.api {
    exports io.doudou.http;
    exports io.doudou.http.language to
            io.doudou.http.server;
    exports io.doudou.http.unrouted to
            io.doudou.http.server,
            io.doudou.management;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires io.doudou.http.syntax;
}
