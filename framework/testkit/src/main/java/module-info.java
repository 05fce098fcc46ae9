/** Contract tests for the interfaces of core, a manual clock, and other test support. */
module io.doudou.testkit {
    exports io.doudou.testkit;

    requires transitive io.doudou.core;
    requires transitive java.logging;
    requires static java.compiler;
    requires io.doudou.wiring;
    requires java.net.http;
    requires java.sql;
    requires jdk.httpserver;
    requires jdk.management;
    requires org.assertj.core;
    requires org.junit.jupiter.params;
    requires transitive org.junit.jupiter.api;

    provides io.doudou.wiring.local.TestDatabases with
            io.doudou.testkit.databases.InstalledDatabases.MariaDb,
            io.doudou.testkit.databases.InstalledDatabases.MySql;
    provides org.junit.jupiter.api.extension.Extension with
            io.doudou.testkit.watchdog.WatchdogExtension;
}
