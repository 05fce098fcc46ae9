/** Database access: connection pools, transactions, and the runtime of generated DAOs. */
// Some of these libraries are automatic modules.
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module io.doudou.data {
    exports io.doudou.data;
    exports io.doudou.data.inbox;
    exports io.doudou.data.lease;
    exports io.doudou.data.outbox;
    exports io.doudou.data.schema;

    // JDBC drivers create its factories by reflection.
    opens io.doudou.data.socket;

    requires transitive io.doudou.core;
    requires transitive jakarta.persistence;
    requires transitive java.sql;
    requires transitive org.jooq;
    requires transitive org.jspecify;
    requires com.zaxxer.hikari;
    requires io.doudou.wiring;
    // Only programs with an H2 file need it.
    requires static com.h2database;
    // Only programs with SQLite have it.
    requires static org.xerial.sqlitejdbc;
    // Only programs with MySQL have it.
    requires static mysql.connector.j;
    // For the hooks of libraries that a program brings.
    requires static org.hibernate.orm.core;
    requires static org.mybatis;
    requires static spring.jdbc;
    requires static spring.tx;
    // For the JUnit extension in users' tests.
    requires static org.junit.jupiter.api;

    provides io.doudou.plugin.Plugin with
            io.doudou.data.DatabasePlugin;
}
