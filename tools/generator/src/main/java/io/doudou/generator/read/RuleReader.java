package io.doudou.generator.read;

import static io.doudou.release.StricterRule.UNAPPLIED_TABLE_ATTRIBUTES;

import io.doudou.generator.model.Table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/** Reads the indexes and constraints of one table, from its record and from each component. */
final class RuleReader {

    private static final String TABLE = TableReader.PERSISTENCE + "Table";

    private static final Pattern ORDER = Pattern.compile("(?i)\\s+(asc|desc)$");

    private static final int EMBEDDED_DEPTH_MAX = 16;

    private final ReaderContext context;
    private final List<Table.Index> indexes = new ArrayList<>();
    private final List<Table.ForeignKey> foreignKeys = new ArrayList<>();
    private final List<Table.Check> checks = new ArrayList<>();
    private final Map<String, String> componentsByColumn = new HashMap<>();

    private final Set<String> global = new HashSet<>();
    private final Map<String, TypeElement> targets = new HashMap<>();

    RuleReader(ReaderContext context) {
        this.context = context;
    }

    /** The name of the table of a record, with its schema in front when one is given. */
    String tableName(TypeElement record) {
        var table = Annotations.find(record, TABLE).orElseThrow();
        var name = (String) Annotations.value(table, "name");
        var schema = (String) Annotations.value(table, "schema");
        var given = name.isEmpty() ? Cases.toSnake(record.getSimpleName().toString()) : name;
        return schema.isEmpty() ? given : schema + "." + given;
    }

    /** Collects the indexes and constraints declared on one component. */
    void add(String column, ColumnAttributes attributes, Element field, Site here) {
        componentsByColumn.put(column, field.getSimpleName().toString());
        if (Annotations.has(field, "io.doudou.data.Global")) {
            global.add(column);
        }
        if (attributes.isUnique()) {
            indexes.add(new Table.Index("", true, List.of(column)));
        }
        attributes.checks().forEach(this::addCheck);
        Annotations.find(field, TableReader.PERSISTENCE + "ManyToOne")
                .ifPresent(reference -> addReference(column, reference, field, here));
    }

    private void addCheck(AnnotationMirror check) {
        checks.add(
                new Table.Check(
                        (String) Annotations.value(check, "name"),
                        (String) Annotations.value(check, "constraint")));
    }

    private void addReference(String column, AnnotationMirror reference, Element field, Site here) {
        var target = Annotations.value(reference, "targetEntity");
        if (target instanceof DeclaredType declared
                && declared.getKind() == TypeKind.DECLARED
                && declared.asElement() instanceof TypeElement record
                && Annotations.has(record, TABLE)) {
            var name = "";
            var options = "";
            var join = Annotations.find(field, TableReader.PERSISTENCE + "JoinColumn");
            if (join.isPresent()
                    && Annotations.value(join.get(), "foreignKey")
                            instanceof AnnotationMirror key) {
                name = (String) Annotations.value(key, "name");
                options = (String) Annotations.value(key, "options");
            }
            var referenced = join.map(each -> referenced(each, record, here)).orElse("");
            targets.put(tableName(record), record);
            foreignKeys.add(
                    new Table.ForeignKey(
                            name,
                            column,
                            tableName(record),
                            referenced.isEmpty() ? keyOf(record) : referenced,
                            SqlOptions.fitForeignKey(options) ? options : ""));
            join.ifPresent(each -> checkName(each, column, here));
        } else {
            context.reportError(
                    here,
                    "a record holds the key of the other row: write"
                            + " @ManyToOne(targetEntity = User.class) long userId, where User has"
                            + " @Table");
        }
    }

    /** The column that a {@code @JoinColumn} names in the other table; empty for its key. */
    private String referenced(AnnotationMirror join, TypeElement record, Site here) {
        var name = (String) Annotations.value(join, "referencedColumnName");
        if (!name.isEmpty() && !hasColumn(record, name, EMBEDDED_DEPTH_MAX)) {
            context.report(
                    UNAPPLIED_TABLE_ATTRIBUTES,
                    here,
                    "%s has no column %s: correct referencedColumnName, or add the component"
                            .formatted(record.getSimpleName(), name));
            return "";
        }
        return name;
    }

