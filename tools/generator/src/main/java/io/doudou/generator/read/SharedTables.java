package io.doudou.generator.read;

import io.doudou.generator.model.Table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the tables of a module that have neither tenants nor {@code @Shared}, beside one with
 * tenants.
 */
public final class SharedTables {

    static final String SHARED = "io.doudou.data.Shared";

    private static final int EMBEDDED_DEPTH_MAX = 16;

    private SharedTables() {}

    /** The message for each such record among these types. */
    public static Map<TypeElement, String> undeclared(List<TypeElement> types) {
        var records =
                types.stream()
                        .filter(it -> Annotations.has(it, TableReader.PERSISTENCE + "Table"))
                        .toList();
        var messages = new LinkedHashMap<TypeElement, String>();
        var other = records.stream().filter(it -> hasTenant(it)).findFirst();
        for (var record : records) {
            if (other.isPresent()
                    && !hasTenant(record)
                    && !Annotations.has(record, SHARED)
                    && !isInSharedPackage(record, records)) {
                messages.put(
                        record, undeclared(record.getSimpleName(), other.get().getSimpleName()));
            }
        }
        return messages;
    }

    private static boolean isInSharedPackage(TypeElement record, List<TypeElement> all) {
        var home = packageOf(record);
        return Annotations.has(home, SHARED)
                && all.stream().noneMatch(it -> packageOf(it).equals(home) && hasTenant(it));
    }

    /**
     * The word for a table in the contract; empty if it has no tenants and does not say that it is
     * shared.
     */
    public static String scope(Table table, TypeElement record) {
        boolean isShared =
                Annotations.has(record, SHARED) || Annotations.has(packageOf(record), SHARED);
        return table.tenant().map(it -> "tenant:" + it.name()).orElse(isShared ? "shared" : "");
    }

    static String undeclared(CharSequence table, CharSequence withTenants) {
        return "%s has tenants, but all of them would see the rows of %s: add a component with @TenantId, or write @Shared on the record"
                .formatted(withTenants, table);
    }

    /** Whether the rows of this record belong to tenants. */
    public static boolean hasTenant(Element record) {
        return hasTenant(record, EMBEDDED_DEPTH_MAX);
    }

    private static boolean hasTenant(Element record, int depth) {
        return ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .anyMatch(field ->
                        Annotations.has(field, "io.doudou.data.TenantId")
                                || (depth > 0
                                        && Annotations.has(
                                                field, TableReader.PERSISTENCE + "Embedded")
                                        && field.asType() instanceof DeclaredType embedded
                                        && hasTenant(embedded.asElement(), depth - 1)));
    }

    private static Element packageOf(TypeElement record) {
        return Objects.requireNonNull(record.getEnclosingElement());
    }
}
