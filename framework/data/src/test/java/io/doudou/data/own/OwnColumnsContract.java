package io.doudou.data.own;

import static io.doudou.data.own.Twins.OWN;
import static io.doudou.data.own.Twins.PLAIN;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Dao;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;

import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * As a key, a column or a child's column, an own type is the same as the type that it stands for.
 */
abstract class OwnColumnsContract {

    @Parameter private Dialect dialect;

    @AutoClose private Database database;

    @Test
    void eachKindWorksAsJavacCompilesIt() throws Exception {
        tryAll(Twins.BY_JAVAC);
    }

    @Test
    void eachKindWorksAsEclipseCompilesIt() throws Exception {
        tryAll(Twins.byEclipse());
    }

    private void tryAll(Sources sources) throws Exception {
        database = Database.at(Databases.create(dialect));
        for (var kind : Kind.values()) {
            Tables.update(database, sources.type(PLAIN + "." + kind.label()));
            var low = kind.wrap.apply(kind.values.getFirst());
            var high = kind.wrap.apply(kind.values.getLast());
            var own = dao(sources, OWN, kind);
            var first = row(sources, OWN, kind, low, Optional.of(high));
            var second = row(sources, OWN, kind, high, Optional.empty());

            assertThat(own.insertAll(List.of(first, second))).containsExactly(first, second);
            assertThat(dao(sources, PLAIN, kind).get(kind.values.getFirst()))
                    .contains(
                            row(
                                    sources,
                                    PLAIN,
                                    kind,
                                    kind.values.getFirst(),
                                    Optional.of(kind.values.getLast())));
            query(sources, kind, own, List.of(first, second));

            var changed = row(sources, OWN, kind, high, Optional.of(low));
            assertThat(own.upsert(changed)).isEqualTo(changed);
            assertThat(own.update(second)).contains(second);
            assertThat(own.delete(low)).isTrue();
            assertThat(own.selectAll()).containsExactly(second);
        }
    }

    @SuppressWarnings("unchecked") // The columns have the kind's type.
    private void query(Sources sources, Kind kind, Dao<Object, Object> own, List<Object> rows)
            throws Exception {
        var table =
                (Table<?>)
                        sources.type(OWN + "." + kind.label() + "Table")
                                .getField(kind.label().toUpperCase(Locale.ROOT))
                                .get(null);
        var id = (Field<Object>) table.field("id");
        var values = kind.values.stream().map(kind.wrap).toList();

        assertThat(own.select(id.gt(values.getFirst()))).containsExactly(rows.getLast());
        assertThat(own.select(id.in(values).and(DSL.trueCondition()), id.desc()))
                .isEqualTo(rows.reversed());
        assertThat(own.selectGrouped(id, values).get(values.getFirst()))
                .containsExactly(rows.getFirst());
        var page = own.pageAfter(DSL.noCondition(), "", 1, id);
        assertThat(own.pageAfter(DSL.noCondition(), page.next().orElseThrow(), 1, id).items())
                .containsExactly(rows.getLast());
        assertThat(database.jooq().fetchCount(table, id.eq(DSL.inline(values.getLast(), id))))
                .isOne();
        assertThat(database.jooq().select(id).from(table).fetch(id))
                .hasSize(2)
                .hasOnlyElementsOfType(kind.type);
    }

    @SuppressWarnings("unchecked") // Each DAO gets its own records.
    private Dao<Object, Object> dao(Sources sources, String side, Kind kind) throws Exception {
        return (Dao<Object, Object>)
                Sources.call(sources.type(side + "." + kind.label() + "Dao"), "of", database);
    }

    private static Object row(
            Sources sources, String side, Kind kind, Object id, Optional<Object> maybe)
            throws ReflectiveOperationException {
        var name = side + "." + kind.label();
        return sources.record(name, id, maybe, List.of(sources.record(name + "$Part", id)));
    }
}
