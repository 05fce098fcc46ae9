/** Reads how a program is wired, for tests and the command line. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.wiring {
    exports io.doudou.wiring to
            io.doudou.app;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;
}
