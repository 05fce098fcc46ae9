package io.doudou.data;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problems;

import org.jooq.DataType;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;

/** Stores records, lists and maps as JSON: in the database's JSON type, or else as text. */
final class JsonType<T> extends ColumnType<T> {

    /** How the problem with an unknown enum constant begins. */
    private static final String UNKNOWN_CONSTANT = "must be one of ";

    private static final String DOCUMENT = "the document";

    private final Class<? super T> type;
    private final JsonCodec<T> codec;

    JsonType(Class<? super T> type, JsonCodec<T> codec) {
        this.type = type;
        this.codec = codec;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        // H2 returns the document as bytes; reading it as a string would quote it again.
        var json =
                dialect == Dialect.H2
                        ? resultSet.getBytes(index)
                        : bytes(resultSet.getString(index));
        return json == null ? null : read(json);
    }

    private static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * A stored value may violate the constraints of requests: a {@code @Future} date may now be in
     * the past. So an invalid document is read again with {@code readAnswer}, which ignores
     * constraints. An unknown enum constant still throws, because that read would drop it.
     */
    T read(byte[] json) throws SQLException {
        var problems = new Problems();
        var value = JsonReader.read(json, DOCUMENT, codec, problems);
        if (problems.count() == 0) {
            return value;
        }
        for (var problem : problems.list()) {
            if (problem.detail().startsWith(UNKNOWN_CONSTANT)) {
                throw invalid(problem.name(), problem.detail());
            }
        }
        var unchecked = readUnchecked(json);
        if (problems.count() > Problems.PROBLEMS_MAX) {
            requireWhole(json, unchecked);
        }
        return unchecked;
    }

    private T readUnchecked(byte[] json) throws SQLException {
        var problems = new Problems();
        var value = JsonReader.readAnswer(json, codec, problems);
        if (problems.count() > 0) {
            var first = problems.list().getFirst();
            throw invalid(first.name().replaceFirst("^answer", DOCUMENT), first.detail());
        }
        return value;
    }

    /**
     * Finds an unknown constant among the problems that were only counted: its string is missing
     * when the value is written again.
     */
    private void requireWhole(byte[] json, T value) throws SQLException {
        var lost = strings(json);
        try {
            lost.removeAll(strings(JsonWriter.write(codec, value)));
        } catch (NullPointerException requiredConstantIsNull) {
            throw invalid(DOCUMENT, "has an unknown enum constant");
        }
        if (!lost.isEmpty()) {
            throw invalid(lost.getFirst().getKey(), "is an unknown enum constant or member");
        }
    }

    /** The string values of a document, each with its path. */
    private static SequencedSet<Map.Entry<String, String>> strings(byte[] json) {
        var found = new LinkedHashSet<Map.Entry<String, String>>();
        collect(DOCUMENT, JsonReader.read(json, DOCUMENT, JsonReader::any, new Problems()), found);
        return found;
    }

    private static void collect(
            String path, @Nullable Object json, Set<Map.Entry<String, String>> found) {
        switch (json) {
            case Map<?, ?> map ->
                    map.forEach((key, each) -> collect(path + "." + key, each, found));
            case List<?> list -> list.forEach(each -> collect(path + "[]", each, found));
            case String string -> found.add(Map.entry(path, string));
            case null, default -> {}
        }
    }

    private SQLException invalid(String path, String detail) {
        return new SQLException(
                "the column holds JSON that is not a valid %s: %s %s"
                        .formatted(type.getSimpleName(), path, detail));
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        var json = JsonWriter.write(codec, value);
        switch (dialect) {
            case H2 -> statement.setBytes(index, json);
            case POSTGRES ->
                    statement.setObject(
                            index,
                            ValueChecks.json(new String(json, StandardCharsets.UTF_8), dialect),
                            Types.OTHER);
            case MARIADB, MYSQL, SQLITE ->
                    statement.setString(index, new String(json, StandardCharsets.UTF_8));
        }
    }

    @Override
    String literal(T value, Dialect dialect) {
        return new String(JsonWriter.write(codec, value), StandardCharsets.UTF_8);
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
