package io.doudou.data;

import org.jooq.Converter;
import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodType;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells by samples whether the database sorts the stored forms of a converter as Java sorts their
 * values. Where no samples can be made, it takes the order for lost.
 */
final class StoredOrder {

    /** Ascending samples. As text, 10 comes before 9. */
    private static final List<Integer> NUMBERS = List.of(-10, -1, 0, 1, 2, 9, 10, 100);

    private static final List<String> TEXTS = List.of("a", "ab", "b", "ba", "c", "m", "n", "z");

    /** With the day first, without leading zeros, or with twelve hours, their texts do not sort. */
    private static final List<LocalDateTime> TIMES =
            Stream.of(
                            "1999-12-31T09:00",
                            "2001-02-28T13:00",
                            "2001-10-01T10:00",
                            "2002-01-02T06:00")
                    .map(LocalDateTime::parse)
                    .toList();

    private static final Map<Class<?>, Function<LocalDateTime, Object>> TIME_TYPES =
            Map.of(
                    LocalDate.class, LocalDateTime::toLocalDate,
                    LocalDateTime.class, time -> time,
                    Instant.class, time -> time.toInstant(ZoneOffset.UTC),
                    OffsetDateTime.class, time -> time.atOffset(ZoneOffset.UTC),
                    LocalTime.class, LocalTime::from,
                    Year.class, Year::from,
                    YearMonth.class, YearMonth::from,
                    MonthDay.class, MonthDay::from);

    private StoredOrder() {}

    static boolean isTime(Class<?> type) {
        return TIME_TYPES.containsKey(type);
    }

    /** The class within all value types around it, boxed. */
    static Class<?> innermost(Class<?> type) {
        return PlainValues.isValueType(type)
                ? innermost(type.getRecordComponents()[0].getType())
                : MethodType.methodType(type).wrap().returnType();
    }

    /** Whether its values have an order that a program may rely on. */
    static boolean exists(Class<?> type) {
        var inner = innermost(type);
        return Comparable.class.isAssignableFrom(inner)
                && !inner.isEnum()
                && inner != UUID.class
                && inner != URI.class;
    }

    static <V, T> boolean isKept(Converter<V, T> converter) {
        var type = converter.toType();
        if (!exists(type)) {
            return true;
        }
        if (converter.fromType() == byte[].class) {
            return false;
        }
        var samples = samples(innermost(type));
        if (samples.isEmpty()) {
            var values = converted(NUMBERS, number -> valueOf(number, converter));
            return values.size() > 1 && ascends(values);
        }
        return ascends(
                converted(samples, it -> converter.to(type.cast(PlainValues.wrapped(it, type)))));
    }

    private static List<?> samples(Class<?> type) {
        var time = TIME_TYPES.get(type);
        if (time != null) {
            return TIMES.stream().map(time).sorted().toList();
        }
        if (type == String.class || type == Character.class) {
            return TEXTS;
        }
        return Number.class.isAssignableFrom(type)
                        || type == Boolean.class
                        || type == Duration.class
                ? NUMBERS
                : List.of();
    }

    /** The value that is stored as this number, without its value types; null if there is none. */
    private static <V, T> @Nullable Object valueOf(Object number, Converter<V, T> converter) {
        var stored = converter.fromType();
        Object value = converter.from(stored.cast(ExactConversions.of(number, stored)));
        while (value != null && PlainValues.isValueType(value.getClass())) {
            value = PlainValues.component(value);
        }
        return value;
    }

    /** Leaves out those that the type or its converter refuses. */
    private static List<Object> converted(
            List<?> samples, Function<Object, @Nullable Object> conversion) {
        return samples.stream()
                .flatMap(it -> attempt(() -> conversion.apply(it)).stream())
                .toList();
    }

    private static Optional<Object> attempt(Supplier<@Nullable Object> conversion) {
        try {
            return Optional.ofNullable(conversion.get());
        } catch (RuntimeException refused) {
            return Optional.empty();
        }
    }

    private static boolean ascends(List<Object> values) {
        return values.equals(values.stream().sorted().toList());
    }
}
