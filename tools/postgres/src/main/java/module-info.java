/** A PostgreSQL server for development and tests. The command line uses it on the class path. */
module io.doudou.postgres {
    requires io.doudou.core;
    requires java.sql;
    requires org.jspecify;
    requires org.tukaani.xz;

    uses java.sql.Driver;

    provides io.doudou.system.TestDatabases with
            io.doudou.postgres.PostgresOfTests;
}
