package io.doudou.data;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The metadata of one table column, as a DAO needs it. Created by generated code; immutable.
 *
 * <pre>{@code
 * static final Column<Long> ID = Column.of("id", ColumnTypes.LONG).key().generated();
 * static final Column<String> TITLE = Column.of("title", ColumnTypes.STRING).length(100);
 * }</pre>
 *
 * @param <T> the type of the values, boxed
 */
@Internal
public final class Column<T> {

    /** The standard message of each constraint whose meaning only Java code knows. */
    static final String OWN_RULE = "is not valid";

    private static final int SHOWN_CHARS_MAX = 40;
    private static final int SQLITE_DIGITS = 15;

    private final String name;
    private final ColumnType<T> type;
    private final Set<Trait> traits;
    private final Size size;
    private final boolean isNullable;
    private final @Nullable Consumer<T> constraints;
    private final List<String> rules;
    private final String sequence;

    private Column(
            String name,
            ColumnType<T> type,
            Set<Trait> traits,
            Size size,
            @Nullable Consumer<T> constraints,
            List<String> rules,
            String sequence) {
        this.rules = rules;
        this.sequence = sequence;
        this.constraints = constraints;
        this.name = name;
        this.type = type;
        this.traits = traits;
        this.size = size;
        this.isNullable = traits.contains(Trait.NULLABLE);
    }

    /** A column that is never null, is set by inserts and updates, and takes values of any size. */
    public static <T> Column<T> of(String name, ColumnType<T> type) {
        return new Column<>(name, type, Set.of(), Size.ANY, null, List.of(), "");
    }

    /** Returns a copy that is the primary key, or a part of it. */
    public Column<T> key() {
        return with(Trait.KEY);
    }

    /** Returns a copy whose value the database generates if a new row has zero or null. */
    public Column<T> generated() {
        return with(Trait.GENERATED);
    }

    /** Returns a copy whose generated values come from this sequence, on databases that use one. */
    public Column<T> sequence(String sequenceName) {
        return new Column<>(name, type, traits, size, constraints, rules, sequenceName);
    }

    /** Returns a copy that gets a random UUID if a new row has none. */
    public Column<T> random() {
        return with(Trait.RANDOM);
    }

    /** Returns a copy that gets the time of the insert. */
    public Column<T> createdAt() {
        return with(Trait.CREATED_AT).with(Trait.NOT_UPDATED);
    }

    /** Returns a copy that gets the time of each insert and update. */
    public Column<T> changedAt() {
        return with(Trait.CHANGED_AT);
    }

    /** Returns a copy that gets the actor of the insert. */
    public Column<T> createdBy() {
        return with(Trait.CREATED_BY).with(Trait.NOT_UPDATED);
    }

    /** Returns a copy that gets the actor of each insert and update. */
    public Column<T> changedBy() {
        return with(Trait.CHANGED_BY);
    }

    /** Returns a copy that has the tenant of the row. */
    public Column<T> tenant() {

        return with(Trait.TENANT);
    }

    /** Returns a copy that is the row's version counter for optimistic locking. */
    public Column<T> version() {
        return with(Trait.VERSION);
    }

    /** Returns a copy whose values are unique. */
    public Column<T> unique() {
        return with(Trait.UNIQUE);
    }

    public Column<T> nullable() {
        return with(Trait.NULLABLE);
    }

    /** Returns a copy that inserts omit, so that the database default applies. */
    public Column<T> notInserted() {
        return with(Trait.NOT_INSERTED);
    }

    /** Returns a copy that updates omit. */
    public Column<T> notUpdated() {
        return with(Trait.NOT_UPDATED);
    }

    /** Returns a copy whose SQL type may round or pad values, so that writes read the row back. */
    public Column<T> readBack() {
        return with(Trait.READ_BACK);
    }

    /** Returns a copy with a maximum length: characters for text, bytes for {@code byte[]}. */
    public Column<T> length(int max) {
        return new Column<>(name, type, traits, new Size(max, 0, 0), constraints, rules, sequence);
    }

    /** Returns a copy with a precision and scale: {@code digits(12, 2)} holds 9999999999.99. */
    public Column<T> digits(int precision, int scale) {
        return new Column<>(
                name, type, traits, new Size(0, precision, scale), constraints, rules, sequence);
    }

