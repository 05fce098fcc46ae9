package io.doudou.data;

import java.util.List;

/** Matches the records that are nested in another with columns of a query. */
interface RecordMatcher {

    /**
     * Matches a record with these columns.
     *
     * @param depth how many records it is nested in
     * @throws org.jooq.exception.MappingException if a column is missing or ambiguous
     */
    RowMapping byName(Class<?> type, List<QueryColumn> columns, int depth);

    Dialect dialect();

    RecordShape shape(Class<?> type);
}