    private boolean hasColumn(Element record, String name, int depth) {
        for (var field : ElementFilter.fieldsIn(record.getEnclosedElements())) {
            boolean isFound =
                    Annotations.has(field, TableReader.PERSISTENCE + "Embedded")
                            ? depth > 0
                                    && field.asType() instanceof DeclaredType embedded
                                    && hasColumn(embedded.asElement(), name, depth - 1)
                            : ColumnAttributes.of(field).nameOf(field).equalsIgnoreCase(name);
            if (isFound) {
                return true;
            }
        }
        return false;
    }

    private void checkName(AnnotationMirror join, String column, Site here) {
        var name = (String) Annotations.value(join, "name");
        if (!name.isEmpty() && !name.equals(column)) {
            context.report(
                    UNAPPLIED_TABLE_ATTRIBUTES,
                    here,
                    "@JoinColumn does not name the column, which is %s: write @Column(name = \"%s\"),"
                                    .formatted(column, name)
                            + " or drop the name");
        }
    }

    /** The column that other tables refer to by default. */
    private String keyOf(TypeElement record) {
        return ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(field -> Annotations.has(field, TableReader.PERSISTENCE + "Id"))
                .min(
                        Comparator.comparing(
                                field -> Annotations.has(field, "io.doudou.data.TenantId")))
                .map(field -> ColumnAttributes.of(field).nameOf(field))
                .orElse("id");
    }

    /** Returns all indexes and constraints of the table. */
    Table.Rules of(TypeElement record) {
        Annotations.find(record, TABLE).ifPresent(this::addRules);
        return new Table.Rules(indexes, foreignKeys, checks, global);
    }

    /**
     * The same for a table with tenants, each of which has the values of a unique column for
     * itself.
     */
    Table.Rules of(TypeElement record, Table.Column tenant) {
        var name = tenant.name();
        indexes.replaceAll(it ->
                it.columns().contains(name) || global.containsAll(it.columns())
                        ? it
                        : new Table.Index("", true, List.of(name, it.columns().getFirst())));
        return of(record);
    }

    /** The records that foreign keys refer to, by their tables. */
    Map<String, TypeElement> targets() {
        return targets;
    }

    private void addRules(AnnotationMirror table) {
        for (var index : Annotations.nested(Annotations.value(table, "indexes"))) {
            indexes.add(
                    new Table.Index(
                            (String) Annotations.value(index, "name"),
                            (boolean) Annotations.value(index, "unique"),
                            columns((String) Annotations.value(index, "columnList"))));
        }
        for (var unique : Annotations.nested(Annotations.value(table, "uniqueConstraints"))) {
            var columns =
                    Annotations.texts(unique, "columnNames").stream()
                            .map(this::columnNamed)
                            .toList();
            indexes.add(new Table.Index((String) Annotations.value(unique, "name"), true, columns));
        }
        Annotations.nested(Annotations.value(table, "check")).forEach(this::addCheck);
    }

    /** {@code author, published DESC} as {@code author} and {@code published desc}. */
    private List<String> columns(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .map(this::column)
                .filter(column -> !column.isEmpty())
                .toList();
    }

    /** Names may have spaces, so only the last word can be the order. */
    private String column(String text) {
        var order = ORDER.matcher(text);
        if (!order.find()) {
            return columnNamed(text);
        }
        boolean isDescending = order.group(1).equalsIgnoreCase("desc");
        return columnNamed(text.substring(0, order.start())) + (isDescending ? " desc" : "");
    }

    /** Entities of Spring name a column by its component. A column of that name comes first. */
    private String columnNamed(String name) {
        if (componentsByColumn.keySet().stream().anyMatch(name::equalsIgnoreCase)) {
            return name;
        }
        var columns =
                componentsByColumn.entrySet().stream()
                        .filter(entry -> entry.getValue().equals(name))
                        .map(Map.Entry::getKey)
                        .toList();
        return columns.size() == 1 ? columns.getFirst() : name;
    }
}
