package io.doudou.generator.read;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.TypeUse;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;

/**
 * Finds the attributes of Jakarta Persistence annotations that would not reach the table.
 * Single-use.
 */
final class UnappliedAttributes {

    private static final String BY_HAND = "drop it, and write the SQL in a migration";

    private final Element element;
    private final List<String> errors = new ArrayList<>();

    UnappliedAttributes(Element element) {
        this.element = element;
    }

    /** One error message for each such attribute of a record. */
    List<String> ofTable() {
        find("Table").ifPresent(this::checkTable);
        return errors;
    }

    /** One error message for each such attribute of a component. */
    List<String> ofColumn(TypeUse use, ColumnOverrides overrides) {
        overrides.column(element).ifPresent(column -> checkColumn(column, use));
        find("JoinColumn").ifPresent(join -> checkJoin(join, use));
        find("ManyToOne")
                .ifPresent(reference ->
                        refuse(
                                reference,
                                "write @ForeignKey(options = \"on delete cascade\")",
                                "cascade"));
        return errors;
    }

    private void checkTable(AnnotationMirror table) {
        refuse(table, "write schema", "catalog");
        refuse(table, BY_HAND, "options");
        for (var member : List.of("indexes", "uniqueConstraints", "check")) {
            checkNested(table, member);
        }
    }

    private void checkNested(AnnotationMirror annotation, String member) {
        for (var nested : Annotations.nested(Annotations.value(annotation, member))) {
            refuse(nested, BY_HAND, "options");
        }
    }

    private void checkColumn(AnnotationMirror column, TypeUse use) {
        refuse(column, "a record has one table: drop it", "table");
        checkNested(column, "check");
        checkNullable(column, use);
        checkSize(column, use);
        var options = (String) Annotations.value(column, "options");
        if (!SqlOptions.fitColumn(options)) {
            error(
                    column,
                    "options",
                    "write only default, on update, collate, character set, check (...) and"
                            + " generated always as (...)");
        } else if (use.nullable() && SqlOptions.forbidNull(options)) {
            error(column, "options", "the component may be null: drop \"not null\" or @Nullable");
        }
    }

    private void checkNullable(AnnotationMirror column, TypeUse use) {
        if (isGiven(column, "nullable")
                && !Annotations.value(column, "nullable").equals(use.nullable())) {
            error(
                    column,
                    "nullable",
                    "a column may be null if its component is @Nullable or Optional");
        }
    }

    private void checkSize(AnnotationMirror column, TypeUse use) {
        if (isSet(column, "columnDefinition")) {
            return;
        }
        var type = use.value().type();
        if (!type.is(ScalarKind.STRING) && !type.is(ScalarKind.BYTES)) {
            refuse(
                    column,
                    "only String and byte[] have one: drop it, or write columnDefinition",
                    "length");
        }
        if (!type.is(ScalarKind.DECIMAL)) {
            refuse(
                    column,
                    "only BigDecimal has it: drop it, or write columnDefinition",
                    "precision",
                    "scale");
        } else if (isGiven(column, "scale")
                && !isSet(column, "precision")
                && !Annotations.value(column, "scale").equals(2)) {
            error(column, "scale", "write precision too");
        }
    }

    private void checkJoin(AnnotationMirror join, TypeUse use) {
        if (find("ManyToOne").isEmpty()) {
            errors.add("@JoinColumn is not applied by itself: add @ManyToOne(targetEntity = ...)");
        }
        refuse(
                join,
                "move it to @Column",
                "unique",
                "insertable",
                "updatable",
                "columnDefinition",
                "options",
                "check",
                "comment");
        refuse(join, "a record has one table: drop it", "table");
        checkNullable(join, use);
        if (Annotations.value(join, "foreignKey") instanceof AnnotationMirror key) {
            refuse(key, "write options", "foreignKeyDefinition");
            if (Annotations.value(key, "value").toString().equals("NO_CONSTRAINT")) {
                error(key, "value", "for no foreign key, drop @ManyToOne and @JoinColumn");
            }
            if (!SqlOptions.fitForeignKey((String) Annotations.value(key, "options"))) {
                error(key, "options", "write only on delete, on update, deferrable and match");
            }
        }
    }

    private void refuse(AnnotationMirror annotation, String advice, String... members) {
        for (var member : members) {
            if (isSet(annotation, member)) {
                error(annotation, member, advice);
            }
        }
    }

    private void error(AnnotationMirror annotation, String member, String advice) {
        var name = Annotations.simpleName(annotation);
        errors.add("@%s(%s) is not applied: %s".formatted(name, member, advice));
    }

    private static boolean isGiven(AnnotationMirror annotation, String member) {
        return Annotations.explicit(annotation).containsKey(member);
    }

    /** Whether the attribute has another value than its default. */
    private static boolean isSet(AnnotationMirror annotation, String member) {
        return annotation.getElementValues().entrySet().stream()
                .filter(entry -> entry.getKey().getSimpleName().contentEquals(member))
                .anyMatch(entry ->
                        !entry.getValue()
                                .toString()
                                .equals(String.valueOf(entry.getKey().getDefaultValue())));
    }

    private Optional<? extends AnnotationMirror> find(String name) {
        return Annotations.find(element, TableReader.PERSISTENCE + name);
    }
}
