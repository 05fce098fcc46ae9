package io.doudou.generator.read;

import static io.doudou.generator.read.TableReader.PERSISTENCE;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;

/**
 * Reads one {@code @OneToMany} component: finds the record of its elements, and has it read as a
 * table.
 *
 * @param key that of the owner
 * @param field has the component's type and annotations
 */
record ChildrenReader(
        ReaderContext context, Owner owner, List<Table.Column> key, Element field, Site here) {

    static final String ONE_TO_MANY = PERSISTENCE + "OneToMany";

    private static final String TABLE = PERSISTENCE + "Table";

    /**
     * The record that has the list.
     *
     * @param table the name of its table
     * @param generated the name that its generated classes begin with
     * @param records the records that own it, and then itself
     * @param tables the tables of the whole tree so far
     * @param tenant the column with its tenant, or with that of its owner
     */
    record Owner(
            String table,
            JavaName generated,
            List<TypeElement> records,
            Set<String> tables,
            Optional<Table.Column> tenant) {
        Owner with(Table.Column own) {
            return new Owner(table, generated, records, tables, Optional.of(own));
        }

        TypeElement record() {
            return records.getLast();
        }
    }

    /** Empty after reporting why the component cannot be mapped. */
    Optional<Table.Children> read(TableReader reader) {
        var record = element().filter(this::canBeOwned).filter(_ -> hasSimpleKey());
        new ChildrenAttributes(context, field, here).check();
        return record.map(type -> checkTenant(type, reader.readOwned(asOwner(type), here)))
                .map(table ->
                        new ChildLink(
                                        context,
                                        owner.table(),
                                        key.getFirst(),
                                        owner.tenant(),
                                        field,
                                        here)
                                .of(table));
    }

    /** A child without a DAO of its own may leave the column to its owner. */
    private Table checkTenant(TypeElement record, Table child) {
        var type = child.tenant().map(it -> it.use().type());
        boolean isLeft = type.isEmpty() && !Annotations.has(record, TABLE);
        if (!isLeft && !type.equals(owner.tenant().map(it -> it.use().type()))) {
            refuse(
                    "%s has the tenant of its owner: give both a @TenantId of the same type, or neither"
                            .formatted(record.getSimpleName()));
        }
        return child;
    }

    private Owner asOwner(TypeElement record) {
        var records = Stream.concat(owner.records().stream(), Stream.of(record)).toList();
        return new Owner(
                tableName(record), generatedName(), records, owner.tables(), owner.tenant());
    }

    private Optional<TypeElement> element() {
        if (field.asType() instanceof DeclaredType list
                && list.asElement().toString().equals("java.util.List")
                && list.getTypeArguments().size() == 1
                && list.getTypeArguments().getFirst() instanceof DeclaredType element) {
            if (element.getKind() == TypeKind.ERROR) {
                context.problems().addUnresolved();
                return Optional.empty();
            }
            if (element.asElement().getKind() == ElementKind.RECORD
                    && element.getTypeArguments().isEmpty()) {
                return Optional.of((TypeElement) element.asElement());
            }
        }
        context.reportError(
                here,
                "@OneToMany needs a List of records without type parameters: write List<Line>, or"
                        + " drop it to store the values as JSON");
        return Optional.empty();
    }

    private boolean canBeOwned(TypeElement record) {
        if (owner.records().contains(record)) {
            return refuse(
                    "%s would own itself to any depth: keep the key of the parent with @ManyToOne, and use selectGrouped"
                            .formatted(record.getSimpleName()));
        }
        if (!owner.tables().add(tableName(record))) {
            return refuse(
                    "the table %s holds other rows of this record already: drop @Table from %s, so that each list gets a table"
                            .formatted(tableName(record), record.getSimpleName()));
        }
        return true;
    }

    private boolean hasSimpleKey() {
        return (key.size() == 1
                        && key.getFirst().use().value().type().isScalar()
                        && !key.getFirst().use().value().type().is(ScalarKind.BYTES)
                        && !key.getFirst().is(Trait.NOT_INSERTED))
                || refuse(
                        "a record with children needs a key of one number, text or UUID: write @Id"
                                + " @GeneratedValue long id");
    }

    private boolean refuse(String message) {
        context.reportError(here, message);
        return false;
    }

    /** That of the record's {@code @Table}, or else {@code order_lines}. */
    private String tableName(TypeElement record) {
        return Annotations.has(record, TABLE)
                ? new RuleReader(context).tableName(record)
                : owner.table() + "_" + Cases.toSnake(field.getSimpleName().toString());
    }

    /** {@code OrderLines}; {@code OrderLinesList} if a record with a table has that name. */
    private JavaName generatedName() {
        var list = field.getSimpleName().toString();
        var name = list.substring(0, 1).toUpperCase(Locale.ROOT) + list.substring(1);
        var prefix = owner.generated();
        var usual = new JavaName(prefix.packageName(), List.of(prefix.simpleName() + name));
        var namesake = context.elements().getTypeElement(usual.canonicalName());
        return namesake != null && Annotations.has(namesake, TABLE)
                ? new JavaName(usual.packageName(), List.of(usual.simpleName() + "List"))
                : usual;
    }
}
