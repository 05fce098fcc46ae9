package io.doudou.cli.table;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.data.Dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the columns of a table whose values can go unchanged from one database to another. */
record SharedColumns(Connection from, Connection to, Dialect dialect, Terminal terminal) {

    private static final Set<Integer> REFUSING =
            Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);

    private record Type(int code, int precision, int scale) {

        /** The database itself refuses a text that is too long, and a number that is too large. */
        boolean holds(Type source) {
            boolean isUnlimited = precision == 0;
            return code == Types.VARCHAR
                    || (REFUSING.contains(code) && REFUSING.contains(source.code))
                    || (code == source.code
                            && (isUnlimited || (scale >= source.scale && source.precision != 0)));
        }
    }

    /**
     * Their names; warns of the others.
     *
     * @throws Failure if one would round or convert values
     */
    List<String> of(String table) throws SQLException {
        var wanted = types(to, table);
        var present = types(from, table);
        var shared = new ArrayList<String>();
        present.forEach((column, type) -> {
            var target = wanted.get(column);
            if (target == null) {
                terminal.warning(
                        "%s.%s is not copied, because this service has no such column"
                                .formatted(table, column));
            } else if (target.holds(type)) {
                shared.add(column);
            } else {
                throw new Failure(
                        "nothing was copied, because %s.%s has another type here, which may round its values; change the type after the copy"
                                .formatted(table, column));
            }
        });
        wanted.keySet().stream()
                .filter(it -> !present.containsKey(it))
                .forEach(it ->
                        terminal.warning(
                                "%s.%s is new, and gets its default".formatted(table, it)));
        // MySQL's driver also calls a column generated that only has a default.
        if (dialect != Dialect.MYSQL) {
            shared.removeAll(computed(table));
        }
        return shared;
    }

    private Map<String, Type> types(Connection connection, String table) throws SQLException {
        try (var statement = connection.createStatement();
                var none =
                        statement.executeQuery(
                                "select * from " + dialect.quoted(table) + " where 1 = 0")) {
            var columns = none.getMetaData();
            var types = new LinkedHashMap<String, Type>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                types.put(
                        columns.getColumnName(i),
                        new Type(
                                columns.getColumnType(i),
                                columns.getPrecision(i),
                                columns.getScale(i)));
            }
            return types;
        }
    }

    private List<String> computed(String table) throws SQLException {
        try (var columns =
                to.getMetaData().getColumns(to.getCatalog(), to.getSchema(), table, "%")) {
            var names = new ArrayList<String>();
            while (columns.next()) {
                if (table.equals(columns.getString("TABLE_NAME"))
                        && "YES".equals(columns.getString("IS_GENERATEDCOLUMN"))
                        && !"YES".equals(columns.getString("IS_AUTOINCREMENT"))) {
                    names.add(columns.getString("COLUMN_NAME"));
                }
            }
            return names;
        }
    }
}
