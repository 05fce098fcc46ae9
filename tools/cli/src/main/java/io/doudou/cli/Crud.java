package io.doudou.cli;

import io.doudou.cli.code.MainText;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.scaffold.NewProject;
import io.doudou.cli.scaffold.Skeleton;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.CrudText;
import io.doudou.cli.table.ProjectTables;
import io.doudou.cli.table.TestTables;
import io.doudou.data.schema.RecordDescription;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/**
 * Generates a service for a database table: interface, implementation and test, and adds it to the
 * main class.
 */
@Command(
        name = "crud",
        header = "Generate a CRUD service for a table.",
        description = {
            "",
            "Writes an interface, its implementation and a test in the package of the",
            "table's record, and adds the service to the main class. If the table has no",
            "record, one is generated first. Existing files are kept unchanged.",
            "",
            "  doudou svc crud --table t_book",
            ""
        })
final class Crud implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Option(
            names = "--table",
            required = true,
            paramLabel = "NAME",
            description = "The name of the table, or of the record that maps to it.")
    @SuppressWarnings("NullAway.Init") // picocli sets it before it runs anything
    private String table;

    @Option(
            names = "--pre",
            paramLabel = "PREFIX",
            description = "The table prefix to omit from the record name, such as t_")
    private String prefix = "";

    @Mixin private final DdlOptions options = new DdlOptions();

    Crud(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() {
        try (options) {
            return run();
        }
    }

    private int run() {
        if (!options.read(context, this::writeOrReverse)) {
            // The record was written a moment ago.
            options.read(
                    context,
                    (project, analysis, tables) -> {
                        var missing = "there is no table " + table + " in " + tables.address();
                        var record = record(tables).orElseThrow(() -> new Failure(missing));
                        write(project, analysis, record, tables);
                        return true;
                    });
        }
        return 0;
    }

    /** Returns false if the table needed a record first. */
    private boolean writeOrReverse(Project project, Analysis analysis, ProjectTables tables) {
        var known = record(tables);
        if (known.isEmpty()) {
            new Reverse(terminal, project, tables, prefix, "").only(List.of(table)).write(analysis);
        } else {
            write(project, analysis, known.get(), tables);
        }
        return known.isPresent();
    }

    private Optional<RecordDescription> record(ProjectTables tables) {
        return tables.records().stream()
                .filter(record ->
                        record.name().equalsIgnoreCase(table)
                                || record.record().endsWith("." + table)
                                || record.record().equals(table))
                .findFirst();
    }

    private void write(
            Project project, Analysis analysis, RecordDescription record, ProjectTables tables) {
        var text = new CrudText(analysis, record.record(), typesElsewhere(project, record));
        if (!text.hasSimpleKey()) {
            throw new Failure(
                    "the key of %s cannot be a URL path parameter; write the service by hand"
                            .formatted(record.name()));
        }
        var folder = text.packageName().replace('.', '/');
        var module =
                project.modules().stream()
                        .filter(each -> Files.isDirectory(each.sources().resolve(folder)))
                        .findFirst()
                        .orElseThrow();
        var main = module.sources().resolve(folder);
        var test = module.folder().resolve("src/test/java").resolve(folder);
        var contract = main.resolve(text.service() + ".java");
        var implementation = main.resolve(text.service() + "Impl.java");
        if (isOfOtherShape(contract, text) || isOfOtherShape(implementation, text)) {
            var kept = Files.exists(contract) ? contract : implementation;
            terminal.line(
                    terminal.dim(
                            "  kept  %s (has no %s); for a new service, delete its files first"
                                    .formatted(project.relativePath(kept), text.input())));
            return;
        }
        boolean isNew = !Files.exists(implementation);
        create(project, contract, text.contract());
        create(project, implementation, text.implementation());
        createTest(project, test.resolve(text.service() + "Test.java"), text, record, tables);
        // An existing class may have another constructor.
        if (isNew) {
            warnOfSecrets(text);
            serve(project, module, record, text);
        }
    }

    private void warnOfSecrets(CrudText text) {
        if (!text.secrets().isEmpty()) {
            terminal.warning(
                    "%s leaves out %s, which may be secret; callers can set but not read them"
                            .formatted(text.output(), String.join(", ", text.secrets())));
        }
        if (!text.passwords().isEmpty()) {
            terminal.warning(
                    "%sImpl refuses to store %s until it can hash passwords: run \"doudou add users\", and pass Passwords.of(app)::hash to its constructor"
                            .formatted(text.service(), String.join(", ", text.passwords())));
        }
        var plain =
                text.secrets().stream().filter(name -> !text.passwords().contains(name)).toList();
        if (!plain.isEmpty()) {
            terminal.warning(
                    "%sImpl stores %s as sent: hash or encrypt it there if it is a credential"
                            .formatted(text.service(), String.join(", ", plain)));
        }
    }

    /** Whether the file belongs to a service that new files would not fit. */
    private static boolean isOfOtherShape(Path file, CrudText text) {
        return Files.exists(file) && !SourceText.read(file).text().contains(text.input());
    }

    private void createTest(
            Project project,
            Path file,
            CrudText text,
            RecordDescription record,
            ProjectTables tables) {
        var tested = TestTables.of(record, tables);
        if (tested.fitH2()) {
            create(project, file, text.test(tested));
        } else {
            terminal.warning(
                    "no test for %s: H2, where it would run, does not have all types of its table"
                            .formatted(text.service()));
        }
    }

    private static Set<String> typesElsewhere(Project project, RecordDescription record) {
        var packageName = Names.packageOf(record.record());
        return project.modules().stream()
                .flatMap(module -> module.javaFiles().stream())
                .filter(file -> !isIn(file, packageName))
                .map(file -> file.getFileName().toString().replace(".java", ""))
                .collect(Collectors.toSet());
    }

    private static boolean isIn(Path file, String packageName) {
        return file.resolveSibling("").endsWith(packageName.replace('.', '/'));
    }

    private void create(Project project, Path file, String text) {
        try {
            var created = new Skeleton.File(project.relativePath(file), text);
            NewProject.create(project.root(), created, terminal);
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken.getMessage(), broken);
        }
    }

    private void serve(Project project, Module module, RecordDescription record, CrudText text) {
        var file =
                module.mainClass()
                        .map(name -> module.sources().resolve(name.replace('.', '/') + ".java"))
                        .filter(Files::isRegularFile);
        var serving = text.serving("database");
        try {
            if (file.isPresent() && isIn(file.get(), text.packageName())) {
                var old = Files.readString(file.get());
                var main = new MainText(old);
                var type = Names.simpleName(record.record());
                var changed =
                        main.database().flatMap(name -> main.adding(type, text.serving(name)));
                if (changed.isPresent()) {
                    if (!changed.get().equals(old)) {
                        Files.writeString(file.get(), changed.get());
                        var path = project.relativePath(file.get());
                        terminal.line(terminal.green("  added ") + type + " to " + path);
                    }
                    return;
                }
            }
        } catch (IOException broken) {
            throw new Failure(
                    "cannot change " + file.orElseThrow() + ": " + broken.getMessage(), broken);
        }
        terminal.blank();
        terminal.line("Serve it in the main class:");
        terminal.line("  " + serving);
    }
}