    /**
     * Returns a copy that refuses to write values which break a constraint.
     *
     * @param rule worded to follow the column name: {@code must be more than 0}. A message of the
     *     program's own is followed by the standard ones, each after U+0000.
     */
    public Column<T> must(Predicate<T> holds, String rule) {
        var texts = List.of(rule.split("\0", -1));
        return checking(
                texts.size() == 1 ? texts : texts.subList(1, texts.size()),
                value -> {
                    if (!holds.test(value)) {
                        throw new ValueRefused(name, texts.getFirst());
                    }
                });
    }

    /** Returns a copy that refuses to write JSON whose records break their constraints. */
    public Column<T> validated() {
        if (!(type instanceof JsonType<T> json)) {
            throw new IllegalStateException(name + " holds no JSON");
        }
        return checking(List.of(OWN_RULE), value -> json.validate(name, value));
    }

    private Column<T> checking(List<String> added, Consumer<T> check) {
        return new Column<>(
                name,
                type,
                traits,
                size,
                constraints == null ? check : constraints.andThen(check),
                Stream.concat(rules.stream(), added.stream()).toList(),
                sequence);
    }

    private Column<T> with(Trait trait) {
        var more = EnumSet.of(trait);
        more.addAll(traits);
        return new Column<>(name, type, more, size, constraints, rules, sequence);
    }

    public String name() {
        return name;
    }

