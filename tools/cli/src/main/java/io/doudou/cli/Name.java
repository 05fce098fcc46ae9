package io.doudou.cli;

import io.doudou.cli.code.JsonNames;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Message;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.upgrade.BuildDefaults;
import io.doudou.generator.read.Cases;
import io.doudou.release.StricterRule;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/** The command {@code doudou name}: sets the JSON names of record components. */
@Command(
        name = "name",
        header = "Set the JSON names of all records in a file.",
        description = {
            "",
            "Writes @JsonName at every component, and nothing else: comments, formatting and other",
            "annotations stay as they are. Running it again changes nothing.",
            "",
            "  doudou name -f src/main/java/shop/Order.java -s snake",
            ""
        })
final class Name implements Callable<Integer> {

    private final CommandContext context;
    private final Terminal terminal;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "The Java file.")
    @SuppressWarnings("NullAway.Init") // picocli sets it before it runs anything
    private String file;

    @Option(
            names = {"-s", "--strategy"},
            paramLabel = "NAMES",
            description = "lowerCamel (userId) or snake (user_id). Default: lowerCamel")
    private String strategy = "lowerCamel";

    @Option(
            names = {"-o", "--omitempty"},
            description = "Refused: doudou svc http -o does that for all records.")
    private boolean omitEmpty;

    Name(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException {
        var path = FileTree.require(context.resolve(file));
        var names = names();
        var before = Files.readString(path);
        var after = named(path, before, names);
        if (omitEmpty) {
            refuseOmitEmpty();
        }
        if (after.equals(before)) {
            terminal.line(terminal.dim("  kept  " + file + " (has these names)"));
        } else {
            Files.writeString(path, after);
            terminal.line(terminal.green("  named ") + file);
        }
        return 0;
    }

    /** Projects of earlier releases may have the flag in their scripts. */
    private void refuseOmitEmpty() {
        var reason =
                "empty values are left out by the compiler option -Adoudou.omitEmpty=true, for"
                        + " all records of a project";
        if (BuildDefaults.binds(StricterRule.OMITTED_NULLS, context.folder())) {
            throw Failure.usageError(reason + ": leave out -o here, and run doudou svc http -o");
        }
        terminal.warning(reason);
    }

    private UnaryOperator<String> names() {
        return switch (strategy) {
            case "lowerCamel" -> Cases::toLowerCamel;
            case "snake" -> Cases::toSnake;
            default ->
                    throw Failure.usageError(
                            "--strategy is '" + strategy + "', but must be lowerCamel or snake");
        };
    }

    private static String named(Path path, String text, UnaryOperator<String> names) {
        try (var javac = new Javac()) {
            return javac.parse(
                    SourceText.of(path, text),
                    (analysis, compilation) -> {
                        if (!compilation.succeeded()) {
                            throw new Failure(
                                    path + " has syntax errors and was not changed",
                                    compilation.errors().stream().map(Name::describe).toList());
                        }
                        return JsonNames.set(analysis, text, names);
                    });
        }
    }

    private static String describe(Message error) {
        return "line " + error.line() + ": " + error.text();
    }
}
