package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;

import java.util.List;

/**
 * Writes {@code Book.table.json}: the expected schema of a record's table, for the tools that
 * create and alter tables.
 */
public final class TableDocument {

    /** The file name suffix, appended to the record name. */
    public static final String SUFFIX = ".table.json";

    private final Table table;

    private TableDocument(Table table) {
        this.table = table;
    }

    /** The whole document. */
    public static String write(Table table) {
        var record = table.javaName().canonicalName();
        var children =
                table.descendants().stream()
                        .map(list -> new TableDocument(list.table()).document(record))
                        .toList();
        return new TableDocument(table)
                .document(record)
                .putIfNotEmpty("children", children)
                .indented();
    }

    /** The tables of children name the record at the root, whose document has them. */
    private Json.Members document(String record) {
        return Json.object()
                .put("record", record)
                .put("name", table.name())
                .putIfNotEmpty("comment", table.doc())
                .put("columns", table.columns().stream().map(this::column).toList())
                .putIfNotEmpty(
                        "indexes",
                        table.rules().indexes().stream().map(TableDocument::index).toList())
                .putIfNotEmpty(
                        "foreignKeys",
                        table.rules().foreignKeys().stream().map(TableDocument::reference).toList())
                .putIfNotEmpty(
                        "checks",
                        table.rules().checks().stream().map(TableDocument::check).toList());
    }

    private Json column(Table.Column column) {
        var member =
                Json.object()
                        .put("name", column.name())
                        .put("kind", kind(column.use().value().type()))
                        .putIfNotEmpty(
                                "constants", Json.texts(constants(column.use().value().type())));
        if (column.is(Trait.KEY)) {
            member.put("key", true);
        }
        if (column.is(Trait.GENERATED)) {
            member.put("generated", true);
        }
        column.sequence()
                .ifPresent(it ->
                        member.put("sequence", it.name())
                                .put("start", it.start())
                                .put("increment", it.increment()));
        if (column.is(Trait.TENANT)) {
            member.put("tenant", true);
        }
        if (column.is(Trait.NULLABLE)) {
            member.put("nullable", true);
        }
        if (column.size().length() > 0) {
            member.put("length", column.size().length());
        }
        if (column.size().precision() > 0) {
            member.put("precision", column.size().precision()).put("scale", column.size().scale());
        }
        return member.putIfNotEmpty("type", column.sql().type())
                .putIfNotEmpty("options", column.sql().options())
                .putIfNotEmpty("comment", column.doc());
    }

    private static String kind(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> scalar.kind().name();
            case Type.EnumRef _ -> "ENUM";
            default -> "JSON";
        };
    }

    private List<String> constants(Type type) {
        return type instanceof Type.EnumRef reference
                        && table.contract().declaration(reference)
                                instanceof Declaration.EnumType declared
                ? declared.constants().stream().map(Declaration.Constant::name).toList()
                : List.of();
    }

    private static Json index(Table.Index index) {
        return Json.object()
                .putIfNotEmpty("name", index.name())
                .put("unique", index.unique())
                .put("columns", Json.texts(index.columns()));
    }

    private static Json reference(Table.ForeignKey key) {
        return Json.object()
                .putIfNotEmpty("name", key.name())
                .put("column", key.column())
                .put("table", key.table())
                .put("referenced", key.referenced())
                .putIfNotEmpty("options", key.options())
                .putIfNotEmpty("tenant", key.tenant());
    }

    private static Json check(Table.Check check) {
        return Json.object()
                .putIfNotEmpty("name", check.name())
                .put("condition", check.condition());
    }
}
