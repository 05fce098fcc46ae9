package io.doudou.generator.read;

import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Puts the tenant into the unique and foreign keys of a table and its children, or with earlier
 * defaults warns of those that lack it. Databases check keys across all rows, whatever hides them.
 *
 * <p>A foreign key gets a second one with the tenant beside it. So a migration only adds, and
 * {@code on delete set null} leaves the tenant alone.
 *
 * @param targets the tables that foreign keys refer to, by name
 */
record TenantKeys(ReaderContext context, Site site, Map<String, Table> targets) {

    private static final Pattern SETS_COLUMNS =
            Pattern.compile("(?i)\\bon\\s+\\w+\\s+set\\s+(null|default)");

    private static final Pattern SPREADS =
            Pattern.compile("(?i)\\bon\\s+delete\\s+(cascade|set\\s+(null|default))");

    Table of(Table table) {
        return of(table, true);
    }

    /**
     * @param declaresTenant false for a child that leaves the column to its owner
     */
    private Table of(Table table, boolean declaresTenant) {
        if (table.tenant().isEmpty()) {
            return table;
        }
        var tenant = table.tenant().orElseThrow();
        checkKey(table, tenant);
        table.rules().foreignKeys().forEach(key -> checkDeletion(table, key));
        var rules =
                new Table.Rules(
                        indexes(table, tenant.name(), declaresTenant),
                        table.rules().foreignKeys().stream()
                                .flatMap(key -> foreignKeys(table, tenant, key))
                                .toList(),
                        table.rules().checks(),
                        table.rules().global());
        var parts =
                table.parts().stream()
                        .map(it -> it instanceof Table.Children list ? of(table, list) : it)
                        .toList();
        return new Table(
                table.javaName(), table.name(), table.doc(), parts, rules, table.contract());
    }

    private Table.Children of(Table owner, Table.Children list) {
        var withOwner = new HashMap<>(targets);
        withOwner.put(owner.name(), owner);
        boolean declaresTenant = Table.columns(list.parts()).anyMatch(it -> it.is(Trait.TENANT));
        var table = new TenantKeys(context, site, withOwner).of(list.table(), declaresTenant);
        return new Table.Children(
                list.component(), table, list.parts(), list.foreignKey(), list.order());
    }

    /** The key is also that of the DAO, so only the program can change it. */
    private void checkKey(Table table, Table.Column tenant) {
        if (!table.key().isEmpty()
                && table.key().stream()
                        .noneMatch(it -> isMadeUp(it) || settles(table, it.name()))) {
            context.report(
                    StricterRule.CLOSED_TENANTS,
                    site,
                    "one tenant could take the key of another's row in %s: write @Id on %s too, generate the key, or write @Global on %s"
                            .formatted(
                                    table.name(),
                                    tenant.component(),
                                    table.key().getFirst().component()));
        }
    }

    /** Every tenant may delete a shared row, and its foreign keys act on the rows of all. */
    private void checkDeletion(Table table, Table.ForeignKey key) {
        var target = targets.get(key.table());
        var action = SPREADS.matcher(key.options());
        if (target != null
                && target.tenant().isEmpty()
                && action.find()
                && !isTenant(table, key.column())
                && !isGlobal(table, key.column())) {
            context.report(
                    StricterRule.CLOSED_TENANTS,
                    site,
                    "a tenant that deletes a row of the shared table %s would change the rows of all tenants in %s: drop \"%s\" from %s, and change those rows first"
                            .formatted(target.name(), table.name(), action.group(), key.column()));
        }
    }

    private static boolean isMadeUp(Table.Column column) {
        return column.is(Trait.GENERATED) || kind(column).equals(Optional.of(ScalarKind.UUID));
    }

    private static Optional<ScalarKind> kind(Table.Column column) {
        return column.use().value().type() instanceof Type.Scalar scalar
                ? Optional.of(scalar.kind())
                : Optional.empty();
    }

    /**
     * Whether a key with this column needs no tenant: it is global, or its values belong to one
     * tenant.
     */
    private boolean settles(Table table, String column) {
        return isTenant(table, column)
                || isGlobal(table, column)
                || table.rules().foreignKeys().stream()
                        .filter(key -> key.column().equalsIgnoreCase(column))
                        .anyMatch(key ->
                                target(key)
                                        .filter(it -> identifies(it, key.referenced()))
                                        .isPresent());
    }

