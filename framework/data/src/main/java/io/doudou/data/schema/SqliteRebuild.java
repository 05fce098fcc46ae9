package io.doudou.data.schema;

import static io.doudou.data.Dialect.SQLITE;

import io.doudou.data.schema.Draft.Phase;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Changes an SQLite table. SQLite can add and drop columns and indexes; for all else the table is
 * replaced with a copy, whose statement is that of the original with only the differences edited. A
 * savepoint makes the replacement atomic. Not thread-safe.
 *
 * <p>While foreign keys are enforced, dropping a table first deletes its rows, which cascades to
 * the rows that refer to them. The statements therefore switch enforcement off. SQLite ignores that
 * switch inside a transaction.
 */
final class SqliteRebuild implements Alterations {

    static final String ENFORCE_FOREIGN_KEYS = "pragma foreign_keys = on";
    static final String IGNORE_FOREIGN_KEYS = "pragma foreign_keys = off";

    /** The name of the copy, and of the savepoint. */
    private static final String COPY = "doudou_rebuilt";

    private static final String USUAL_RENAMES = "pragma legacy_alter_table = off";

    private final Ddl ddl = new Ddl(SQLITE);
    private final Planning planning;
    private final SqliteCatalog catalog;
    private final TableDetails found;
    private final String table;
    private final Draft draft;
    private final Locks locks;
    private final SqliteTable text;

    /** The differences that need the copy. */
    private final List<String> reasons = new ArrayList<>();

    private final List<String> fitChecks = new ArrayList<>();
    private final List<ForeignKeyDefinition> newForeignKeys = new ArrayList<>();
    private final List<ColumnDetails> copied = new ArrayList<>();
    private final List<ColumnDetails> added = new ArrayList<>();
    private final List<ColumnDetails> dropped = new ArrayList<>();
    private final List<Step> newIndexes = new ArrayList<>();
    private final List<IndexDetails> droppedIndexes = new ArrayList<>();

    SqliteRebuild(Planning planning, SqliteCatalog catalog, TableDetails found, Draft draft)
            throws SQLException {
        this.planning = planning;
        this.catalog = catalog;
        this.found = found;
        this.table = found.name();
        this.draft = draft;
        this.locks = new Locks(SQLITE, table, found.hasRows());
        this.text = new SqliteTable(catalog.statement(table));
        found.columns().stream().filter(column -> !column.isComputed()).forEach(copied::add);
    }

    @Override
    public void addColumn(ColumnDetails column) {
        text.addColumn(ddl.column(column));
        // SQLite cannot compute a value for the existing rows.
        if (column.isComputed()
                || column.definition().fallback().matches("(?is)(\\(|current_).*")) {
            reasons.add(Words.addColumn(table, column));
        } else {
            added.add(column);
        }
    }

    @Override
    public void changeColumn(ColumnChange change) {
        reasons.add(change.words());
        text.editColumn(change.to().name(), clauses -> edited(clauses, change));
        if (change.to().isComputed()) {
            copied.remove(change.from());
        } else if (change.narrows()) {
            fitChecks.addAll(new FitCheck(SQLITE, change).sql());
        }
    }

    private static List<Clause> edited(List<Clause> old, ColumnChange change) {
        var from = change.from().definition();
        var to = change.to().definition();
        var clauses = new ArrayList<>(old);
        if (change.changesType()) {
            clauses.removeIf(clause -> clause.keyword().isEmpty());
            clauses.addAll(0, Clause.split(to.type(), SQLITE));
            clauses.replaceAll(SqliteRebuild::withoutAutoincrement);
        }
        if (change.changesCollation()) {
            replace(clauses, Clause::isCollation, change.to().collation());
        }
        if (change.changesFormula()) {
            replace(clauses, Clause::isFormula, change.to().formula());
        }
        if (!from.fallback().equals(to.fallback())) {
            // SQLite reports an expression without the parentheses that it needs.
            boolean isLiteral = SqlText.parts(to.fallback(), SQLITE).size() == 1;
            var sql = isLiteral ? "default " + to.fallback() : "default (" + to.fallback() + ")";
            replace(
                    clauses,
                    clause -> clause.keyword().equals("default"),
                    to.fallback().isEmpty() ? "" : sql);
        }
        if (from.nullable() != to.nullable()) {
            replace(clauses, Clause::isNullability, to.nullable() ? "" : "not null");
        }
        return clauses;
    }

