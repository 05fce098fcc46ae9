package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Groups rows by a column, although the database may take values for equal that differ in Java.
 *
 * @param select finds the rows that have one of these values
 * @param valueOf gives a row's value
 */
record RowGroups<V, R>(
        Function<Collection<V>, List<R>> select,
        Function<R, @Nullable Object> valueOf,
        Column<?> column) {

    private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

    Map<V, List<R>> of(Collection<? extends V> values) {
        var groups = new LinkedHashMap<V, List<R>>();
        values.forEach(value -> groups.put(value, new ArrayList<>()));
        for (var row : groups.isEmpty() ? List.<R>of() : select.apply(groups.keySet())) {
            var group = groups.get(valueOf.apply(row));
            if (group == null) {
                groups.replaceAll((value, _) -> selectOne(value));
                return groups;
            }
            group.add(row);
        }
        var alike = new HashMap<@Nullable Object, Integer>();
        groups.keySet().forEach(value -> alike.merge(folded(column.plain(value)), 1, Integer::sum));
        if (alike.size() < groups.size()) {
            // A row is in the group of its own value only, but may belong to a similar one too.
            groups.replaceAll((value, rows) ->
                    alike.getOrDefault(folded(column.plain(value)), 0) > 1
                            ? selectOne(value)
                            : rows);
        }
        return groups;
    }

    private List<R> selectOne(V value) {
        var one = new ArrayList<V>(1);
        one.add(value);
        return select.apply(one);
    }

    /** The value without the differences that a database or its usual collations may ignore. */
    private static @Nullable Object folded(@Nullable Object value) {
        return switch (value) {
            case String text ->
                    ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                            .replaceAll("")
                            .toUpperCase(Locale.ROOT)
                            .stripTrailing();
            case Character letter -> folded(letter.toString());
            case BigDecimal number -> number.stripTrailingZeros();
            case OffsetDateTime time -> time.toInstant();
            case ZonedDateTime time -> time.toInstant();
            case null, default -> value;
        };
    }
}
