package io.doudou.data;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.data.Column.Trait;
import io.doudou.data.JsonTree.Constant;
import io.doudou.data.JsonTree.Leaf;
import io.doudou.data.JsonTree.Members;
import io.doudou.fault.Problems;

import org.jooq.DataType;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores records, lists and maps as JSON: in the database's JSON type, or else as text. */
sealed class JsonType<T> extends ColumnType<T> permits ArrayType {

    /** Writes a document that is JSON already. */
    static final JsonType<String> VERBATIM =
            new JsonType<>(
                    String.class,
                    JsonCodec.of(
                            JsonReader::string,
                            (out, json) -> out.raw(json.getBytes(StandardCharsets.UTF_8))));

    private static final String DOCUMENT = "the document";

    private final Class<? super T> type;
    private final JsonCodec<T> codec;

    JsonType(Class<? super T> type, JsonCodec<T> codec) {
        this.type = type;
        this.codec = codec;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        var json = document(resultSet, index, dialect);
        return json == null ? null : read(json);
    }

    static byte @Nullable [] document(ResultSet resultSet, int index, Dialect dialect)
            throws SQLException {
        // H2 returns the document as bytes; reading it as a string would quote it again.
        return dialect == Dialect.H2
                ? resultSet.getBytes(index)
                : bytes(resultSet.getString(index));
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * A stored value may violate the constraints of requests: a {@code @Future} date may now be in
     * the past. They apply to the first attempt, because they help to tell which record an object
     * without a discriminator is.
     */
    T read(byte[] json) throws SQLException {
        var problems = new Problems();
        var value = JsonReader.read(json, DOCUMENT, codec, problems);
        if (problems.count() > 0) {
            problems = new Problems();
            value = JsonReader.readStored(json, DOCUMENT, codec, problems);
        }
        if (problems.count() > 0) {
            var first = problems.list().getFirst();
            throw new UnreadableValue(
                    "holds JSON that is not a valid %s: %s %s"
                            .formatted(type.getSimpleName(), first.name(), first.detail()));
        }
        return value;
    }

    /** Throws if a record within the value breaks a constraint. */
    void validate(String column, T value) {
        var json = JsonWriter.write(codec, value);
        var problems = new Problems();
        var _ = JsonReader.read(json, DOCUMENT, codec, problems);
        if (problems.count() > 0) {
            var first = problems.list().getFirst();
            throw new ValueRefused(
                    column, "breaks a constraint: %s %s".formatted(first.name(), first.detail()));
        }
    }

    /** Whether updates of this column are merged with the stored document. */
    static boolean isMerged(Column<?> column) {
        return column.type() instanceof JsonType
                && !(column.type() instanceof ArrayType)
                && !column.is(Trait.KEY)
                && !column.is(Trait.NOT_UPDATED);
    }

    /** Whether the value has a record or a constant; a list of strings, for example, has none. */
    boolean canKeepUnknown(T value) {
        return JsonTree.of(codec, value)
                .parts()
                .anyMatch(part ->
                        part instanceof Constant
                                || (part instanceof Members members && !members.isMap()));
    }

    /**
     * The document for a value, with the parts of the stored one that this program does not know;
     * empty if there are none.
     *
     * @throws UnfitValue if it is not certain where they belong
     */
    Optional<String> merged(byte[] stored, T value) {
        return merged(stored, value, () -> {}, _ -> {});
    }

    /**
     * The same, but first reports a stored document that cannot be read, and would be replaced.
     *
     * @param warnings gets what else the update may lose, worded to follow the column's name
     */
    Optional<String> merged(
            byte[] stored, T value, Runnable ifUnreadable, Consumer<String> warnings) {
        var old = known(stored).map(known -> new StoredJson("$", JsonTree.parse(stored), known));
        if (old.isEmpty()
                && !new String(stored, StandardCharsets.UTF_8).strip().matches("(null)?")) {
            ifUnreadable.run();
        }
        if (old.isPresent()
                && RoundedNumbers.areWritten(old.get(), () -> JsonTree.of(codec, value))) {
            warnings.accept(
                    "holds a number that the update rounds to a float: declare it as a double");
        }
        if (!canKeepUnknown(value)) {
            return Optional.empty();
        }
        var unknown = old.flatMap(StoredJson::firstUnknown);
        if (unknown.isEmpty()) {
            return Optional.empty();
        }
        var merged = JsonMerge.of(old.orElseThrow(), JsonTree.of(codec, value), warnings).json();
        if (!known(merged).equals(known(write(value)))) {
            throw JsonMerge.uncertain(unknown.get() + " does not fit the new value");
        }
        return Optional.of(new String(merged, StandardCharsets.UTF_8));
    }

    private Optional<JsonTree> known(byte[] json) {
        try {
            return Optional.ofNullable(read(json)).map(value -> JsonTree.of(codec, value));
        } catch (SQLException unreadable) {
            return Optional.empty();
        }
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        var json = write(value);
        switch (dialect) {
            case H2 -> statement.setBytes(index, json);
            case POSTGRES ->
                    statement.setObject(
                            index,
                            ValueChecks.json(new String(json, StandardCharsets.UTF_8), dialect),
                            Types.OTHER);
            case MARIADB, MYSQL, SQLITE ->
                    statement.setString(
                            index,
                            ValueChecks.json(new String(json, StandardCharsets.UTF_8), dialect));
        }
    }

    @Override
    String literal(T value, Dialect dialect) {
        return new String(write(value), StandardCharsets.UTF_8);
    }

    /** The writer substitutes U+FFFD for half of a surrogate pair, which a column refuses. */
    private byte[] write(T value) {
        var json = JsonWriter.write(codec, value);
        for (int at = 0; at + 2 < json.length; at++) {
            if (json[at] == (byte) 0xef
                    && json[at + 1] == (byte) 0xbf
                    && json[at + 2] == (byte) 0xbd) {
                JsonTree.of(codec, value).parts().forEach(JsonType::checkTexts);
                break;
            }
        }
        return json;
    }

    private static void checkTexts(JsonTree part) {
        if (part instanceof Members members) {
            members.byName().keySet().forEach(name -> ValueChecks.text(name, Dialect.H2));
        } else if (part instanceof Leaf(String text)) {
            ValueChecks.text(text, Dialect.H2);
        }
    }

    @Override
    int jdbcType(Dialect dialect) {
        return dialect == Dialect.POSTGRES ? Types.OTHER : Types.VARCHAR;
    }

    @Override
    String placeholder(Dialect dialect) {
        return dialect == Dialect.H2 ? "? format json" : "?";
    }

    @Override
    @SuppressWarnings("unchecked") // The class of a generic type is that of its raw type.
    DataType<T> jooq() {
        return ColumnBinding.typed(SQLDataType.JSON, this, (Class<T>) type);
    }
}
