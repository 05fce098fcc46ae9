package io.doudou.data;

import org.junit.platform.commons.support.ReflectionSupport;

import java.sql.SQLException;
import java.util.stream.Stream;

/** A generated DAO as a project with defaults before 0.3.0 gets it: lossy calls only warn. */
final class EarlierDao<R, K> extends Dao<R, K> {

    private final Dao<R, K> generated;

    private EarlierDao(Database database, Dao<R, K> generated) {
        super(database, generated.table().getName(), columns(generated));
        this.generated = generated;
    }

    static <R, K> Dao<R, K> earlier(Database database, Dao<R, K> generated) {
        return new EarlierDao<>(database, generated);
    }

    private static Column<?>[] columns(Dao<?, ?> generated) {
        return Stream.of(generated.getClass().getDeclaredFields())
                .filter(field -> field.getType() == Column.class)
                .map(field -> ReflectionSupport.tryToReadFieldValue(field, null))
                .map(value -> value.getOrThrow(IllegalStateException::new))
                .toArray(Column<?>[]::new);
    }

    @Override
    protected RecordTable<R> table() {
        return generated.table();
    }

    @Override
    protected R read(Row row) throws SQLException {
        return generated.read(row);
    }

    @Override
    protected void write(R row, Cells cells) throws SQLException {
        generated.write(row, cells);
    }

    @Override
    protected K key(R row) {
        return generated.key(row);
    }

    @Override
    protected void writeKey(K key, Cells cells) throws SQLException {
        generated.writeKey(key, cells);
    }

    @Override
    protected boolean hasKey(R row) {
        return generated.hasKey(row);
    }

    @Override
    protected R withKey(R row, Row generatedKey) throws SQLException {
        return generated.withKey(row, generatedKey);
    }

    @Override
    protected R withNextVersion(R row) {
        return generated.withNextVersion(row);
    }
}
