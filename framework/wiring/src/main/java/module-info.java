/** Wires a system of services for tests and the command line, with its databases and its clock. */
@SuppressWarnings("module") // The modules it exports to are compiled after it.
module io.doudou.wiring {
    exports io.doudou.wiring to
            io.doudou.app,
            io.doudou.postgres;
    exports io.doudou.wiring.local to
            io.doudou.app,
            io.doudou.data,
            io.doudou.postgres,
            io.doudou.testkit;

    requires transitive io.doudou.core;
    requires transitive org.jspecify;

    uses io.doudou.wiring.local.TestDatabases;
}
