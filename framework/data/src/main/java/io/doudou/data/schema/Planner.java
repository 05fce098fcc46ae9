package io.doudou.data.schema;

import io.doudou.api.Internal;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Draft.Phase;
import io.doudou.data.schema.Planning.Purpose;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Plans the changes that update a database's tables to match their records. Changes that could lose
 * data are planned only if they are allowed, and what a record does not describe stays as it is.
 * Not thread-safe.
 *
 * <pre>{@code
 * var plan = new Planner(Catalog.of(connection), new Planner.Terms(false, Map.of())).plan(records);
 * }</pre>
 *
 * <p>Every database spells types, defaults and checks differently. The planner therefore creates a
 * temporary table from the record, reads its definition back, and compares that with the real
 * table. A matching table thus needs no statement, on any database and version.
 */
@Internal
public final class Planner {

    private final Catalog catalog;
    private final Terms terms;

    /** Creates a planner for the tables of a catalog. */
    public Planner(Catalog catalog, Terms terms) {
        this.catalog = catalog;
        this.terms = terms;
    }

    /**
     * The planning options.
     *
     * @param allowDrop whether to plan drops, even of indexes, and changes that could lose data
     * @param renames old names to new ones: {@code t_book} to {@code book}, {@code book.name} to
     *     {@code title}. If one matches nothing, the plan has an obstacle and no changes.
     */
    public record Terms(boolean allowDrop, Map<String, String> renames) {
        public Terms {
            renames = Map.copyOf(renames);
        }
    }

    /** The plan for the tables of these records; other tables stay as they are. */
    public Plan plan(List<RecordDescription> records) throws SQLException {
        var proposal = propose(records, Purpose.PLAIN);
        var changes = proposal.steps().stream().map(Step::change).toList();
        return new Plan(changes, proposal.left(), proposal.obstacles());
    }

    /**
     * As {@link #plan}, with warnings, and with statements that do not block writes where the
     * database has them. Reads the enum columns of all rows, to find removed constants.
     */
    public Proposal propose(List<RecordDescription> records) throws SQLException {
        return propose(records, Purpose.REVIEW);
    }

    /**
     * As {@link #propose}, for other databases with the same tables: every table is taken to have
     * rows.
     */
    public Proposal proposeMigration(List<RecordDescription> records) throws SQLException {
        return propose(records, Purpose.MIGRATION);
    }

    /**
     * As {@link #proposeMigration}, for a scratch database: has the steps run, and adds a warning
     * for each part that is gone or changed although no step says so, and for each step that is
     * still due.
     *
     * @param runner runs a step in the catalog's database
     */
    public Proposal tryMigration(List<RecordDescription> records, Consumer<Step> runner)
            throws SQLException {
        var proposal = proposeMigration(records);
        var steps = proposal.steps();
        if (steps.isEmpty()) {
            return proposal;
        }
        int renames =
                Renames.of(planning(records, Purpose.MIGRATION), terms.renames()).steps().size();
        steps.subList(0, renames).forEach(runner);
        var before = SchemaSnapshot.of(catalog, records);
        steps.subList(renames, steps.size()).forEach(runner);

        var warnings = new ArrayList<>(proposal.warnings());
        warnings.addAll(before.sideEffects(SchemaSnapshot.of(catalog, records), proposal));
        var again = new Planner(catalog, new Terms(terms.allowDrop(), Map.of()));
        for (var step : again.proposeMigration(records).steps()) {
            warnings.add("after this migration, another one has to " + step.change().words());
        }
        return new Proposal(
                steps, proposal.left(), proposal.obstacles(), warnings, proposal.kept());
    }

    /**
     * Compares only the types and the nullability of a table's columns, and proposes no step. The
     * obstacles are columns that cannot hold the record's values; the warnings may be intended.
     *
     * @param hasMatched whether the table was once created from this record
     */
    public Proposal compareColumns(RecordDescription record, boolean hasMatched)
            throws SQLException {
        return new ColumnFit(catalog, record, hasMatched).compare();
    }

    Proposal propose(List<RecordDescription> records, Purpose purpose) throws SQLException {
        var planning = planning(records, purpose);
        var renames = Renames.of(planning, terms.renames());
        var draft = new Draft();
        if (!renames.problems().isEmpty()) {
            renames.problems().forEach(draft::refuse);
            return draft.proposal();
        }
        renames.steps().forEach(step -> draft.add(Phase.RENAME, step));
        renames.warnings().forEach(draft::warn);
        if (catalog.dialect() == Dialect.SQLITE && !renames.steps().isEmpty()) {
            planAfter(renames, planning, draft);
        } else {
            planTables(renames, planning, draft);
        }
        if (catalog.dialect() == Dialect.POSTGRES && purpose == Purpose.MIGRATION) {
            draft.lockTogether();
        }
        return draft.proposal();
    }

