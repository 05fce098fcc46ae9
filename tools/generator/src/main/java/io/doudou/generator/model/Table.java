package io.doudou.generator.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A record that is mapped to a table.
 *
 * @param javaName the name of the record
 * @param name the table name, qualified with its schema if one is given
 * @param doc the {@code comment} of {@code @Table}, or else the record's doc comment; may be empty
 * @param parts the columns and embedded records, in component order
 * @param rules the indexes and constraints
 * @param contract a synthetic service for generating codecs: one method for each JSON column, with
 *     the column's type as its body. The generated classes are named after it.
 */
public record Table(
        JavaName javaName,
        String name,
        String doc,
        List<Part> parts,
        Rules rules,
        Service contract) {

    public Table {
        parts = List.copyOf(parts);
    }

    /** All columns, those of embedded records included. */
    public List<Column> columns() {
        return columns(parts).toList();
    }

    /** The columns of the primary key. */
    public List<Column> key() {
        return columns(parts).filter(column -> column.is(Trait.KEY)).toList();
    }

    /** The column with the tenant of a row, if the table has one. */
    public Optional<Column> tenant() {
        return columns(parts).filter(column -> column.is(Trait.TENANT)).findFirst();
    }

    /** The lists of children. */
    public List<Children> children() {
        return parts.stream().filter(Children.class::isInstance).map(Children.class::cast).toList();
    }

    /** The lists of children at any depth, each before those that it owns. */
    public List<Children> descendants() {
        return children().stream()
                .flatMap(
                        list -> Stream.concat(Stream.of(list), list.table().descendants().stream()))
                .toList();
    }

    /** The columns of these parts. */
    public static Stream<Column> columns(List<Part> parts) {
        return parts.stream()
                .flatMap(part ->
                        switch (part) {
                            case Column column -> Stream.of(column);
                            case Embedded embedded -> columns(embedded.parts());
                            case Children _ -> Stream.empty();
                        });
    }

    /** The mapping of one record component: a column, an embedded record or a list of children. */
    public sealed interface Part {

        /** The name of the component. */
        String component();
    }

    /** A component whose record has columns of its own in this table. */
    public record Embedded(String component, JavaName javaName, List<Part> parts, Presence presence)
            implements Part {

        public Embedded {
            parts = List.copyOf(parts);
        }
    }

    /** Whether an embedded record may be absent, which makes all its columns null. */
    public enum Presence {
        ALWAYS,
        NULLABLE,
        OPTIONAL
    }

    /**
     * A list of rows that the record owns.
     *
     * @param table that of the elements; its parts end with the columns that they do not have
     * @param parts the components of the elements
     * @param order empty if the table's last column is the position in the list
     */
    public record Children(
            String component, Table table, List<Part> parts, Column foreignKey, List<Sort> order)
            implements Part {

        public Children {
            parts = List.copyOf(parts);
            order = List.copyOf(order);
        }
    }

    /** One part of {@code @OrderBy}. */
    public record Sort(Column column, boolean isDescending) {}

    /**
     * A component that is one column.
     *
     * @param constant its name in generated code, unique within the table: {@code CREATED_AT}
     * @param name the column name
     * @param doc the {@code comment} of {@code @Column}, or else the {@code @param} text
     * @param size its size limits
     * @param sql its explicit SQL type and options
     * @param checked its type with the constraints that the DAO checks, or {@link #UNCHECKED}
     * @param sequence that of a generated column, if the record names one
     */
    public record Column(
            String component,
            String constant,
            String name,
            String doc,
            TypeUse use,
            Set<Trait> traits,
            Size size,
            Sql sql,
            Origin origin,
            TypeUse checked,
            Optional<Sequence> sequence)
            implements Part {

        /** A type without constraints. */
        public static final TypeUse UNCHECKED = TypeUse.of(new Type.Nothing());

        public Column {
            traits = Set.copyOf(traits);
        }

        public boolean is(Trait trait) {
            return traits.contains(trait);
        }
    }

    /** A column attribute; generated code calls the method of the same name. */
    public enum Trait {
        KEY,
        GENERATED,
        VERSION,
        NULLABLE,
        NOT_INSERTED,
        NOT_UPDATED,
        UNIQUE,
        RANDOM,
        CREATED_AT,
        CHANGED_AT,
        CREATED_BY,
        CHANGED_BY,
        TENANT
    }

    /** A sequence, with the numbers that it is created with. */
    public record Sequence(String name, int start, int increment) {}

    /**
     * The size limits of a column; 0 where unspecified.
     *
     * @param length characters for text, bytes for {@code byte[]}
     * @param precision the total digits of a decimal
     * @param scale the digits after the decimal point
     */
    public record Size(int length, int precision, int scale) {

        /** Unspecified. */
        public static final Size ANY = new Size(0, 0, 0);
    }

    /**
     * The explicit SQL of a column; empty where unspecified.
     *
     * @param type overrides the type derived from the component
     * @param options such as {@code default 0}
     */
    public record Sql(String type, String options) {

        /** Unspecified. */
        public static final Sql NONE = new Sql("", "");

        /** Whether the type is an array of PostgreSQL. */
        public boolean isArray() {
            return type.strip().endsWith("[]");
        }
    }

    /**
     * Indexes and constraints.
     *
     * @param global the columns whose keys span all tenants
     */
    public record Rules(
            List<Index> indexes,
            List<ForeignKey> foreignKeys,
            List<Check> checks,
            Set<String> global) {

        public Rules {
            indexes = List.copyOf(indexes);
            foreignKeys = List.copyOf(foreignKeys);
            checks = List.copyOf(checks);
            global = Set.copyOf(global);
        }
    }

    /**
     * An index.
     *
     * @param name empty if unnamed
     * @param columns the column names, followed by {@code desc} for descending order
     */
    public record Index(String name, boolean unique, List<String> columns) {

        public Index {
            columns = List.copyOf(columns);
        }
    }

    /**
     * A foreign key.
     *
     * @param name empty if unnamed
     * @param options such as {@code on delete cascade}
     * @param tenant the other table's column that must equal this one's tenant; empty if none must
     */
    public record ForeignKey(
            String name,
            String column,
            String table,
            String referenced,
            String options,
            String tenant) {

        /** One that ignores tenants. */
        public ForeignKey(
                String name, String column, String table, String referenced, String options) {
            this(name, column, table, referenced, options, "");
        }
    }

    /**
     * A check constraint.
     *
     * @param name empty if unnamed
     */
    public record Check(String name, String condition) {}
}
