package io.doudou.data;

import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The sequence behind a generated key. PostgreSQL and H2 do not advance it when a row brings its
 * own key, and would later generate that key again; the other databases do.
 *
 * <p>A sequence is left alone if the database user may not change it. Unless the record names it,
 * it must also count by one, and belong to the column.
 */
record KeySequence(Statements statements, TableSql sql, Column<?> column) {

    private static final String H2_IS_BEHIND =
            """
            select 1 from information_schema.columns
            where table_schema = coalesce(nullif(?, ''), current_schema)
              and table_name = ? and column_name = ?
              and identity_increment = 1 and identity_base <= ? and identity_maximum > ?
              and exists (select 1 from information_schema.users
                          where upper(user_name) = upper(current_user) and is_admin)\
            """;

    /** Makes the sequence generate only values above this key. */
    void pass(long key) {
        switch (statements.dialect()) {
            case POSTGRES -> execute(postgresBlock(key));
            case H2 -> passInH2(key);
            case MARIADB, MYSQL, SQLITE -> {}
        }
    }

    /**
     * The lock keeps two callers from setting the sequence back. The exception releases it at once,
     * and does not undo {@code setval}. The last value is null until the first is generated.
     */
    private String postgresBlock(long key) {
        return """
        do $sequence$
        declare
          counter regclass := %s;
          given bigint := %s;
        begin
          if exists (select from pg_sequence
                     where seqrelid = counter and seqincrement between 1 and %s and seqmax > given)
              and has_sequence_privilege(counter, 'update')
              and has_sequence_privilege(counter, 'select, usage') then
            if coalesce(pg_sequence_last_value(counter), 0) < given then
              perform pg_advisory_xact_lock('pg_sequence'::regclass::int, counter::int);
              if nextval(counter) < given then
                perform setval(counter, given);
              end if;
              raise sqlstate 'DD001';
            end if;
          end if;
        exception when sqlstate 'DD001' then null;
        end $sequence$\
        """
                .formatted(
                        named().map(KeySequence::literal)
                                .orElse(
                                        "pg_get_serial_sequence(%s, %s)"
                                                .formatted(
                                                        literal(sql.table()),
                                                        literal(column.name()))),
                        key,
                        named().isPresent() ? Integer.MAX_VALUE : 1);
    }

    /** The sequence that the record names, in SQL. */
    private Optional<String> named() {
        var dialect = statements.dialect();
        return column.sequence(dialect).map(name -> TableSql.quoted(dialect, name));
    }

    /** Unlike other DDL, a restart does not commit. All DAOs of a table share the column object. */
    private void passInH2(long key) {
        synchronized (column) {
            if (named().isPresent()) {
                passNamedInH2(named().get(), key);
            } else if (statements.direct(connection -> isBehindInH2(connection, key))) {
                execute(
                        "alter table %s alter column %s restart with %s"
                                .formatted(sql.table(), sql.quoted(column), key + 1));
            }
        }
    }

    private void passNamedInH2(String sequence, long key) {
        var next = "select next value for " + sequence;
        if (statements.direct(connection -> Jdbc.number(connection, next)) < key) {
            execute("alter sequence %s restart with %s".formatted(sequence, key + 1));
        }
    }

    private boolean isBehindInH2(Connection connection, long key) throws SQLException {
        int dot = sql.name().lastIndexOf('.');
        var schema = sql.name().substring(0, Math.max(0, dot));
        var table = sql.name().substring(dot + 1);
        return Jdbc.exists(connection, H2_IS_BEHIND, schema, table, column.name(), key, key);
    }

    private void execute(String text) {
        statements.direct(connection -> Jdbc.execute(connection, text));
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
