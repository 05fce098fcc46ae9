package io.doudou.cli;

import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes the completion script for fish, which picocli has none for. */
final class FishCompletion {

    /** A fish function that tests which command is being typed. */
    private static final String FUNCTION =
            """
            function __doudou_at
                set -l at
                for word in (commandline -opc)[2..]
                    set -l next (string trim -- "$at $word")
                    contains -- "$next" $__doudou_commands; and set at "$next"
                end
                test "$at" = "$argv[1]"
            end
            """;

    private final Map<String, CommandSpec> commands = new LinkedHashMap<>();

    private FishCompletion() {}

    static String of(CommandSpec root) {
        var script = new FishCompletion();
        script.collect("", root);
        return script.text();
    }

    /** Commands by their words. */
    private void collect(String words, CommandSpec command) {
        commands.put(words, command);
        for (var each : command.subcommands().entrySet()) {
            var inner = each.getValue().getCommandSpec();
            if (!inner.usageMessage().hidden()) {
                collect((words + " " + each.getKey()).strip(), inner);
            }
        }
    }

    private String text() {
        var lines = new ArrayList<String>();
        lines.add("# Completes doudou in fish; `doudou completion --fish` writes it.");
        lines.add(
                "set -g __doudou_commands " + quoted(commands.keySet().stream().skip(1).toList()));
        lines.add(FUNCTION.stripTrailing());
        commands.forEach((words, command) -> {
            var start = "complete -c doudou -n " + quoted("__doudou_at " + quoted(words));
            command.subcommands().values().stream()
                    .map(CommandLine::getCommandSpec)
                    .filter(each -> !each.usageMessage().hidden())
                    .forEach(each -> lines.add(start + command(each)));
            command.options().stream()
                    .filter(each -> !each.hidden())
                    .forEach(each -> lines.add(start + option(each)));
            if (command.positionalParameters().stream().noneMatch(this::isFile)) {
                lines.add(start + " -f");
            }
        });
        return String.join("\n", lines);
    }

    private static String command(CommandSpec command) {
        return " -a " + command.name() + descriptionOption(command.usageMessage().header());
    }

    private String option(OptionSpec option) {
        var text = new StringBuilder();
        for (var name : option.names()) {
            text.append(name.startsWith("--") ? " -l " : " -s ")
                    .append(name.replaceFirst("-+", ""));
        }
        if (option.arity().max() > 0) {
            text.append(isFile(option) ? " -r" : " -x");
        }
        return text + descriptionOption(option.description());
    }

    private boolean isFile(ArgSpec argument) {
        var type = argument.auxiliaryTypes()[0];
        return type == Path.class
                || type == File.class
                || argument.paramLabel().matches("FILE.*|DIR|<.*file.*>");
    }

    private static String descriptionOption(String... text) {
        return text.length == 0 ? "" : " -d " + quoted(text[0]);
    }

    private static String quoted(List<String> texts) {
        return String.join(" ", texts.stream().map(FishCompletion::quoted).toList());
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
