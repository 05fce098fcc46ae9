package io.doudou.data;

import org.jooq.Field;
import org.jooq.FieldOrRow;
import org.jooq.FieldOrRowOrSelect;
import org.jooq.Param;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One column that a statement of jOOQ writes.
 *
 * @param value null if it is not known
 */
record Assignment(Field<?> target, @Nullable Field<?> value) {

    /** Those of a {@code set} clause, which may assign whole rows. */
    static List<Assignment> of(Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set) {
        var all = new ArrayList<Assignment>();
        set.forEach((target, value) -> all.addAll(paired(fields(target), fields(value))));
        return all;
    }

    /** Those of the new rows, and of the update of existing ones. */
    static List<Assignment> of(QOM.Insert<?> insert) {
        var all = new ArrayList<>(of(insert.$updateSet()));
        if (insert.$select() == null) {
            insert.$values().forEach(row -> all.addAll(paired(insert.$columns(), fields(row))));
        } else {
            all.addAll(paired(insert.$columns(), fields(insert.$select())));
        }
        return all;
    }

    static List<Assignment> paired(List<? extends Field<?>> targets, List<Field<?>> values) {
        return IntStream.range(0, targets.size())
                .mapToObj(i ->
                        new Assignment(targets.get(i), i < values.size() ? values.get(i) : null))
                .toList();
    }

    @SuppressWarnings("deprecation") // Only getSelect() expands an asterisk.
    static List<Field<?>> fields(@Nullable Object part) {
        return switch (part) {
            case Field<?> field -> List.of(field);
            case org.jooq.Row row -> List.of(row.fields());
            case Select<?> query -> query.getSelect();
            case null, default -> List.of();
        };
    }

    /** The generated table that it writes to, in a statement on this table or join. */
    Optional<RecordTable<?>> table(@Nullable Table<?> changed) {
        if (changed instanceof RecordTable<?> own) {
            return Optional.of(own);
        }
        return target instanceof TableField<?, ?> column
                        && column.getTable() instanceof RecordTable<?> own
                ? Optional.of(own)
                : Optional.empty();
    }

    /** The parameters that may be stored as they are. */
    Stream<Param<?>> parameters() {
        return parameters(value);
    }

    private static Stream<Param<?>> parameters(@Nullable Field<?> field) {
        return switch (field) {
            case Param<?> parameter -> Stream.of(parameter);
            case QOM.Coalesce<?> first -> first.$arg1().stream().flatMap(it -> parameters(it));
            case QOM.CaseSearched<?> choice ->
                    Stream.concat(
                            choice.$when().stream().flatMap(it -> parameters(it.$2())),
                            parameters(choice.$else()));
            case QOM.CaseSimple<?, ?> choice ->
                    Stream.concat(
                            choice.$when().stream().flatMap(it -> parameters(it.$2())),
                            parameters(choice.$else()));
            case null, default -> Stream.empty();
        };
    }
}
