/** Writes log lines without blocking the caller. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.logging {
    exports io.doudou.logging to
            io.doudou.app,
            io.doudou.http.server,
            io.doudou.log4j,
            io.doudou.logback;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
    requires java.logging;
}
