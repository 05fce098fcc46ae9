package io.doudou.data.schema;

import io.doudou.data.Dialect;
import io.doudou.data.schema.Draft.Phase;
import io.doudou.data.schema.Planning.Purpose;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Changes a table with {@code alter table}, on every database but SQLite. Not thread-safe.
 *
 * <p>On PostgreSQL, a table with rows gets indexes {@code concurrently}, and constraints as {@code
 * not valid} with a separate validation. Neither blocks writes while the rows are read.
 */
final class AlterTable implements Alterations {

    private static final String NOT_NULL = "doudou_not_null";

    private final Planning planning;
    private final TableDetails stored;
    private final TableDetails found;
    private final String table;
    private final Draft draft;
    private final Ddl ddl;
    private final Locks locks;
    private final boolean isOnline;
    private final boolean areReferrersOnline;
    private boolean hasOnlineIndex;

    /**
     * @param stored the table before the renames
     * @param found the table after them
     */
    AlterTable(Planning planning, TableDetails stored, TableDetails found, Draft draft)
            throws SQLException {
        this.planning = planning;
        this.stored = stored;
        this.found = found;
        this.table = found.name();
        this.draft = draft;
        this.ddl = planning.ddl();
        this.locks = new Locks(planning.dialect(), table, found.hasRows());
        this.isOnline = planning.isOnline(stored);
        this.areReferrersOnline = isOnline && planning.areReferrersOnline(table);
    }

    @Override
    public void addColumn(ColumnDetails column) {
        var step = Step.of(Words.addColumn(table, column), ddl.addColumn(table, column));
        draft.add(Phase.CHANGE, step.warning(locks.ofNew(column)));
    }

    @Override
    public void changeColumn(ColumnChange change) throws SQLException {
        if (isOnline
                && change.forbidsNull()
                && !change.startsGenerating()
                && !locks.rewrites(change)) {
            var nullable = change.to().with(change.to().definition().withNullable(true));
            if (!nullable.equals(change.from())) {
                changeColumn(new ColumnChange(table, change.from(), nullable, change.narrows()));
            }
            forbidNull(new ColumnChange(table, nullable, change.to(), false));
            return;
        }
        var step = new AlterColumn(planning.dialect(), change).step(ownSequence(change));
        draft.add(Phase.CHANGE, ofTenant(step, change).warning(locks.of(change)));
    }

    /** Policies and foreign keys hold on to the type of the tenant's column. */
    private Step ofTenant(Step step, ColumnChange change) throws SQLException {
        var tenant =
                planning.tables().stream()
                        .map(DesiredTable::record)
                        .filter(it -> it.name().equalsIgnoreCase(table))
                        .flatMap(it -> it.tenant().stream())
                        .filter(it -> it.name().equalsIgnoreCase(change.to().name()))
                        .findFirst();
        if (tenant.isEmpty() || !(change.changesType() || change.changesCollation())) {
            return step;
        }
        if (planning.dialect() == Dialect.MARIADB) {
            refuseKeysOn(change.to().name());
        }
        return new RowSecurity(planning.catalog(), false)
                .around(step, table, stored.name(), tenant.get());
    }

    private void refuseKeysOn(String column) throws SQLException {
        for (var each : planning.tables()) {
            var name = each.details().name();
            var keys = planning.catalog().inspect(name).map(TableDetails::foreignKeys);
            for (var details : keys.orElse(List.of())) {
                var key = details.definition();
                if ((name.equals(table) && key.columns().contains(column))
                        || (key.table().equals(table) && key.referenced().contains(column))) {
                    draft.refuse(
                            "MariaDB cannot change %s.%s while the foreign key %s of %s has it: drop that by hand, and the next plan adds it again"
                                    .formatted(table, column, key.name(), name));
                }
            }
        }
    }

    private Optional<String> ownSequence(ColumnChange change) throws SQLException {
        if (change.from().sequence().isEmpty()
                || !(planning.catalog() instanceof PostgresCatalog postgres)) {
            return Optional.empty();
        }
        var column = stored.columns().get(found.columns().indexOf(change.from()));
        return postgres.ownSequence(stored.name(), column.name());
    }