    /** Only the type "integer" may have it. */
    private static Clause withoutAutoincrement(Clause clause) {
        var sql = clause.text().replaceFirst("(?i)\\s+autoincrement$", "");
        return clause.keyword().equals("primary") ? Clause.split(sql, SQLITE).getFirst() : clause;
    }

    private static void replace(List<Clause> clauses, Predicate<Clause> old, String sql) {
        clauses.removeIf(old);
        clauses.addAll(Clause.split(sql, SQLITE));
    }

    @Override
    public void dropColumn(ColumnDetails column) {
        text.removeColumn(column.name());
        copied.remove(column);
        dropped.add(column);
    }

    @Override
    public void changeComment(String comment) {
        throw new IllegalStateException("SQLite has no comments");
    }

    @Override
    public void widenKey(List<String> key) {
        reasons.add(Words.widenKey(table));
        text.removePrimaryKey(found.key());
        text.addConstraint("primary key (" + ddl.names(key) + ")");
    }

    @Override
    public void addIndex(IndexDefinition index, Optional<IndexDetails> replaced) {
        var create = ddl.createIndex(table, index, false);
        var words = Words.createIndex(table, index);
        var step =
                replaced.isEmpty()
                        ? Step.of(words, create)
                        : atomic(words, List.of(ddl.dropIndex(table, replaced.get()), create));
        newIndexes.add(step.warning(locks.ofIndex()));
    }

    @Override
    public void dropIndex(IndexDetails index, boolean columnsStay) {
        if (index.constraint().isEmpty()) {
            droppedIndexes.add(index);
        } else {
            reasons.add(Words.drop("index", index.name(), table));
            text.removeUnique(index.definition().names());
        }
    }

    @Override
    public void addForeignKey(ForeignKeyDetails key, Optional<ForeignKeyDetails> replaced) {
        reasons.add(Words.refer(table, key, replaced));
        replaced.ifPresent(old -> text.removeForeignKey(old.definition().columns()));
        text.addConstraint(ddl.foreignKey(key));
        if (found.hasRows()) {
            newForeignKeys.add(key.definition());
        }
    }

    @Override
    public void dropForeignKey(ForeignKeyDetails key) {
        var columns = key.definition().columns();
        reasons.add(Words.drop("foreign key", "(" + String.join(", ", columns) + ")", table));
        text.removeForeignKey(columns);
    }

    @Override
    public void addCheck(CheckDefinition check, Optional<CheckDefinition> replaced) {
        reasons.add(Words.check(table, check));
        replaced.ifPresent(old -> text.removeCheck(old.name()));
        text.addConstraint(ddl.check(check));
    }

    @Override
    public void dropCheck(CheckDefinition check) {
        reasons.add(Words.drop("check", check.name(), table));
        text.removeCheck(check.name());
    }

    @Override
    public void finish() throws SQLException {
        if (reasons.isEmpty()) {
            alter();
        } else if (catalog.statement(table).matches("(?is)create\\s+virtual\\b.*")) {
            draft.refuse(table + " is a virtual table: change it by hand");
        } else {
            rebuild();
        }
        newIndexes.forEach(step -> draft.add(Phase.CHANGE, step));
    }

    private void alter() {
        for (var column : added) {
            draft.add(
                    Phase.CHANGE,
                    Step.of(Words.addColumn(table, column), ddl.addColumn(table, column)));
        }
        for (var index : droppedIndexes) {
            draft.add(
                    Phase.DROP,
                    Step.of(Words.drop("index", index.name(), table), ddl.dropIndex(table, index)));
        }
        for (var column : dropped) {
            var step =
                    Step.of(
                            Words.drop("column", column.name(), table),
                            ddl.dropColumn(table, column.name()));
            draft.add(Phase.DROP, step.warning(locks.ofRewrite()));
        }
    }

