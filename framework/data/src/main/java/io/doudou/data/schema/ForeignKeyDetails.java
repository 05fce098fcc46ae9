package io.doudou.data.schema;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A foreign key with its options, each as a whole clause in lower case, or empty.
 *
 * @param onDelete such as {@code on delete restrict}
 * @param deferral such as {@code deferrable initially deferred}
 */
record ForeignKeyDetails(
        ForeignKeyDefinition definition,
        String match,
        String onDelete,
        String onUpdate,
        String deferral) {

    private static final String ACTION = " (cascade|restrict|no action|set null|set default)";
    private static final Pattern MATCH = Pattern.compile("\\bmatch (full|partial|simple)");
    private static final Pattern ON_DELETE = Pattern.compile("\\bon delete" + ACTION);
    private static final Pattern ON_UPDATE = Pattern.compile("\\bon update" + ACTION);
    private static final Pattern DEFERRAL =
            Pattern.compile("\\b(not )?deferrable( initially (deferred|immediate))?");

    /** What a foreign key does without any option. */
    private static final Pattern USUAL =
            Pattern.compile(
                    "on \\w+ (restrict|no action)|not deferrable| initially immediate|match"
                            + " simple");

    /** Finds the options in SQL. */
    static ForeignKeyDetails of(
            String name, List<String> columns, String table, List<String> referenced, String sql) {
        var options = sql.toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        var onDelete = find(ON_DELETE, options);
        var action = effect(onDelete).replace("on delete ", "");
        return new ForeignKeyDetails(
                new ForeignKeyDefinition(name, columns, table, referenced, action),
                find(MATCH, options),
                onDelete,
                find(ON_UPDATE, options),
                find(DEFERRAL, options));
    }

    String name() {
        return definition.name();
    }

    /** Whether a declared key begins with the tenant; a record has no other of two columns. */
    boolean hasTenant() {
        return definition.columns().size() > 1;
    }

    /** The SQL after the referenced columns. */
    String options() {
        return Stream.of(match, onDelete, onUpdate, deferral)
                .filter(clause -> !clause.isEmpty())
                .collect(joining(" "));
    }

    ForeignKeyDetails with(ForeignKeyDefinition other) {
        return new ForeignKeyDetails(other, match, onDelete, onUpdate, deferral);
    }

    /** Whether it has the options of a declared key; those that the record omits may be any. */
    boolean hasOptionsOf(ForeignKeyDetails declared) {
        return effect(onDelete).equals(effect(declared.onDelete))
                && satisfies(match, declared.match)
                && satisfies(onUpdate, declared.onUpdate)
                && satisfies(deferral, declared.deferral);
    }

    /** This declared key, with the options of the stored one that the record omits. */
    ForeignKeyDetails keeping(ForeignKeyDetails stored) {
        return new ForeignKeyDetails(
                definition,
                match.isEmpty() ? stored.match : match,
                onDelete,
                onUpdate.isEmpty() ? stored.onUpdate : onUpdate,
                deferral.isEmpty() ? stored.deferral : deferral);
    }

    ForeignKeyDetails withOnDeleteOf(ForeignKeyDetails stored) {
        return new ForeignKeyDetails(definition, match, stored.onDelete, onUpdate, deferral);
    }

    /** The options that differ from those of a key without any. */
    String effects() {
        return effect(options()).strip().replaceAll(" +", " ");
    }

    private static boolean satisfies(String stored, String declared) {
        return declared.isEmpty() || effect(stored).equals(effect(declared));
    }

    private static String effect(String clause) {
        return USUAL.matcher(clause).replaceAll("");
    }

    private static String find(Pattern clause, String options) {
        var found = clause.matcher(options);
        return found.find() ? found.group() : "";
    }
}