    /** A validated check spares {@code set not null} from reading the rows under its lock. */
    private void forbidNull(ColumnChange change) {
        var column = planning.dialect().quoted(change.to().name());
        var check = new CheckDefinition(NOT_NULL, column + " is not null");
        var sql = new ArrayList<>(validated(ddl.check(check), NOT_NULL));
        sql.add("alter table " + ddl.name(table) + " alter column " + column + " set not null");
        sql.add(ddl.dropConstraint(table, NOT_NULL));
        addOnline(change.words(), sql, NOT_NULL);
    }

    @Override
    public void dropColumn(ColumnDetails column) {
        var words = Words.drop("column", column.name(), table);
        var step = Step.of(words, ddl.dropColumn(table, column.name()));
        draft.add(Phase.DROP, step.warning(locks.ofDroppedColumn()));
    }

    @Override
    public void changeComment(String comment) {
        var words = "change the comment of " + table;
        draft.add(Phase.CHANGE, Step.of(words, ddl.commentOnTable(table, comment)));
    }

    @Override
    public void widenKey(List<String> key) throws SQLException {
        var alter = "alter table " + ddl.name(table);
        var add = " add primary key (" + ddl.names(key) + ")";
        var sql =
                switch (planning.dialect()) {
                    case POSTGRES ->
                            List.of(ddl.dropConstraint(table, postgresKeyName()) + "," + add);
                    case MARIADB, MYSQL -> List.of(alter + " drop primary key," + add);
                    case H2, SQLITE -> List.of(alter + " drop primary key", alter + add);
                };
        draft.lock(table);
        draft.add(Phase.KEY, Step.of(Words.widenKey(table), sql).warning(locks.ofRewrite()));
    }

    private String postgresKeyName() throws SQLException {
        return planning.catalog()
                .query(
                        "select conname from pg_constraint where contype = 'p' and conrelid ="
                                + " to_regclass(?)",
                        row -> row.getString(1),
                        ddl.name(stored.name()))
                .getFirst();
    }

    @Override
    public void addIndex(IndexDefinition index, Optional<IndexDetails> replaced) {
        boolean isReferenced = planning.isReferenced(table, index);
        // Uniqueness must have no gap, and a new foreign key cannot wait for its index.
        boolean concurrently =
                isOnline
                        && (!isReferenced
                                || (areReferrersOnline && planning.beginsWithTenant(table, index)))
                        && replaced.filter(old -> old.isValid() && old.definition().unique())
                                .isEmpty();
        var sql = new ArrayList<String>();
        if (concurrently && mustBeRepeatable()) {
            var repeatable = new RepeatableDdl(table);
            replaced.ifPresent(old -> sql.add(repeatable.dropIndex(old)));
            sql.addAll(repeatable.createIndex(index));
        } else {
            replaced.ifPresent(old -> sql.add(ddl.dropIndex(table, old)));
            sql.add(
                    !concurrently && planning.mayBeReferenced(table, index)
                            ? ddl.createReferencedIndex(table, index)
                            : ddl.createIndex(table, index, concurrently));
        }
        var step = Step.of(Words.createIndex(table, index), sql);
        if (concurrently) {
            hasOnlineIndex = true;
            draft.add(Phase.ONLINE, step.asOnline());
        } else {
            var restore = replaced.map(old -> ddl.createIndex(table, old.definition(), false));
            draft.add(Phase.CHANGE, restoring(step, restore).warning(locks.ofIndex()));
        }
    }

    @Override
    public void dropIndex(IndexDetails index, boolean columnsStay) {
        var words = Words.drop("index", index.name(), table);
        if (hasOnlineIndex && columnsStay) {
            // It serves queries until the new index is ready.
            draft.add(
                    Phase.ONLINE,
                    Step.of(words, new RepeatableDdl(table).dropIndex(index)).asOnline());
        } else {
            draft.add(Phase.DROP, Step.of(words, ddl.dropIndex(table, index)));
        }
    }

