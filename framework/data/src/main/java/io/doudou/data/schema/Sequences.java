package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Plans the sequences that a record names and the database lacks. It changes and drops none. */
record Sequences(Catalog catalog) {

    static boolean fills(Dialect dialect, RecordDescription.Column column) {
        return column.sequence().isPresent()
                && (dialect == Dialect.POSTGRES || dialect == Dialect.H2);
    }

    /**
     * The steps, which must follow those of the table.
     *
     * @param mayHaveRows whether a new sequence must begin above the table's keys
     */
    List<Step> missing(RecordDescription table, boolean mayHaveRows) throws SQLException {
        var steps = new ArrayList<Step>();
        for (var column : table.columns()) {
            if (fills(catalog.dialect(), column)
                    && !exists(column.sequence().orElseThrow().name())) {
                steps.add(create(table, column, mayHaveRows));
            }
        }
        return steps;
    }

    /** The generator admits only letters, digits and underscores in the name. */
    private boolean exists(String name) throws SQLException {
        var query =
                catalog.dialect() == Dialect.H2
                        ? """
                        select 1 from information_schema.sequences
                        where '%s' in (sequence_schema || '.' || sequence_name,
                          case when sequence_schema = current_schema then sequence_name end)\
                        """
                                .formatted(name)
                        : "select 1 where to_regclass('%s') is not null"
                                .formatted(catalog.quoted(name));
        return !catalog.query(query, _ -> true).isEmpty();
    }

    private Step create(
            RecordDescription table, RecordDescription.Column column, boolean mayHaveRows) {
        var sequence = column.sequence().orElseThrow();
        var name = catalog.quoted(sequence.name());
        var sql = new ArrayList<String>();
        sql.add(
                "create sequence if not exists %s start with %s increment by %s"
                        .formatted(name, sequence.start(), sequence.increment()));
        if (mayHaveRows) {
            var last =
                    "(select max(%s) from %s)"
                            .formatted(
                                    catalog.dialect().quoted(column.name()),
                                    catalog.quoted(table.name()));
            sql.add(
                    (catalog.dialect() == Dialect.H2
                                    ? "alter sequence %1$s restart with (select greatest(next value"
                                            + " for %1$s, coalesce(%2$s, 0) + 1))"
                                    : "select setval('%1$s', greatest(nextval('%1$s'), %2$s + 1),"
                                            + " false)")
                            .formatted(name, last));
        }
        return Step.of("create the sequence " + sequence.name(), sql);
    }
}
