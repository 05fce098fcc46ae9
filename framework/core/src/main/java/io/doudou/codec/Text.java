package io.doudou.codec;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A converter between the values of a {@link Scalar} and text.
 *
 * @param <T> the type of the value
 */
sealed interface Text<T> {

    /** The value, or any runtime exception for a text that breaks the rule. */
    T parse(String text);

    /** The inverse of {@link #parse}. */
    String format(T value);

    /** See {@link Scalar#format(Object, UnaryOperator)}. */
    default String format(T value, UnaryOperator<String> escape) {
        return escape.apply(format(value));
    }

    /** For a built-in type. */
    record OfPlain(Plain type) implements Text<Object> {
        @Override
        public Object parse(String text) {
            return type.parse(text);
        }

        @Override
        public String format(Object value) {
            return type.format(value);
        }
    }

    /** For an enum, by the names of its constants. */
    record OfEnum<E extends Enum<E>>(Class<E> type, @Nullable E unknown) implements Text<E> {

        /** Public like every member of an interface, so earlier releases have it. */
        public OfEnum(Class<E> type) {
            this(type, null);
        }

        @Override
        public E parse(String text) {
            try {
                return Enum.valueOf(type, text);
            } catch (IllegalArgumentException none) {
                if (unknown == null) {
                    throw none;
                }
                return unknown;
            }
        }

        @Override
        public String format(E value) {
            return value.name();
        }
    }

    /**
     * For an enum whose constants have other names on the wire.
     *
     * @param constants by their names on the wire
     * @param names on the wire, by constant
     * @param unknown the constant for all other names
     */
    record OfNamedEnum<E extends Enum<E>>(
            Map<String, E> constants, Map<E, String> names, @Nullable E unknown)
            implements Text<E> {

        static <E extends Enum<E>> OfNamedEnum<E> of(
                Class<E> type, List<String> names, @Nullable E unknown) {
            var constants = new HashMap<String, E>();
            var byConstant = new EnumMap<E, String>(type);
            for (var constant : type.getEnumConstants()) {
                var name = names.get(byConstant.size());
                constants.put(name, constant);
                byConstant.put(constant, name);
            }
            return new OfNamedEnum<>(constants, byConstant, unknown);
        }

        @Override
        public E parse(String text) {
            var constant = constants.getOrDefault(text, unknown);
            if (constant == null) {
                throw new IllegalArgumentException("no constant is called " + text);
            }
            return constant;
        }

        @Override
        public String format(E value) {
            return Objects.requireNonNull(names.get(value));
        }
    }

    /** For a list in one string. */
    record OfList<E>(Scalar<E> element, String separator) implements Text<List<E>> {
        @Override
        public List<E> parse(String text) {
            return text.isEmpty()
                    ? List.of()
                    : Arrays.stream(text.split(Pattern.quote(separator), -1))
                            .map(element::parse)
                            .toList();
        }

        @Override
        public String format(List<E> values) {
            var texts = values.stream().map(element::format).toList();
            if (texts.stream().anyMatch(each -> each.contains(separator))) {
                throw new IllegalArgumentException(
                        "an element of a list contains its separator \"%s\", and would arrive as several; encode the element, or send the list in another way"
                                .formatted(separator));
            }
            return String.join(separator, texts);
        }

        @Override
        public String format(List<E> values, UnaryOperator<String> escape) {
            return separator.equals(",")
                    ? values.stream()
                            .map(element::format)
                            .map(escape)
                            .collect(Collectors.joining(","))
                    : escape.apply(format(values));
        }
    }

    /**
     * For an enum of another service, which may respond with constants that it lacks.
     *
     * @param known refuses all other names
     * @param fallback stands for those names in a response
     * @param isSent whether the fallback may be written
     */
    record OfOpenEnum<E extends Enum<E>>(
            OfNamedEnum<E> known, E fallback, boolean isSent, NewConstants news)
            implements Text<E> {

        @Override
        public E parse(String text) {
            var constant = known.parse(text);
            if (constant == fallback && !isSent) {
                throw new IllegalArgumentException("no constant is called " + text);
            }
            return constant;
        }

        @Override
        public String format(E value) {
            if (value == fallback && !isSent) {
                throw new IllegalArgumentException(
                        ("%s.%s cannot be sent, because it stands for any value that the client"
                                        + " does not know: use another constant, or generate the"
                                        + " client from a newer document")
                                .formatted(
                                        value.getDeclaringClass().getSimpleName(), value.name()));
            }
            return known.format(value);
        }
    }

    /** For an {@link OpenEnum}: a name, or the digits of a number. */
    record OfNumberedEnum<E extends OpenEnum>(EnumShape shape, IntFunction<E> constants)
            implements Text<E> {

        @Override
        public E parse(String text) {
            return constants.apply(shape.parse(text));
        }

        @Override
        public String format(E value) {
            return shape.text(value.number());
        }
    }

    /** For a type that stands for the values of another scalar. */
    record OfWrapped<V, T>(Scalar<V> inner, Function<V, T> wrap, Function<T, V> unwrap)
            implements Text<T> {

        @Override
        public T parse(String text) {
            return ValueTypes.wrapped(inner.parse(text), wrap);
        }

        @Override
        public String format(T value) {
            return inner.format(unwrap.apply(value));
        }
    }

    /** For a custom type. */
    record OfFunctions<T>(Function<String, T> parser, Function<T, String> formatter)
            implements Text<T> {
        @Override
        public T parse(String text) {
            return parser.apply(text);
        }

        @Override
        public String format(T value) {
            return formatter.apply(value);
        }
    }
}
