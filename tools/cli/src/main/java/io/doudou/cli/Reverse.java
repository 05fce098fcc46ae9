package io.doudou.cli;

import static java.util.stream.Collectors.toMap;

import io.doudou.cli.code.RecordCode;
import io.doudou.cli.code.ServiceCode.Addition;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.ProjectTables;
import io.doudou.cli.table.RecordNames;
import io.doudou.cli.table.RecordText;
import io.doudou.cli.table.ReversedTables;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.RecordDescription.Column;
import io.doudou.data.schema.ReversedTable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes Java records from database tables: {@code doudou ddl --reverse}. */
final class Reverse {

    private final Terminal terminal;
    private final Project project;
    private final ProjectTables tables;
    private final String prefix;
    private final String folder;
    private List<String> only = List.of();

    /**
     * @param prefix selects the tables to read, and is omitted from the record names
     * @param folder the package of new records: a name with a dot is taken as it is; any other is
     *     relative to the main class's package, and used only if the project has no records yet
     */
    Reverse(
            Terminal terminal,
            Project project,
            ProjectTables tables,
            String prefix,
            String folder) {
        this.terminal = terminal;
        this.project = project;
        this.tables = tables;
        this.prefix = prefix;
        this.folder = folder;
    }

    /** Restricts the command to these tables, unless there are none. */
    Reverse only(List<String> names) {
        only = names.stream().map(String::strip).toList();
        return this;
    }

    /** Writes new records, and adds missing components to existing ones. */
    void write(Analysis analysis) {
        var found = tables.withConnection(this::read);
        found.refusals().forEach(this::refuse);
        var packageName = targetPackage();
        var folder = packageFolder(packageName);
        var names =
                new RecordNames(
                        packageName,
                        prefix,
                        tables.records(),
                        name -> Files.exists(folder.resolve(name + ".java")));
        var known =
                tables.records().stream()
                        .collect(toMap(RecordDescription::name, record -> record, (one, _) -> one));
        var created = nameNewRecords(found, known.keySet(), names, folder);
        for (var table : found.tables()) {
            var record = known.get(table.description().name());
            var name = created.get(table.description().name());
            if (record != null) {
                extend(record, table, names, analysis);
            } else if (name != null) {
                create(
                        folder.resolve(name + ".java"),
                        new RecordText(table, names, packageName).file(name));
                table.notes().forEach(terminal::warning);
            }
        }
    }

    private ReversedTables read(Connection connection) throws SQLException {
        var found =
                ReversedTables.read(
                        connection,
                        name ->
                                name.startsWith(prefix)
                                        && (only.isEmpty()
                                                || only.stream().anyMatch(name::equalsIgnoreCase)),
                        tables.records().stream()
                                .flatMap(it -> it.tenant().stream())
                                .map(Column::name)
                                .collect(Collectors.toSet()));
        var names = found.tables().stream().map(table -> table.description().name()).toList();
        var missing =
                only.stream()
                        .filter(name -> names.stream().noneMatch(name::equalsIgnoreCase))
                        .toList();
        if ((names.isEmpty() || !missing.isEmpty()) && found.refusals().isEmpty()) {
            throw new Failure(
                    "there is no table%s%s in %s"
                            .formatted(
                                    missing.isEmpty() ? "" : " " + String.join(" or ", missing),
                                    prefix.isEmpty() ? "" : " that begins with " + prefix,
                                    tables.address()));
        }
        return found;
    }

    private void refuse(String reason) {
        if (!only.isEmpty()) {
            throw new Failure(reason);
        }
        terminal.warning(reason);
    }

    /** All names are chosen first, because a record may refer to a later one. */
    private Map<String, String> nameNewRecords(
            ReversedTables found, Set<String> known, RecordNames names, Path folder) {
        var created = new HashMap<String, String>();
        for (var table : found.tables()) {
            var name = table.description().name();
            if (known.contains(name)) {
                continue;
            }
            var record = names.add(table.description());
            if (record.isPresent()) {
                created.put(name, record.get());
            } else {
                var file = project.relativePath(folder.resolve(names.usual(name) + ".java"));
                terminal.warning(
                        "%s is there already, so the table %s got no record".formatted(file, name));
            }
        }
        return created;
    }

    /** The folder in the module that has the package, else in the one with the main class. */
    private Path packageFolder(String packageName) {
        var path = packageName.replace('.', '/');
        return project.modules().stream()
                .map(module -> module.sources().resolve(path))
                .filter(Files::isDirectory)
                .findFirst()
                .orElseGet(() -> project.mainModule().sources().resolve(path));
    }

    /** The package for new records: a qualified one, else that of other records, else a new one. */
    private String targetPackage() {
        if (folder.contains(".")) {
            return folder;
        }
        var main = project.mainModule().mainClass().orElse("");
        var base = Names.packageOf(main);
        return tables.records().stream()
                .map(RecordDescription::record)
                .filter(record -> record.contains("."))
                .map(Names::packageOf)
                .findFirst()
                .orElse(base.isEmpty() || folder.isEmpty() ? base + folder : base + "." + folder);
    }

    private void create(Path file, String text) {
        try {
            FileTree.write(file, text);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        terminal.line(terminal.green("  wrote ") + project.relativePath(file));
    }

    private void extend(
            RecordDescription record, ReversedTable table, RecordNames names, Analysis analysis) {
        var known = record.columns().stream().map(Column::name).toList();
        var missing =
                table.description().columns().stream()
                        .filter(column -> known.stream().noneMatch(column.name()::equalsIgnoreCase))
                        .toList();
        if (missing.isEmpty()) {
            terminal.line(terminal.dim("  kept  " + record.record() + " (has all columns)"));
            return;
        }
        var text = new RecordText(table, names, Names.packageOf(record.record()));
        var components = missing.stream().map(text::component).toList();
        var addition = new RecordCode(analysis).add(record.record(), components, text.imports());
        addition.ifPresent(this::write);
    }

    private void write(Addition addition) {
        try {
            Files.writeString(addition.file(), addition.content());
        } catch (IOException broken) {
            throw new Failure(
                    "cannot write " + addition.file() + ": " + broken.getMessage(), broken);
        }
        terminal.line(terminal.green("  added ") + Http.describe(project, addition));
    }
}