    private static boolean isTenant(Table table, String column) {
        return table.tenant().filter(it -> it.name().equalsIgnoreCase(column)).isPresent();
    }

    private static boolean isGlobal(Table table, String column) {
        return table.rules().global().stream().anyMatch(column::equalsIgnoreCase);
    }

    /** Whether the column finds one row among those of all tenants. */
    private static boolean identifies(Table table, String column) {
        return (table.key().size() == 1 && table.key().getFirst().name().equalsIgnoreCase(column))
                || (isGlobal(table, column)
                        && table.rules().indexes().stream()
                                .anyMatch(
                                        it -> it.unique() && it.columns().equals(List.of(column))));
    }

    private Optional<Table> target(Table.ForeignKey key) {
        return Optional.ofNullable(targets.get(key.table())).filter(it -> it.tenant().isPresent());
    }

    private List<Table.Index> indexes(Table table, String tenant, boolean declaresTenant) {
        var indexes = new ArrayList<>(table.rules().indexes());
        indexes.replaceAll(it -> index(table, tenant, it));
        var key = table.key().stream().map(Table.Column::name).toList();
        if (binds() && (declaresTenant || !table.children().isEmpty())) {
            // Foreign keys need these, and a table does not know which others refer to it.
            for (var column : table.columns()) {
                var pair = List.of(tenant, column.name());
                if (!column.is(Trait.TENANT)
                        && (identifies(table, column.name()) || key.equals(pair.reversed()))
                        && indexes.stream()
                                .noneMatch(it -> it.unique() && it.columns().equals(pair))) {
                    indexes.add(new Table.Index("", true, pair));
                }
            }
        }
        if (declaresTenant
                && key.indexOf(tenant) != 0
                && indexes.stream().noneMatch(it -> it.columns().indexOf(tenant) == 0)) {
            indexes.add(new Table.Index("", false, List.of(tenant)));
        }
        return indexes;
    }

    private Table.Index index(Table table, String tenant, Table.Index index) {
        if (!index.unique()
                || index.columns().stream()
                        .anyMatch(it -> settles(table, it.replaceFirst(" desc$", "")))) {
            return index;
        }
        if (!binds()) {
            warn(
                    "(%s) of %s is unique among all tenants"
                            .formatted(String.join(", ", index.columns()), table.name()));
            return index;
        }
        return new Table.Index(
                index.name(),
                true,
                Stream.concat(Stream.of(tenant), index.columns().stream()).toList());
    }

    private Stream<Table.ForeignKey> foreignKeys(
            Table table, Table.Column tenant, Table.ForeignKey key) {
        var target = target(key).orElse(null);
        if (target == null
                || isGlobal(table, key.column())
                || isTenant(table, key.column())
                || isTenant(target, key.referenced())) {
            return Stream.of(key);
        }
        var place = table.name() + "." + key.column();
        if (!binds()) {
            warn(place + " can refer to the row of another tenant");
            return Stream.of(key);
        }
        var theirs = target.tenant().orElseThrow();
        if (!kind(tenant).equals(kind(theirs))) {
            context.reportError(
                    site,
                    "%s refers to %s, whose tenant has another type: give both the same"
                            .formatted(place, target.name()));
        }
        boolean isAlone = !identifies(target, key.referenced());
        if (isAlone && SETS_COLUMNS.matcher(key.options()).find()) {
            context.reportError(
                    site,
                    "the foreign key of %s includes the tenant, which \"set null\" or \"set default\" would erase: refer to a generated key"
                            .formatted(place));
        }
        // "match full" would refuse an absent reference beside its tenant.
        var options =
                SETS_COLUMNS
                        .matcher(key.options())
                        .replaceAll("")
                        .replaceAll("(?i)\\bmatch\\s+\\w+", "")
                        .strip();
        var guard =
                new Table.ForeignKey(
                        isAlone ? key.name() : "",
                        key.column(),
                        key.table(),
                        key.referenced(),
                        options,
                        theirs.name());
        return isAlone ? Stream.of(guard) : Stream.of(key, guard);
    }

    private boolean binds() {
        return StricterRule.CLOSED_TENANTS.binds(context.options().defaults());
    }

    private void warn(String problem) {
        context.problems()
                .tolerate(
                        site,
                        problem
                                + ": take doudou.defaults 0.6.0 and run doudou ddl migration"
                                + " --allow-drop, or write @Global on the component");
    }
}