    private Planning planning(List<RecordDescription> records, Purpose purpose) {
        var tables =
                records.stream().map(each -> new DesiredTable(catalog.dialect(), each)).toList();
        return new Planning(catalog, purpose, terms.allowDrop(), tables);
    }

    /** A rebuild copies SQL text, so SQLite must have put the new names into that text. */
    private void planAfter(Renames renames, Planning planning, Draft draft) throws SQLException {
        catalog.execute("savepoint doudou_renames");
        try {
            for (var step : renames.steps()) {
                catalog.execute(step.change().sql().getFirst());
            }
            planTables(Renames.of(planning, Map.of()), planning, draft);
        } finally {
            catalog.execute("rollback to doudou_renames");
            catalog.execute("release doudou_renames");
        }
    }

    private void planTables(Renames renames, Planning planning, Draft draft) throws SQLException {
        var collations = new Collations(planning, renames);
        for (var table : planning.tables()) {
            var own = new Draft();
            table.omitted().forEach(own::warn);
            try {
                isolated(() -> planTable(table, renames, collations, planning, own));
            } catch (SQLException failure) {
                if (!isAboutOneTable(failure)) {
                    throw failure;
                }
                var reason =
                        String.valueOf(failure.getMessage())
                                .replaceFirst("(?s)(; SQL statement:|\n).*", "");
                own.refuse(
                        "%s cannot be compared with its record: %s"
                                .formatted(table.details().name(), reason));
            }
            draft.include(own);
        }
    }

    /** On PostgreSQL a failed statement would abort the transaction for the other tables. */
    private void isolated(Catalog.Work<Draft> work) throws SQLException {
        if (catalog.dialect() == Dialect.POSTGRES) {
            catalog.rolledBack(work);
        } else {
            work.run();
        }
    }

    /** A lost connection or a deadlock is not. */
    private boolean isAboutOneTable(SQLException failure) throws SQLException {
        return !String.valueOf(failure.getSQLState()).matches("(08|40|57).*") && catalog.isOpen();
    }

    private Draft planTable(
            DesiredTable table,
            Renames renames,
            Collations collations,
            Planning planning,
            Draft draft)
            throws SQLException {
        var name = table.details().name();
        var stored = catalog.inspect(renames.storedName(name));
        var found = stored.map(each -> renames.applied(each, name));
        var wanted = collations.applied(table.details(), found);
        new Sequences(catalog)
                .missing(table.record(), found.isPresent())
                .forEach(step -> draft.add(Phase.REFERENCE, step));
        new RowSecurity(catalog, terms.allowDrop())
                .plan(table.record(), found.map(_ -> renames.storedName(name)), draft);
        if (found.isEmpty()) {
            create(wanted, planning, draft);
            new SimilarTables(planning, renames).warnings(wanted).forEach(draft::warn);
            return draft;
        }
        var actual = planning.purpose() == Purpose.MIGRATION ? found.get().withRows() : found.get();
        var alterations =
                catalog instanceof SqliteCatalog sqlite
                        ? new SqliteRebuild(planning, sqlite, actual, draft)
                        : new AlterTable(planning, stored.get(), actual, draft);
        var normalized = new TemporaryTables(catalog).of(wanted);
        var comparison =
                new Comparison(planning, table, actual, wanted, normalized, alterations, draft);
        new TableComparison(comparison, stored.get(), renames.hasColumnsOf(name)).plan();
        alterations.finish();
        if (planning.purpose() == Purpose.REVIEW) {
            new RemovedConstants(catalog).in(stored.get(), table.record()).forEach(draft::warn);
        }
        return draft;
    }

    private static void create(TableDetails wanted, Planning planning, Draft draft) {
        var ddl = planning.ddl();
        var name = wanted.name();
        draft.add(Phase.CHANGE, Step.of("create the table " + name, ddl.createTable(wanted)));
        for (var details : wanted.indexes()) {
            var index = details.definition();
            var sql =
                    planning.mayBeReferenced(name, index)
                            ? ddl.createReferencedIndex(name, index)
                            : ddl.createIndex(name, index, false);
            draft.add(Phase.CHANGE, Step.of(Words.createIndex(name, index), sql));
        }
        if (planning.dialect() != Dialect.SQLITE) {
            for (var key : wanted.foreignKeys()) {
                var step = Step.of(Words.refer(name, key), ddl.addForeignKey(name, key));
                draft.add(key.hasTenant() ? Phase.TENANT_REFERENCE : Phase.REFERENCE, step);
            }
        }
    }
}