    private void rebuild() throws SQLException {
        boolean isReferenced = planning.isReferenced(table) || catalog.isReferenced(table);
        boolean isEnforced = catalog.enforcesForeignKeys();
        if (isReferenced && isEnforced && catalog.isInTransaction()) {
            draft.refuse(
                    "rebuilding %s in a transaction could delete the rows that refer to it:"
                                    .formatted(table)
                            + " update the tables outside of the transaction");
            return;
        }
        var step = atomic(words(), replacement());
        var sql = new ArrayList<>(step.change().sql());
        var undo = new ArrayList<>(step.undo());
        undo.add(USUAL_RENAMES);
        // A migration may run with foreign keys enforced even if this connection has them off.
        if (isReferenced || !newForeignKeys.isEmpty()) {
            sql.addFirst(IGNORE_FOREIGN_KEYS);
            if (isEnforced) {
                sql.add(ENFORCE_FOREIGN_KEYS);
                undo.add(ENFORCE_FOREIGN_KEYS);
            }
        }
        draft.add(Phase.CHANGE, Step.of(words(), sql).undoneBy(undo).warning(locks.ofRewrite()));
    }

    private String words() {
        var all = new ArrayList<>(reasons);
        added.forEach(column -> all.add(Words.addColumn(table, column)));
        droppedIndexes.forEach(index -> all.add(Words.drop("index", index.name(), table)));
        dropped.forEach(column -> all.add(Words.drop("column", column.name(), table)));
        return "rebuild the table " + table + " to " + String.join("; ", all);
    }

    private List<String> replacement() throws SQLException {
        var names = ddl.names(copied.stream().map(ColumnDetails::name).toList());
        var sql = new ArrayList<String>();
        sql.add("create table " + COPY + " " + text.body());
        sql.addAll(fitChecks);
        // "or abort" overrides clauses such as "on conflict ignore", which would skip rows.
        sql.add(
                "insert or abort into %s (%s) select %s from %s"
                        .formatted(COPY, names, names, ddl.name(table)));
        for (var key : newForeignKeys) {
            sql.addAll(referenceCheck(key));
        }
        if (text.hasAutoincrement()) {
            sql.add("delete from sqlite_sequence where name = " + ddl.text(COPY));
            sql.add(
                    "insert into sqlite_sequence select %s, seq from sqlite_sequence where lower(name) = lower(%s)"
                            .formatted(ddl.text(COPY), ddl.text(table)));
        }
        sql.add(ddl.dropTable(table));
        // Otherwise the rename fails if a view or trigger names the table that was just dropped.
        sql.add("pragma legacy_alter_table = on");
        sql.add(ddl.renameTable(COPY, table));
        sql.add(USUAL_RENAMES);
        for (var old : catalog.indexesAndTriggers(table)) {
            if (droppedIndexes.stream().noneMatch(index -> index.name().equals(old.name()))) {
                sql.add(old.sql());
            }
        }
        return sql;
    }

    /** Fails if a row violates the key, which SQLite does not check while the rows are copied. */
    private List<String> referenceCheck(ForeignKeyDefinition key) throws SQLException {
        // ForeignRows checks the tenant.
        var column = SQLITE.quoted(key.columns().getLast());
        // A target that this plan creates has no rows.
        var orphans =
                catalog.inspect(key.table())
                                .flatMap(each -> each.column(key.referenced().getLast()))
                                .isEmpty()
                        ? ""
                        : " where %s not in (select %s from %s where %2$s is not null)"
                                .formatted(
                                        column,
                                        SQLITE.quoted(key.referenced().getLast()),
                                        ddl.name(key.table()));
        return List.of(
                "create temporary table doudou_orphans (value, constraint value_refers_to_no_row"
                        + " check (value is null))",
                "insert into doudou_orphans select " + column + " from " + COPY + orphans,
                "drop table temp.doudou_orphans");
    }

    private static Step atomic(String words, List<String> statements) {
        var sql = new ArrayList<>(statements);
        sql.addFirst("savepoint " + COPY);
        sql.add("release " + COPY);
        return Step.of(words, sql).undoneBy(List.of("rollback to " + COPY, "release " + COPY));
    }
}
