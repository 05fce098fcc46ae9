package io.doudou.data;

import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the views, routines and triggers of a database. */
record StoredPrograms(Connection connection, Dialect dialect) {

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+");
    private static final Pattern CALL = Pattern.compile("([\\p{L}\\p{N}_$]++)[\"`]?\\s*\\(");

    /** The information schema of PostgreSQL shows a text only to its owner. */
    private static final String POSTGRES_VIEWS =
            """
            select viewname, definition from pg_views
            where schemaname not in ('pg_catalog', 'information_schema')
            """;

    private static final String POSTGRES_ROUTINES =
            """
            select proname, pg_get_functiondef(p.oid) from pg_proc p join pg_language l on l.oid = prolang
            where lanname not in ('c', 'internal')
                and pronamespace::regnamespace::text not in ('pg_catalog', 'information_schema')
            """;

    /**
     * @param name in lower case
     * @param text empty if the user may not see it
     */
    record Program(String name, String text) {

        /** Also in a string, which the program may run as SQL. */
        boolean mentions(Collection<String> names) {
            return WORD.matcher(text)
                    .results()
                    .anyMatch(it -> names.contains(it.group().toLowerCase(Locale.ROOT)));
        }
    }

    /** The words of this SQL that may be functions which it calls, in lower case. */
    static List<String> calledIn(String sql) {
        return CALL.matcher(sql).results().map(it -> it.group(1).toLowerCase(Locale.ROOT)).toList();
    }

    List<Program> views() throws SQLException {
        if (dialect == Dialect.POSTGRES) {
            return read(POSTGRES_VIEWS);
        }
        return read(
                dialect == Dialect.SQLITE
                        ? "select name, sql from sqlite_master where type = 'view'"
                        : "select table_name, view_definition from information_schema.views where "
                                + (dialect.isMySql()
                                        ? "table_schema = database()"
                                        : "view_definition is not null"));
    }

    /** Procedures and functions. */
    List<Program> routines() throws SQLException {
        var all = "select routine_name, routine_definition from information_schema.routines where ";
        return switch (dialect) {
            case SQLITE -> List.of();
            case MARIADB, MYSQL -> read(all + "routine_schema = database()");
            case POSTGRES -> read(POSTGRES_ROUTINES);
            case H2 ->
                    Stream.concat(read(all + "routine_definition is not null").stream(), compiled())
                            .toList();
        };
    }

    /** The functions of H2 that have no source, and that it gives its connection. */
    private Stream<Program> compiled() throws SQLException {
        return read(
                        "select routine_name, external_name from information_schema.routines where"
                                + " routine_definition is null and external_name is not null")
                .stream()
                .filter(it -> takesConnection(it.text()))
                .map(it -> new Program(it.name(), ""));
    }

    /** An aggregate has only the name of its class, and gets a connection too. */
    private static boolean takesConnection(String method) {
        var path = method.replaceFirst("\\(.*", "");
        int dot = path.lastIndexOf('.');
        try {
            var loader = Thread.currentThread().getContextClassLoader();
            return Stream.of(
                            Class.forName(path.substring(0, Math.max(0, dot)), false, loader)
                                    .getMethods())
                    .filter(it -> it.getName().equals(path.substring(dot + 1)))
                    .anyMatch(it -> List.of(it.getParameterTypes()).contains(Connection.class));
        } catch (ClassNotFoundException | LinkageError unknown) {
            return true;
        }
    }

    /**
     * Their bodies; of H2, whose triggers are Java, their comments. PostgreSQL applies its policies
     * to them.
     */
    List<Program> triggers() throws SQLException {
        return switch (dialect) {
            case POSTGRES -> List.of();
            case H2 ->
                    read("select distinct trigger_name, remarks from information_schema.triggers");
            case MARIADB, MYSQL ->
                    read(
                            "select trigger_name, action_statement from information_schema.triggers"
                                    + " where trigger_schema = database()");
            case SQLITE ->
                    read("select name, sql from sqlite_master where type = 'trigger'").stream()
                            .map(it ->
                                    new Program(
                                            it.name(),
                                            it.text().replaceFirst("(?is)^.*?\\bbegin\\b", "")))
                            .toList();
        };
    }

    private List<Program> read(String query) throws SQLException {
        return Jdbc.query(
                connection,
                query,
                row ->
                        new Program(
                                TenantExposure.bare(row.getString(1)),
                                Objects.requireNonNullElse(row.getString(2), "")));
    }
}
