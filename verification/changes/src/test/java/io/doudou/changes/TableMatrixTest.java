package io.doudou.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Database;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import javax.tools.Diagnostic;

/** Ordinary changes of tables are understood by both versions after the migration, or refused. */
@Tag("thorough")
class TableMatrixTest {

    private static final Pattern RENAME = Pattern.compile("--rename (\\w+):(\\w+)");

    private static Build checked;
    @AutoClose private static Program before;
    @AutoClose private static Program after;

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        var released = Build.before(folder, Change.read("tables.txt", Use.TABLE));
        checked = released.afterWithRefusals();
        before = new Program(released);
        after = new Program(released.afterWithWarnings());
    }

    @Test
    void noChangeIsSilentlyWrongOnH2() throws Exception {
        runOldBesideNew("jdbc:h2:mem:tables;DATABASE_TO_LOWER=TRUE");
    }

    @Test
    @Tag("system")
    void noChangeIsSilentlyWrongOnPostgres() throws Exception {
        try (var server = DatabaseServer.postgres()) {
            runOldBesideNew(server.newDatabase());
        }
    }

    @Test
    @Tag("system")
    void noChangeIsSilentlyWrongOnMariaDb() throws Exception {
        try (var server = DatabaseServer.mariaDb()) {
            runOldBesideNew(server.newDatabase());
        }
    }

    private static void runOldBesideNew(String url) throws Exception {
        var lines = new ArrayList<String>();
        try (var database = Database.at(url)) {
            for (var change : checked.changes()) {
                Tables.update(database, before.subject(change));
                migrate(database, change);
                var signs = Matrix.signs(new Pair(before, after, database).exchange(change));
                var verdict = checked.reports(Diagnostic.Kind.ERROR, change) ? "refused" : "passes";
                lines.add(
                        "%-7s  %-7s  %s  %s"
                                .formatted(change.id(), verdict, signs, change.title()));
            }
        }
        Matrix.assertRecorded("table-matrix.txt", lines);
        assertThat(lines)
                .filteredOn(line -> line.contains(" passes "))
                .isNotEmpty()
                .allMatch(line -> line.contains(" .. "));
    }

    private static void migrate(Database database, Change change) throws Exception {
        var tables = describe(after.subject(change));
        var flag = RENAME.matcher(change.title());
        var terms =
                new Planner.Terms(
                        false,
                        flag.find()
                                ? Map.of(
                                        tables.getFirst().name() + "." + flag.group(1),
                                        flag.group(2))
                                : Map.of());
        database.jdbc(connection -> {
            var migration = new Planner(Catalog.of(connection), terms).proposeMigration(tables);
            assertThat(migration.obstacles()).isEmpty();
            for (var step : migration.steps()) {
                step.apply(connection, _ -> {});
            }
            return migration;
        });
    }

    private static List<RecordDescription> describe(Class<?> record) throws IOException {
        try (var file =
                record.getResourceAsStream(record.getSimpleName() + RecordDescription.SUFFIX)) {
            return RecordDescription.parseAll(List.of(file.readAllBytes()));
        }
    }
}
