package io.doudou.data;

import io.doudou.api.Internal;
import io.doudou.codec.JsonCodec;

import org.jooq.DataType;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** The column type of each Java type that a component of a record may have. */
@Internal
public final class ColumnTypes {

    public static final ColumnType<Boolean> BOOLEAN =
            new NumberType<>(
                    Types.BOOLEAN,
                    BooleanBinding::dataType,
                    ExactNumbers::getBoolean,
                    PreparedStatement::setBoolean,
                    false);
    public static final ColumnType<Byte> BYTE =
            new NumberType<>(
                    Types.SMALLINT,
                    () -> SQLDataType.TINYINT,
                    ExactNumbers::getByte,
                    PreparedStatement::setByte,
                    (byte) 0);
    public static final ColumnType<Short> SHORT =
            new NumberType<>(
                    Types.SMALLINT,
                    () -> SQLDataType.SMALLINT,
                    ExactNumbers::getShort,
                    PreparedStatement::setShort,
                    (short) 0);
    public static final ColumnType<Integer> INT =
            new NumberType<>(
                    Types.INTEGER,
                    () -> SQLDataType.INTEGER,
                    ExactNumbers::getInt,
                    PreparedStatement::setInt,
                    0);
    public static final ColumnType<Long> LONG =
            new NumberType<>(
                    Types.BIGINT,
                    () -> SQLDataType.BIGINT,
                    ExactNumbers::getLong,
                    PreparedStatement::setLong,
                    0L);
    public static final ColumnType<Float> FLOAT =
            new NumberType<>(
                    Types.REAL,
                    () -> SQLDataType.REAL,
                    ExactNumbers::getFloat,
                    PreparedStatement::setFloat,
                    0f);
    public static final ColumnType<Double> DOUBLE =
            new NumberType<>(
                    Types.DOUBLE,
                    () -> SQLDataType.DOUBLE,
                    ExactNumbers::getDouble,
                    PreparedStatement::setDouble,
                    0d);
    public static final ColumnType<String> STRING = new StringType();
    public static final ColumnType<BigDecimal> DECIMAL = new DecimalType();
    public static final ColumnType<byte[]> BYTES = new BytesType();

    public static final ColumnType<Character> CHAR =
            new ConvertedType<>(Character.class, STRING, ColumnTypes::character, String::valueOf);

    /** An instant, independent of the time zones of the JVM and the server. */
    public static final ColumnType<Instant> INSTANT = new InstantType();

    public static final ColumnType<LocalDate> LOCAL_DATE =
            new LocalType<>(LocalDate.class, Types.DATE, LocalDate::parse);
    public static final ColumnType<LocalTime> LOCAL_TIME =
            new LocalType<>(LocalTime.class, Types.TIME, LocalTime::parse);
    public static final ColumnType<LocalDateTime> LOCAL_DATE_TIME =
            new LocalType<>(
                    LocalDateTime.class,
                    Types.TIMESTAMP,
                    text -> LocalDateTime.parse(text.replace(' ', 'T')));

    /** The point in time is stored, not the offset: values come back in UTC. */
    public static final ColumnType<OffsetDateTime> OFFSET_DATE_TIME =
            new ConvertedType<>(
                    OffsetDateTime.class,
                    INSTANT,
                    InstantType::withOffset,
                    OffsetDateTime::toInstant);

    /** The point in time is stored, not the zone: values come back in UTC. */
    public static final ColumnType<ZonedDateTime> ZONED_DATE_TIME =
            new ConvertedType<>(
                    ZonedDateTime.class,
                    INSTANT,
                    instant -> InstantType.withOffset(instant).toZonedDateTime(),
                    ZonedDateTime::toInstant);

    /** Nanoseconds as a whole number, so that databases can compare and add them. */
    public static final ColumnType<Duration> DURATION =
            new ConvertedType<>(Duration.class, LONG, Duration::ofNanos, Duration::toNanos);

    public static final ColumnType<BigInteger> BIG_INTEGER =
            new ConvertedType<>(
                    BigInteger.class, DECIMAL, BigDecimal::toBigIntegerExact, BigDecimal::new);

    /** A column of type {@code uuid} on H2 and PostgreSQL, elsewhere 36 characters. */
    public static final ColumnType<UUID> UUID = new UuidType();

    private ColumnTypes() {}

    /** The constants of an enum, stored by name. */
    public static <E extends Enum<E>> ColumnType<E> ofEnum(Class<E> type) {
        return new ConvertedType<>(type, STRING, name -> constant(type, name), Enum::name);
    }

    /**
     * A database type without a Java equivalent, read and written in its text form.
     *
     * @param sqlType the declared column type, such as {@code inet}
     */
    public static ColumnType<String> text(String sqlType) {
        return new NativeText(sqlType);
    }