    @Override
    public void addForeignKey(ForeignKeyDetails key, Optional<ForeignKeyDetails> replaced) {
        var words = Words.refer(table, key, replaced);
        var add = ddl.addForeignKey(table, key);
        if (isOnline && replaced.isEmpty()) {
            var steps = new ArrayList<>(validated(ddl.foreignKey(key), key.name()));
            if (key.hasTenant()) {
                steps.set(
                        0,
                        JointLock.around(
                                List.of(table, key.definition().table()), steps.getFirst()));
            }
            draft.add(
                    key.hasTenant() ? Phase.ONLINE_TENANT_REFERENCE : Phase.ONLINE,
                    online(words, steps, key.name()));
            return;
        }
        var sql =
                replaced.map(old -> List.of(ddl.dropForeignKey(table, old), add))
                        .orElse(List.of(add));
        var step =
                restoring(Step.of(words, sql), replaced.map(old -> ddl.addForeignKey(table, old)));
        draft.add(
                key.hasTenant() ? Phase.TENANT_REFERENCE : Phase.REFERENCE,
                step.warning(locks.ofConstraint()));
    }

    @Override
    public void dropForeignKey(ForeignKeyDetails key) {
        planning.tenantOf(table).ifPresent(_ -> draft.lock(table));
        var words = Words.drop("foreign key", key.name(), table);
        draft.add(Phase.DROP, Step.of(words, ddl.dropForeignKey(table, key)));
    }

    @Override
    public void addCheck(CheckDefinition check, Optional<CheckDefinition> replaced) {
        var words = Words.check(table, check);
        var add = ddl.addCheck(table, check);
        if (isOnline && replaced.isEmpty()) {
            addOnline(words, validated(ddl.check(check), check.name()), check.name());
            return;
        }
        var sql =
                replaced.map(old -> List.of(ddl.dropConstraint(table, old.name()), add))
                        .orElse(List.of(add));
        var step = restoring(Step.of(words, sql), replaced.map(old -> ddl.addCheck(table, old)));
        draft.add(Phase.CHANGE, step.warning(locks.ofConstraint()));
    }

    @Override
    public void dropCheck(CheckDefinition check) {
        var words = Words.drop("check", check.name(), table);
        draft.add(Phase.DROP, Step.of(words, ddl.dropConstraint(table, check.name())));
    }

    @Override
    public void finish() {
        // Each difference has its own step.
    }

    /** {@code doudou ddl} plans anew after an interruption; a migration is run again as it is. */
    private boolean mustBeRepeatable() {
        return planning.purpose() == Purpose.MIGRATION;
    }

    private List<String> validated(String definition, String constraint) {
        // Another constraint of that name must not be taken for an earlier attempt.
        boolean isTaken =
                found.foreignKeys().stream().anyMatch(key -> key.name().equals(constraint))
                        && !planning.allowDrop();
        var add =
                mustBeRepeatable() && !isTaken
                        ? new RepeatableDdl(table).addConstraint(constraint, definition)
                        : "alter table " + ddl.name(table) + " add " + definition;
        var validate = ddl.validate(table, constraint);
        // A setting of the session may be lost behind a pooler, and then row security refuses the
        // check.
        return List.of(
                add + " not valid",
                planning.tenantOf(table).isEmpty()
                        ? validate
                        : "do $all$ begin %s; %s; end $all$"
                                .formatted(RowSecurity.OF_ALL_TENANTS, validate));
    }

    private void addOnline(String words, List<String> sql, String constraint) {
        draft.add(Phase.ONLINE, online(words, sql, constraint));
    }

    private Step online(String words, List<String> sql, String constraint) {
        return Step.of(words, sql)
                .undoneBy(List.of(ddl.dropConstraint(table, constraint)))
                .asOnline();
    }

    /** Only PostgreSQL rolls a drop back when the rows refuse what was to replace it. */
    private Step restoring(Step step, Optional<String> restore) {
        return planning.dialect() == Dialect.POSTGRES
                ? step
                : step.undoneBy(restore.stream().toList());
    }
}
