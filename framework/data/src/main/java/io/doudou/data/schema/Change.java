package io.doudou.data.schema;

import io.doudou.api.Internal;

import java.util.List;

/**
 * One step of a schema update plan.
 *
 * @param words a description that follows "it will": {@code add the column price to t_book}
 * @param sql the statements, in order
 */
@Internal
public record Change(String words, List<String> sql) {

    public Change {
        sql = List.copyOf(sql);
    }
}
