package io.doudou.data;

import org.jooq.Field;
import org.jooq.Record;
import org.jooq.RecordMapper;
import org.jooq.RecordMapperProvider;
import org.jooq.RecordType;
import org.jooq.TableField;
import org.jooq.exception.MappingException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Makes jOOQ's {@code fetchInto(Book.class)} and its like fill records by name: those of tables by
 * their generated code, and others by reflection. jOOQ maps all other types. Thread-safe.
 */
final class RecordMappers implements RecordMapperProvider, RecordMatcher {

    /** Bound while {@link #intoByName} runs; jOOQ passes nothing else to a provider. */
    private static final ScopedValue<Boolean> BY_NAME = ScopedValue.newInstance();

    private final Database database;
    private final RecordMapperProvider others;
    private final Map<Class<?>, Dao<?, ?>> daos = new ConcurrentHashMap<>();
    private final Map<Class<?>, RecordShape> shapes = new ConcurrentHashMap<>();

    /** {@code row.into(type)} asks for a mapper for each row, so the latest is kept. */
    private final Map<Class<?>, Latest> latest = new ConcurrentHashMap<>();

    RecordMappers(Database database, RecordMapperProvider others) {
        this.database = database;
        this.others = others;
    }

    /**
     * {@code row.into(type)} for API that has always had names, whatever the project's defaults.
     */
    static <T> T intoByName(Record row, Class<T> type) {
        return ScopedValue.where(BY_NAME, true).call(() -> row.into(type));
    }

    /**
     * Checks that the rows of one group belong together, if the row is from a database of Doudou.
     */
    static void checkGroups(Record row, Field<?> key) {
        var configuration = row.configuration();
        if (configuration != null
                && configuration.recordMapperProvider() instanceof RecordMappers own) {
            new KeysOfAllTenants(own.database.statements()).checkGroups(key);
        }
    }

    @Override
    public <R extends Record, E> RecordMapper<R, E> provide(
            RecordType<R> rowType, Class<? extends E> type) {
        if (!type.isRecord() || (rowType.size() == 1 && rowType.type(0) == type)) {
            return others.provide(rowType, type);
        }
        var known = latest.get(type);
        var prefersNames = BY_NAME.isBound();
        if (known == null || !known.isFor(rowType) || known.prefersNames() != prefersNames) {
            known = new Latest(rowType, prefersNames, reader(rowType, type, prefersNames));
            latest.put(type, known);
        }
        var reader = new AbsentInGroups(database.statements(), type, known.reader());
        var lists = new AbsentInLists(database.statements(), type);
        return row -> type.cast(lists.checked(reader.apply(row)));
    }

    private Function<Record, @Nullable Object> reader(
            RecordType<?> rowType, Class<?> type, boolean prefersNames) {
        var columns = QueryColumn.of(rowType.fields());
        if (RecordShape.isRow(type) || database.statements().mapsByName()) {
            return byName(type, columns, 0).unlessAbsent();
        }
        if (prefersNames) {
            try {
                return byName(type, columns, 0).unlessAbsent();
            } catch (MappingException unmatched) {
                // A query that is only right by position worked with these defaults.
                if (hasNameOutOfPlace(type, columns)) {
                    throw unmatched;
                }
            }
        }
        try {
            var byPosition = byPosition(rowType, type);
            warnOfNames(type, columns);
            return byPosition;
        } catch (MappingException noPositions) {
            return byName(type, columns, 0).unlessAbsent();
        }
    }

    private boolean hasNameOutOfPlace(Class<?> type, List<QueryColumn> columns) {
        var names = shape(type).components().stream().map(each -> each.name()).toList();
        return columns.stream()
                .filter(column -> column.index() < names.size())
                .filter(column -> !column.isNamedInJava(names.get(column.index())))
                .filter(column -> !column.isNamedWithTable(names.get(column.index())))
                .anyMatch(column -> names.stream().anyMatch(column::isNamedInJava));
    }

    @SuppressWarnings("unchecked") // The rows are of this type.
    private Function<Record, @Nullable Object> byPosition(RecordType<?> rowType, Class<?> type) {
        return others.provide((RecordType<Record>) rowType, type)::map;
    }

    /** Tells a project with earlier defaults where the names would give another result. */
    private void warnOfNames(Class<?> type, List<QueryColumn> columns) {
        try {
            var mapping = new NamedMapping(this, shape(type), columns, 0);
            mapping.match();
            var displaced = mapping.displaced();
            if (!displaced.isEmpty() && columns.size() == shape(type).components().size()) {
                database.statements()
                        .warnings()
                        .warn(
                                "%s is filled by position from %s, against the names of %s: reorder the columns (by name from doudou.defaults 0.4.0 on)"
                                        .formatted(type.getName(), columns, displaced));
            }
        } catch (MappingException unnamed) {
            database.statements().reportQuery(String.valueOf(unnamed.getMessage()));
        }
    }

    @Override
    public RowMapping byName(Class<?> type, List<QueryColumn> columns, int depth) {
        if (RecordShape.isRow(type)) {
            return ofTable(type, columns);
        }
        // A child has a table without the annotation, and shares names such as id with its owner.
        var preferred = QueryColumn.preferring(type, columns);
        return new NamedMapping(this, shape(type), preferred, depth).match();
    }

    private RowMapping ofTable(Class<?> type, List<QueryColumn> columns) {
        var fields =
                new Field<?>[columns.stream().mapToInt(QueryColumn::index).max().orElse(0) + 1];
        Arrays.fill(fields, DSL.noField());
        columns.forEach(column -> fields[column.index()] = column.renamed());
        var mapping =
                new QueryMapping(daos.computeIfAbsent(type, this::dao), fields, database.dialect());
        var read = columns.stream().filter(column -> mapping.reads(column.index())).toList();
        return new RowMapping(read, new RowMapping(read, mapping::record)::orNull);
    }

    @Override
    public Dialect dialect() {
        return database.dialect();
    }

    @Override
    public RecordShape shape(Class<?> type) {
        return shapes.computeIfAbsent(type, RecordShape::of);
    }

    private Dao<?, ?> dao(Class<?> record) {
        var name = record.getName() + "Dao";
        try {
            var type = Class.forName(name, true, record.getClassLoader());
            return (Dao<?, ?>) type.getMethod("of", Database.class).invoke(null, database);
        } catch (ReflectiveOperationException failure) {
            throw new MappingException(
                    ("cannot use %s: compile the record with the generator, and in a module export"
                                    + " its package to io.doudou.data")
                            .formatted(name),
                    failure);
        }
    }

    private record Latest(
            RecordType<?> rowType,
            boolean prefersNames,
            Function<Record, @Nullable Object> reader) {

        @SuppressWarnings(
                "ReferenceEquality") // The rows of one result share it; equals renders SQL.
        boolean isFor(RecordType<?> other) {
            if (rowType == other) {
                return true;
            }
            // The columns of tables are constants, so a query that is built again has the same.
            return rowType.size() == other.size()
                    && IntStream.range(0, other.size())
                            .allMatch(i ->
                                    rowType.field(i) instanceof TableField
                                            && rowType.field(i) == other.field(i));
        }
    }
}
