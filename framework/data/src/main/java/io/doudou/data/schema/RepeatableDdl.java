package io.doudou.data.schema;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Dialect;

import java.util.List;

/**
 * Writes PostgreSQL's statements for a migration outside a transaction. Flyway runs all of it again
 * if the node was killed, so each statement must accept what any part of it has left.
 */
final class RepeatableDdl {

    private final Ddl ddl = new Ddl(Dialect.POSTGRES);
    private final String table;

    RepeatableDdl(String table) {
        this.table = table;
    }

    List<String> createIndex(IndexDefinition index) {
        return List.of(
                afterEarlierAttempt(index),
                ddl.createIndex(table, index, true)
                        .replaceFirst("concurrently", "$0 if not exists"));
    }

    /**
     * The server goes on building for a client that is gone. Its index is awaited and kept, or a
     * node that is killed for starting slowly would never get further. The build in turn waits for
     * older transactions, hence the commit.
     */
    private String afterEarlierAttempt(IndexDefinition index) {
        return """
        do $earlier_attempt$
        declare
            earlier regclass := to_regclass(%s);
        begin
            if pg_get_indexdef(earlier, 0, true) <> %s then
                raise 'another index has the name %%', earlier;
            end if;
            while exists (select from pg_stat_progress_create_index
                    where datname = current_database() and index_relid = earlier) loop
                perform pg_sleep(0.2);
                commit;
            end loop;
            if exists (select from pg_index where indexrelid = earlier and not indisvalid) then
                execute 'drop index ' || earlier;
            end if;
        end $earlier_attempt$\
        """
                .formatted(ddl.text(ddl.beside(table, index.name())), spelling(index));
    }

    /** An expression for the definition as the server spells it. */
    private String spelling(IndexDefinition index) {
        return "format('CREATE %sINDEX %%I ON %%s USING btree (%s)', %s, %s::regclass, %s)"
                .formatted(
                        index.unique() ? "UNIQUE " : "",
                        index.columns().stream()
                                .map(column -> column.endsWith(" desc") ? "%I DESC" : "%I")
                                .collect(joining(", ")),
                        ddl.text(index.name()),
                        ddl.text(ddl.name(table)),
                        index.names().stream().map(ddl::text).collect(joining(", ")));
    }

    String dropIndex(IndexDetails index) {
        return index.constraint().isEmpty()
                ? "drop index if exists " + ddl.beside(table, index.name())
                : dropConstraint(index.constraint());
    }

    /** One statement, so that the table is never without the constraint. */
    String addConstraint(String name, String definition) {
        return dropConstraint(name) + ", add " + definition;
    }

    private String dropConstraint(String name) {
        return "alter table "
                + ddl.name(table)
                + " drop constraint if exists "
                + Dialect.POSTGRES.quoted(name);
    }
}
