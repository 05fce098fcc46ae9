package io.doudou.generator.read;

import static io.doudou.generator.read.TableReader.PERSISTENCE;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.UniqueNames;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;

/**
 * Adds to the table of a child what ties it to its owner: the foreign key with its index, and the
 * position in the list.
 *
 * @param field has the annotations of the list
 */
record ChildLink(
        ReaderContext context,
        String ownerTable,
        Table.Column ownerKey,
        Optional<Table.Column> ownerTenant,
        Element field,
        Site here) {

    private static final Pattern SORT = Pattern.compile("(?is)(.*?)\\s*(?:\\b(asc|desc))?");

    /** The list, for the table that its record has by itself. */
    Table.Children of(Table child) {
        var parts = new ArrayList<>(child.parts());
        var declared = declaredForeignKey(child);
        var foreignKey = declared.orElseGet(() -> foreignKey(child));
        if (declared.isEmpty()) {
            parts.add(foreignKey);
        }
        if (child.tenant().isEmpty()) {
            ownerTenant.ifPresent(it -> parts.add(tenant(child, it)));
        }
        var order = text("OrderBy", "value").map(text -> order(text, child)).orElse(List.of());
        if (text("OrderBy", "value").isEmpty()) {
            parts.add(position(child));
        }
        check(child, declared.isPresent());
        var rules = rules(child, foreignKey, declared.isPresent());
        return new Table.Children(
                field.getSimpleName().toString(),
                new Table(
                        child.javaName(),
                        child.name(),
                        child.doc(),
                        parts,
                        rules,
                        child.contract()),
                child.parts(),
                foreignKey,
                order);
    }

    private void check(Table child, boolean declaresForeignKey) {
        var name = child.javaName().simpleName();
        boolean isSorted = text("OrderBy", "value").isPresent();
        if (child.key().isEmpty() && (declaresForeignKey || isSorted)) {
            error("%s needs a key for @OrderBy or a foreign key of its own: add @Id", name);
        }
        if (isSorted && text("OrderColumn", "name").isPresent()) {
            error("@OrderBy and @OrderColumn both sort the list of %s: drop one", name);
        }
        if (child.columns().stream().anyMatch(column -> column.is(Trait.VERSION))) {
            error("the version of the owner guards its children: drop @Version from %s", name);
        }
    }

    /** The component of the child that holds the owner's key, if it has one. */
    private Optional<Table.Column> declaredForeignKey(Table child) {
        var mappedBy = text("OneToMany", "mappedBy").orElse("");
        var found =
                mappedBy.isEmpty() ? named(child, foreignKeyName()) : component(child, mappedBy);
        if (!mappedBy.isEmpty() && text("JoinColumn", "name").isPresent()) {
            error("mappedBy names the foreign key already: move @JoinColumn to %s", mappedBy);
        }
        if (!mappedBy.isEmpty() && found.isEmpty()) {
            error("mappedBy names %s, which the child lacks: name its foreign key", mappedBy);
        }
        found.filter(column -> !holdsKey(column))
                .ifPresent(column ->
                        error(
                                "%s must hold the owner's key: give it the key's type, and"
                                        + " let inserts write it",
                                column.component()));
        return found;
    }

    private boolean holdsKey(Table.Column column) {
        return column.use().value().type() instanceof Type.Scalar scalar
                && ownerKey.use().value().type() instanceof Type.Scalar key
                && key.kind() == scalar.kind()
                && key.wrappers().equals(scalar.wrappers())
                && !column.is(Trait.NOT_INSERTED)
                && !column.is(Trait.GENERATED);
    }

    /**
     * By default {@code order_id}, for the key {@code id} or {@code order_id} of {@code t_order}.
     */
    private String foreignKeyName() {
        var prefix = ownerTable.replaceFirst("^(.*\\.)?(t_)?", "") + "_";
        var key = ownerKey.name();
        return text("JoinColumn", "name")
                .filter(name -> !name.isEmpty())
                .orElse(key.startsWith(prefix) ? key : prefix + key);
    }

    private Table.Column foreignKey(Table child) {
        var key = ownerKey;
        // A key may have a type that generates values, which its reference must not.
        var type =
                key.is(Trait.GENERATED) && key.sql().type().matches("(?i).*serial.*")
                        ? ""
                        : key.sql().type();
        return added(
                child,
                foreignKeyName(),
                key.use(),
                key.size(),
                new Table.Sql(type, ""),
                identifying(child));
    }

    /** The default lets the column be added to a table with rows, which then sort by key. */
    private Table.Column position(Table child) {
        var name = text("OrderColumn", "name").filter(given -> !given.isEmpty()).orElse("position");
        if (named(child, name).isPresent()) {
            error(
                    "the child has a column %s itself: sort by it with @OrderBy(\"%s\"), or name"
                            + " another with @OrderColumn",
                    name);
        }
        var use = TypeUse.of(new Type.Scalar(ScalarKind.INT, true));
        var sql = child.key().isEmpty() ? Table.Sql.NONE : new Table.Sql("", "default 0");
        return added(child, name, use, Table.Size.ANY, sql, identifying(child));
    }

    private Table.Column tenant(Table child, Table.Column ofOwner) {
        if (named(child, ofOwner.name()).isPresent()) {
            error(
                    "the child's column %s must be that of its owner's tenant: write @TenantId on"
                            + " it",
                    ofOwner.name());
        }
        return added(
                child,
                ofOwner.name(),
                ofOwner.use(),
                ofOwner.size(),
                new Table.Sql(ofOwner.sql().type(), ""),
                Set.of(Trait.TENANT));
    }

    /** Without a key, a child is identified by its owner and its position. */
    private static Set<Trait> identifying(Table child) {
        return child.key().isEmpty() ? Set.of(Trait.KEY) : Set.of();
    }

    /** A column that is no component. */
    private Table.Column added(
            Table child,
            String name,
            TypeUse use,
            Table.Size size,
            Table.Sql sql,
            Set<Trait> traits) {
        var taken = child.columns().stream().map(Table.Column::constant).toList();
        var wanted = Cases.toSnake(name).toUpperCase(Locale.ROOT).replaceAll("\\W|^(?=\\d)", "_");
        return new Table.Column(
                name,
                UniqueNames.of(wanted, "_", constant -> !taken.contains(constant)),
                name,
                "",
                use,
                traits,
                size,
                sql,
                here.origin(),
                Table.Column.UNCHECKED,
                Optional.empty());
    }

    private List<Table.Sort> order(String text, Table child) {
        if (text.isBlank()) {
            return child.key().stream().map(column -> new Table.Sort(column, false)).toList();
        }
        return Stream.of(text.split(",", -1))
                .flatMap(part -> sort(part.strip(), child).stream())
                .toList();
    }

    private Optional<Table.Sort> sort(String text, Table child) {
        var words = SORT.matcher(text);
        var name = words.matches() ? words.group(1) : text;
        var column = component(child, name).or(() -> named(child, name));
        if (column.isEmpty()) {
            error("@OrderBy names \"%s\", which the child lacks: name one of its components", name);
        }
        return column.map(each -> new Table.Sort(each, "desc".equalsIgnoreCase(words.group(2))));
    }

    private Table.Rules rules(Table child, Table.Column foreignKey, boolean isDeclared) {
        var column = foreignKey.name();
        var indexes = new ArrayList<>(child.rules().indexes());
        if (!child.key().isEmpty()
                && !child.key().getFirst().equals(foreignKey)
                && indexes.stream().noneMatch(index -> beginsWith(index, column))) {
            indexes.add(new Table.Index("", false, List.of(column)));
        }
        var references = new ArrayList<>(child.rules().foreignKeys());
        if (references.stream().noneMatch(each -> each.column().equals(column))) {
            references.add(reference(column, isDeclared));
        }
        return new Table.Rules(indexes, references, child.rules().checks(), child.rules().global());
    }

    private static boolean beginsWith(Table.Index index, String column) {
        return index.columns().stream().limit(1).anyMatch(column::equalsIgnoreCase);
    }

    /** It cascades unless the program describes the column, which may exist already. */
    private Table.ForeignKey reference(String column, boolean isDeclared) {
        var join = Annotations.find(field, PERSISTENCE + "JoinColumn");
        var given =
                join.map(each -> Annotations.explicit(each).get("foreignKey"))
                        .map(key -> Annotations.given((AnnotationMirror) key.getValue()))
                        .orElse(Map.of());
        var options =
                given.getOrDefault(
                        "options", isDeclared || join.isPresent() ? "" : "on delete cascade");
        if (!SqlOptions.fitForeignKey(options)
                || !Set.of("name", "options").containsAll(given.keySet())) {
            error("the @ForeignKey of %s takes only a name, and options such as on delete", column);
        }
        var name = given.getOrDefault("name", "");
        return new Table.ForeignKey(name, column, ownerTable, ownerKey.name(), options);
    }

    private static Optional<Table.Column> component(Table child, String name) {
        return child.columns().stream().filter(each -> each.component().equals(name)).findFirst();
    }

    private static Optional<Table.Column> named(Table child, String name) {
        return child.columns().stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** An attribute of the list; empty without the annotation. */
    private Optional<String> text(String annotation, String member) {
        return Annotations.find(field, PERSISTENCE + annotation)
                .map(each -> (String) Annotations.value(each, member));
    }

    private void error(String message, String name) {
        context.reportError(here, message.replace("%s", name));
    }
}
