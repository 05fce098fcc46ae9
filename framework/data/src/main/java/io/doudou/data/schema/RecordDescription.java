package io.doudou.data.schema;

import io.doudou.api.Internal;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.fault.Problems;

import java.util.List;
import java.util.Optional;

/**
 * The database-independent table mapping of a record, which the annotation processor writes next to
 * the class as {@code Book.table.json}.
 *
 * @param record the canonical name of the class; for a table of children, that of the root
 * @param name the table name
 * @param comment empty if there is none
 */
@Internal
public record RecordDescription(
        String record,
        String name,
        String comment,
        List<Column> columns,
        List<IndexDefinition> indexes,
        List<Reference> references,
        List<CheckDefinition> checks) {

    /** The file name suffix. */
    public static final String SUFFIX = ".table.json";

    public RecordDescription {
        columns = List.copyOf(columns);
        indexes = List.copyOf(indexes);
        references = List.copyOf(references);
        checks = List.copyOf(checks);
    }

    /**
     * Parses the file, and returns the record's own table.
     *
     * @throws IllegalArgumentException if it is not valid for this version
     */
    public static RecordDescription parse(byte[] json) {
        return tables(json).getFirst();
    }

    /**
     * Parses the files of several records, and returns their tables and those of their children. If
     * a child has a file too, its owner's description counts, which has the foreign key.
     *
     * @throws IllegalArgumentException if one is not valid for this version, or two records own one
     *     table in different ways
     */
    public static List<RecordDescription> parseAll(List<byte[]> files) {
        return OwnedTables.merged(files.stream().map(RecordDescription::tables).toList());
    }

    /** The column with the tenant, if the table has one. */
    public Optional<Column> tenant() {
        return columns.stream().filter(Column::tenant).findFirst();
    }

    private static List<RecordDescription> tables(byte[] json) {
        var problems = new Problems();
        JsonCodec.Read<List<RecordDescription>> codec = DescriptionJson::read;
        var description = JsonReader.read(json, "the description", codec, problems);
        if (problems.count() > 0) {
            var first = problems.list().getFirst();
            throw new IllegalArgumentException(
                    "%s %s: compile the record again".formatted(first.name(), first.detail()));
        }
        return description;
    }

    /**
     * One column.
     *
     * @param kind the record component's type, such as {@code LONG}, {@code ENUM} or {@code JSON}
     * @param constants those of an enum
     * @param length in characters or bytes; 0 for no limit
     * @param precision that of a decimal; 0 if unspecified
     * @param type an explicit SQL type that overrides the kind's; empty if none
     * @param options in SQL, such as {@code default 0}
     */
    public record Column(
            String name,
            String kind,
            List<String> constants,
            boolean key,
            boolean generated,
            boolean nullable,
            int length,
            int precision,
            int scale,
            String type,
            String options,
            String comment,
            Optional<Sequence> sequence,
            boolean tenant) {

        public Column {
            constants = List.copyOf(constants);
        }

        /** A column without a sequence or tenants. */
        public Column(
                String name,
                String kind,
                List<String> constants,
                boolean key,
                boolean generated,
                boolean nullable,
                int length,
                int precision,
                int scale,
                String type,
                String options,
                String comment) {
            this(
                    name,
                    kind,
                    constants,
                    key,
                    generated,
                    nullable,
                    length,
                    precision,
                    scale,
                    type,
                    options,
                    comment,
                    Optional.empty(),
                    false);
        }
    }

    /**
     * The sequence of a generated column. Only PostgreSQL and H2 use it; the others count
     * themselves.
     */
    public record Sequence(String name, int start, int increment) {}

    /**
     * A foreign key column.
     *
     * @param options in SQL, such as {@code on delete cascade}
     * @param tenant the other table's column that must equal this one's tenant; empty if none must
     */
    public record Reference(
            String name,
            String column,
            String table,
            String referenced,
            String options,
            String tenant) {

        /** One that ignores tenants. */
        public Reference(
                String name, String column, String table, String referenced, String options) {
            this(name, column, table, referenced, options, "");
        }
    }
}
