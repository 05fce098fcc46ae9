package io.doudou.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.wiring.local.LocalPostgres;

import java.io.IOException;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The role that programs connect as, which row security binds as in production. As a member of the
 * superuser's role it may use and change all that the superuser owns, but is no superuser itself.
 *
 * @param adminUrl has {@link LocalPostgres#DATABASE} in place of a name
 */
record OrdinaryRole(Binaries binaries, String adminUrl) {

    static final String NAME = "doudou";

    /** A view reads with the rights of its owner. */
    private static final String TAKE_VIEWS =
            """
            do $$ declare each regclass; begin
                for each in select oid from pg_class
                    where relkind = 'v' and relowner = 'postgres'::regrole
                    and relnamespace not in ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
                loop execute format('alter view %s owner to doudou', each); end loop;
            end $$
            """;

    /** It may log in only after the last step, so an interrupted attempt is repeated. */
    void createIfMissing(String password) throws IOException {
        try (var connection = connect("postgres");
                var admin = connection.createStatement()) {
            var mayLogIn =
                    texts(
                            admin,
                            "select rolcanlogin::text from pg_roles where rolname = '%s'"
                                    .formatted(NAME));
            if (mayLogIn.isEmpty()) {
                admin.execute(
                        "create role %s createdb createrole replication in role postgres"
                                .formatted(NAME));
            }
            if (!mayLogIn.contains("true")) {
                for (var database :
                        texts(
                                admin,
                                "select datname from pg_database where datallowconn and not"
                                        + " datistemplate")) {
                    takeViews(database);
                }
                admin.execute(
                        "alter role %s login password '%s'"
                                .formatted(NAME, password.replace("'", "''")));
            }
        } catch (SQLException failure) {
            throw new IOException(
                    "cannot create the role " + NAME + ": " + failure.getMessage(), failure);
        }
    }

    private void takeViews(String database) throws SQLException {
        try (var connection = connect(database);
                var admin = connection.createStatement()) {
            admin.execute(TAKE_VIEWS);
        }
    }

    private Connection connect(String database) throws SQLException {
        return binaries.connect(
                adminUrl.replace(LocalPostgres.DATABASE, URLEncoder.encode(database, UTF_8)));
    }

    private static List<String> texts(Statement statement, String query) throws SQLException {
        var texts = new ArrayList<String>();
        try (var rows = statement.executeQuery(query)) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }
}