    ColumnType<T> type() {
        return type;
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether an update may set it to the value of a record. */
    boolean isUpdatable() {
        return !is(Trait.KEY)
                && !is(Trait.VERSION)
                && !is(Trait.NOT_UPDATED)
                && !is(Trait.TENANT)
                && !isChangeStamp();
    }

    /** Whether a DAO sets it to a time or an actor, whatever the record has. */
    boolean isStamp() {
        return is(Trait.CREATED_AT) || is(Trait.CREATED_BY) || isChangeStamp();
    }

    /** Whether updates set it too. */
    boolean isChangeStamp() {
        return is(Trait.CHANGED_AT) || is(Trait.CHANGED_BY);
    }

    /** The name of the sequence that inserts take its values from, where that applies. */
    Optional<String> sequence(Dialect dialect) {
        return Optional.of(sequence)
                .filter(it ->
                        !it.isEmpty() && (dialect == Dialect.POSTGRES || dialect == Dialect.H2));
    }

    /** The plain value that one of this column stands for: see {@link WrappedType}. */
    @SuppressWarnings("unchecked") // The value is one of this column.
    @Nullable Object plain(@Nullable Object value) {
        return value == null ? null : type.plain((T) value);
    }

    /** Whether it may hold more characters than these. */
    boolean isLongerThan(int characters) {
        return size.length() == 0 || size.length() > characters;
    }

    /** Whether a value counts as set. In a nullable column, zero is a deliberate value. */
    boolean isPresent(@Nullable T value) {
        return value != null && (is(Trait.NULLABLE) || !type.isAbsent(value));
    }

    /**
     * Throws if the column cannot hold the value. Databases would truncate it, or reject it without
     * naming the column.
     */
    void check(@Nullable T value) {
        if (value == null) {
            if (!isNullable) {
                throw new ValueRefused(name, "must not be null");
            }
            return;
        }
        if (constraints != null) {
            constraints.accept(value);
        }
        if (size != Size.ANY) {
            checkSize(type.plain(value));
        }
    }

    /** Whether even a whole number needs {@link #check}. */
    boolean hasConstraints() {
        return constraints != null;
    }

    /** The standard messages of its constraints. */
    List<String> rules() {
        return rules;
    }

    /** The digits after the point that the database rounds a decimal to, if it does. */
    OptionalInt scale() {
        return size.precision() > 0 ? OptionalInt.of(size.scale()) : OptionalInt.empty();
    }

    /** Called for every stored value; a {@code switch} over types would be slower. */
    private void checkSize(@Nullable Object value) {
        if (value instanceof String text) {
            if (text.length() > size.length()) {
                checkLength(text);
            }
        } else if (value instanceof BigDecimal number) {
            // The precision of zero is 1, although it needs no digit.
            if (size.precision() > 0 && number.signum() != 0) {
                checkDigits(number);
            }
        } else if (value instanceof byte[] bytes) {
            checkLength(bytes);
        }
    }

    private void checkLength(byte[] bytes) {
        if (bytes.length > size.length() && size.length() > 0) {
            throw new ValueRefused(
                    name,
                    "holds at most %s bytes, but got %s".formatted(size.length(), bytes.length));
        }
    }

    /**
     * Binds a value.
     *
     * @throws ValueRefused when the database cannot hold it
     */
    void bind(PreparedStatement statement, int index, T value, Dialect dialect)
            throws SQLException {
        try {
            type.set(statement, index, value, dialect);
        } catch (UnfitValue unfit) {
            throw new ValueRefused(name, String.valueOf(unfit.getMessage()));
        } catch (ArithmeticException | DateTimeException tooLarge) {
            throw new ValueRefused(name, "cannot hold " + value);
        }
    }

    /** The value that a read returns after this one was written; the same object if it is equal. */
    T stored(T value, Dialect dialect) {
        return size.precision() > 0 ? scaled(value) : type.stored(value, dialect);
    }

    /**
     * Restores the scale of a decimal, because SQLite drops trailing zeros. SQLite enforces no
     * scale: a number with more digits keeps them, so that an update refuses it. Only the error of
     * floating-point arithmetic, beyond the fifteenth digit, is rounded away.
     */
    @SuppressWarnings("ReferenceEquality") // An equal value is the same object.
    T scaled(T value) {
        if (size.precision() == 0 || !(type.plain(value) instanceof BigDecimal number)) {
            return value;
        }
        var meant =
                number.scale() > size.scale()
                        ? number.round(new MathContext(SQLITE_DIGITS)).stripTrailingZeros()
                        : number;
        var scaled = meant.scale() > size.scale() ? number : meant.setScale(size.scale());
        return scaled == number ? value : type.ofPlain(scaled);
    }

    /** SQLite stores decimals as floating-point numbers and would round them silently. */
    void checkRounding(T value) {
        var number =
                switch (type.plain(value)) {
                    case BigDecimal decimal -> decimal.stripTrailingZeros();
                    case BigInteger whole -> new BigDecimal(whole).stripTrailingZeros();
                    case null, default -> BigDecimal.ZERO;
                };
        if (number.precision() > SQLITE_DIGITS) {
            throw new ValueRefused(
                    name,
                    "holds numbers of at most %s digits in SQLite, but got %s"
                            .formatted(SQLITE_DIGITS, number.toPlainString()));
        }
    }

    /** Databases count code points, but Java counts UTF-16 units. */
    private void checkLength(String text) {
        int length = text.codePointCount(0, text.length());
        if (size.length() > 0 && length > size.length()) {
            int end = text.offsetByCodePoints(0, Math.min(length, SHOWN_CHARS_MAX));
            var shown = end < text.length() ? text.substring(0, end) + "..." : text;
            throw new ValueRefused(
                    name,
                    "holds at most %s characters, but got %s: \"%s\""
                            .formatted(size.length(), length, shown));
        }
    }

    private void checkDigits(BigDecimal number) {
        int scale = Math.max(0, number.scale());
        if ((scale > size.scale() && number.stripTrailingZeros().scale() > size.scale())
                || number.precision() - number.scale() > size.precision() - size.scale()) {
            throw new ValueRefused(
                    name,
                    "holds numbers with at most %s digits before and %s after the point, but"
                                    .formatted(size.precision() - size.scale(), size.scale())
                            + " got "
                            + number);
        }
    }

    /** A column attribute. */
    enum Trait {
        KEY,
        GENERATED,
        VERSION,
        NULLABLE,
        NOT_INSERTED,
        NOT_UPDATED,
        READ_BACK,
        UNIQUE,
        RANDOM,
        CREATED_AT,
        CHANGED_AT,
        CREATED_BY,
        CHANGED_BY,
        TENANT
    }

    /** Limits; 0: none. */
    private record Size(int length, int precision, int scale) {
        static final Size ANY = new Size(0, 0, 0);
    }
}
