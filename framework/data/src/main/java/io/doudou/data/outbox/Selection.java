package io.doudou.data.outbox;

import java.util.List;
import java.util.stream.Stream;

/** A condition for rows of the outbox, with its parameters. */
record Selection(String condition, List<Object> parameters) {

    static final Selection ALL = of("1 = 1");

    static Selection of(String condition, Object... parameters) {
        return new Selection(condition, List.of(parameters));
    }

    Selection and(Selection other) {
        return new Selection(
                condition + " and " + other.condition,
                Stream.concat(parameters.stream(), other.parameters.stream()).toList());
    }

    /** The parameters of a statement that has these before the condition. */
    Object[] after(Object... first) {
        return Stream.concat(Stream.of(first), parameters.stream()).toArray();
    }
}
