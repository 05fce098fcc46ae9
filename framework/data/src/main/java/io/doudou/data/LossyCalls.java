package io.doudou.data;

import io.doudou.data.Column.Trait;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Reports the calls of a DAO that lose a value or miss a change. A {@linkplain Dao#isStrict strict}
 * DAO throws, so the checks of a write run in its transaction; others warn. Thread-safe.
 */
record LossyCalls<R>(Statements statements, TableSql sql, Dao<R, ?> dao) {

    void checkStream() {
        if (statements.transactions().current() != null) {
            report(
                    "stream of %s has its own connection, and cannot see the changes or the snapshot of the current transaction: use select or pageAfter, or call it outside"
                            .formatted(sql.name()),
                    IllegalStateException::new);
        }
    }

    /** A record with version 0 may be new, or have been read before the row's first update. */
    void checkUpsert(R row, R stored, List<Column<?>> matchColumns) {
        var given = ValueCells.of(dao, row);
        var found = ValueCells.of(dao, stored);
        for (int i = 0; i < given.size(); i++) {
            var column = sql.columns().get(i);
            if (column.is(Trait.VERSION)
                    && given.get(i) instanceof Number read
                    && found.get(i) instanceof Number written
                    && (read.longValue() != 0 || matchColumns.getFirst().is(Trait.KEY))
                    && written.longValue() - 1 > read.longValue()) {
                report(
                        "upsert of %s overwrites a later version than the record has: pass the version that get or lock returns"
                                .formatted(sql.name()),
                        StaleRow::new);
            }
            if (matchColumns.contains(column)
                    && column.plain(given.get(i)) instanceof String text
                    && !text.equals(column.plain(found.get(i)))) {
                warnOfCollation(column);
            }
        }
    }

    /** Only MariaDB and MySQL ignore case unless they are asked to. */
    private void warnOfCollation(Column<?> column) {
        if (statements.dialect().isMySql() && !column.is(Trait.READ_BACK)) {
            statements
                    .warnings()
                    .warn(
                            "upsert changed a row of %1$s whose %2$s differs in case, accents or trailing spaces; unless that is intended, run: alter table %1$s convert to character set utf8mb4 collate utf8mb4_bin"
                                    .formatted(sql.name(), column.name()));
        }
    }

    /** The updatable columns that are not among {@code present}, although they are not null. */
    List<Column<?>> skipped(R row, List<Column<?>> present) {
        var values = ValueCells.of(dao, row);
        return IntStream.range(0, values.size())
                .filter(index -> values.get(index) != null)
                .<Column<?>>mapToObj(sql.columns()::get)
                .filter(column -> column.isUpdatable() && !present.contains(column))
                .toList();
    }

    void reportSkipped(Column<?> column) {
        report(
                "updatePresent and its like take 0, false or an empty value for absent, and leave %s.%s unchanged: name the columns to change, with updateColumns or updateColumnsWhere"
                        .formatted(sql.name(), column.name()),
                IllegalArgumentException::new);
    }

    private void report(String message, Function<String, RuntimeException> refusal) {
        if (dao.isStrict()) {
            throw refusal.apply(message);
        }
        statements.warnings().tolerate(message);
    }
}