    /** A value that is stored as JSON: a record, a list, a map. */
    public static <T> ColumnType<T> json(Class<? super T> type, JsonCodec<T> codec) {
        return new JsonType<>(type, codec);
    }

    /** A type that stands for the values of another one. */
    public static <V, T> ColumnType<T> wrapped(
            Class<? super T> type,
            ColumnType<V> inner,
            Function<V, T> wrap,
            Function<T, @Nullable V> unwrap) {
        @SuppressWarnings("unchecked") // The class of a generic type is that of its raw type.
        var exact = (Class<T>) type;
        return new WrappedType<>(exact, inner, wrap, unwrap);
    }

    /** The constants of an enum, stored by position. */
    public static <E extends Enum<E>> ColumnType<E> ofOrdinals(Class<E> type) {
        return EnumValues.ofOrdinals(type);
    }

    /**
     * The constants of an enum, stored as the values of its field with {@code @EnumeratedValue}.
     */
    public static <E extends Enum<E>> ColumnType<E> ofEnumField(
            Class<E> type, ColumnType<?> values, String field) {
        return EnumValues.ofField(type, values, field);
    }

    /** A list that is an array on PostgreSQL, and elsewhere JSON. */
    public static <E> ColumnType<List<E>> list(
            JsonCodec<List<E>> codec, ColumnType<E> elements, boolean hasNulls) {
        return new ArrayType<>(
                List.class, codec, elements, hasNulls, Collections::unmodifiableList);
    }

    /** The same for a set. */
    public static <E> ColumnType<Set<E>> set(
            JsonCodec<Set<E>> codec, ColumnType<E> elements, boolean hasNulls) {
        return new ArrayType<>(
                Set.class,
                codec,
                elements,
                hasNulls,
                values -> Collections.unmodifiableSet(new LinkedHashSet<>(values)));
    }

    private static char character(String text) throws UnreadableValue {
        if (text.length() != 1) {
            throw UnreadableValue.of(text, "char", "declare the component as a String");
        }
        return text.charAt(0);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name)
            throws UnreadableValue {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException unknown) {
            throw UnreadableValue.of(
                    name, type.getSimpleName(), "add the constant to the enum, or update the rows");
        }
    }

    private static final class StringType extends ColumnType<String> {
        @Override
        @Nullable String get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
            return dialect == Dialect.SQLITE
                    ? SqliteText.get(resultSet, index, false)
                    : resultSet.getString(index);
        }

        @Override
        void set(PreparedStatement statement, int index, String value, Dialect dialect)
                throws SQLException {
            statement.setString(index, ValueChecks.text(value, dialect));
        }

        @Override
        int jdbcType(Dialect dialect) {
            return Types.VARCHAR;
        }

        @Override
        DataType<String> jooq() {
            return SQLDataType.VARCHAR;
        }

        @Override
        boolean isAbsent(String value) {
            return value.isEmpty();
        }
    }

    private static final class DecimalType extends ColumnType<BigDecimal> {
        @Override
        @Nullable BigDecimal get(ResultSet resultSet, int index, Dialect dialect)
                throws SQLException {
            if (dialect != Dialect.SQLITE) {
                return resultSet.getBigDecimal(index);
            }
            var text = SqliteText.get(resultSet, index, false);
            return text == null ? null : new BigDecimal(text);
        }

        @Override
        void set(PreparedStatement statement, int index, BigDecimal value, Dialect dialect)
                throws SQLException {
            statement.setBigDecimal(index, value);
        }

        @Override
        int jdbcType(Dialect dialect) {
            return Types.NUMERIC;
        }

        @Override
        DataType<BigDecimal> jooq() {
            return SQLDataType.NUMERIC;
        }

        @Override
        boolean isAbsent(BigDecimal value) {
            return value.signum() == 0;
        }
    }

    private static final class BytesType extends ColumnType<byte[]> {
        @Override
        byte @Nullable [] get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
            if (dialect != Dialect.SQLITE) {
                return resultSet.getBytes(index);
            }
            return switch (resultSet.getObject(index)) {
                case null -> null;
                case byte[] bytes -> bytes;
                case Object other ->
                        throw UnreadableValue.of(other, "byte[]", UnreadableValue.AS_TEXT);
            };
        }

        @Override
        void set(PreparedStatement statement, int index, byte[] value, Dialect dialect)
                throws SQLException {
            statement.setBytes(index, value);
        }

        @Override
        int jdbcType(Dialect dialect) {
            return Types.VARBINARY;
        }

        @Override
        DataType<byte[]> jooq() {
            return SQLDataType.VARBINARY;
        }

        @Override
        boolean isAbsent(byte[] value) {
            return value.length == 0;
        }
    }
}
