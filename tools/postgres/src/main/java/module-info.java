/** A PostgreSQL server for development and tests. The command line uses it on the class path. */
module io.doudou.postgres {
    requires io.doudou.core;
    requires io.doudou.wiring;
    requires java.sql;
    requires org.jspecify;
    requires org.tukaani.xz;

    uses java.sql.Driver;

    provides io.doudou.wiring.local.TestDatabases with
            io.doudou.postgres.PostgresOfTests;
}
