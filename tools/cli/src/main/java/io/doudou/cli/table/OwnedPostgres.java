package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import io.doudou.data.DatabaseAddress;
import io.doudou.data.Dialect;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * A database of the project's own PostgreSQL. Its copies are further databases of that server.
 *
 * @param server the address of the administrator, in another database
 * @param address that of the service
 * @param empty the options of {@code create database} for a new one
 */
record OwnedPostgres(
        String name,
        Path folder,
        DatabaseAddress server,
        DatabaseAddress address,
        Supplier<String> empty,
        ClassLoader drivers)
        implements OwnedDatabase {

    private static final int ATTEMPTS = 3;
    private static final String IN_USE = "55006";

    @Override
    public boolean rollsBackMigrations() {
        return true;
    }

    @Override
    public Dialect dialect() {
        return Dialect.POSTGRES;
    }

    /** Its sessions are ended where they are in the way. */
    @Override
    public boolean isLocked() {
        return false;
    }

    @Override
    public MigrationHistory history() throws SQLException {
        try (var connection = address.connect(drivers)) {
            return MigrationHistory.of(connection, Dialect.POSTGRES);
        }
    }

    @Override
    public void setChecksums(List<MigrationHistory.Entry> migrations) throws SQLException {
        try (var connection = address.connect(drivers)) {
            MigrationHistory.setChecksums(migrations, connection);
        }
    }

    @Override
    public void copyTo(int number) throws SQLException {
        try (var connection = server.connect(drivers)) {
            create(connection, copy(number), name);
        }
    }

    @Override
    public void restore(int number) throws SQLException {
        try (var connection = server.connect(drivers)) {
            create(connection, copy("new"), copy(number));
            takeNew(connection);
        }
    }

    @Override
    public void clear() throws SQLException {
        try (var connection = server.connect(drivers)) {
            drop(connection, copy("new"));
            execute(
                    connection,
                    "create database %s owner %s %s"
                            .formatted(copy("new"), owner(connection), empty.get()));
            takeNew(connection);
        }
    }

    private void takeNew(Connection connection) throws SQLException {
        drop(connection, copy("old"));
        // Statements that are sent together are one transaction.
        alone(
                connection,
                name,
                "alter database %1$s rename to %2$s; alter database %3$s rename to %1$s"
                        .formatted(quoted(name), copy("old"), copy("new")));
        drop(connection, copy("old"));
    }

    @Override
    public void deleteCopy(int number) throws SQLException {
        try (var connection = server.connect(drivers)) {
            drop(connection, copy(number));
        }
    }

    private void create(Connection connection, String database, String template)
            throws SQLException {
        drop(connection, database);
        alone(
                connection,
                template,
                "create database %s template %s owner %s"
                        .formatted(database, quoted(template), owner(connection)));
        copySettingsAndGrants(connection, template, database);
    }

    /** A template passes on neither the settings nor the grants of the database itself. */
    private static void copySettingsAndGrants(Connection connection, String from, String to)
            throws SQLException {
        var sql =
                """
                do $$ declare source pg_database; target pg_database; each record; begin
                    select * into source from pg_database where datname = '%s';
                    select * into target from pg_database where datname = '%s';
                    insert into pg_db_role_setting (setdatabase, setrole, setconfig)
                        select target.oid, setrole, setconfig from pg_db_role_setting where setdatabase = source.oid;
                    execute format('alter database %%I connection limit %%s', target.datname, source.datconnlimit);
                    if source.datacl is not null then
                        execute format('revoke all on database %%I from public, %%s', target.datname, target.datdba::regrole);
                    end if;
                    for each in select * from aclexplode(source.datacl) loop
                        execute format('grant %%s on database %%I to %%s %%s', each.privilege_type, target.datname,
                            case each.grantee when 0 then 'public' else each.grantee::regrole::text end,
                            case when each.is_grantable then 'with grant option' else '' end);
                    end loop;
                end $$
                """
                        .formatted(from, to);
        execute(connection, sql);
    }

    private String owner(Connection connection) throws SQLException {
        return texts(
                        connection,
                        "select datdba::regrole::text from pg_database where datname = '"
                                + name
                                + "'")
                .getFirst();
    }

    /**
     * Runs a statement that needs a database without sessions. A pool may connect again at once.
     */
    private static void alone(Connection connection, String database, String sql)
            throws SQLException {
        for (int attempt = 1; ; attempt++) {
            execute(
                    connection,
                    "select pg_terminate_backend(pid) from pg_stat_activity where datname = '"
                            + database
                            + "'");
            try {
                execute(connection, sql);
                return;
            } catch (SQLException refused) {
                if (attempt == ATTEMPTS || !IN_USE.equals(refused.getSQLState())) {
                    throw refused;
                }
            }
        }
    }

    private static void drop(Connection connection, String database) throws SQLException {
        execute(connection, "drop database if exists " + database + " with (force)");
    }

    /** The name of the database may have the greatest length already. */
    private String copy(Object suffix) {
        return "doudou_copy_"
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", "")
                + "_"
                + suffix;
    }

    private static String quoted(String database) {
        return Dialect.POSTGRES.quoted(database);
    }
}
