package io.doudou.cli.shell;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A program to start. No shell interprets the command line.
 *
 * @param command the program's name, then its arguments
 * @param folder the working directory
 * @param environment variables that are set in addition to those of this process
 * @param inheritsVariables false if it gets no variable of this process
 */
public record Program(
        List<String> command,
        Path folder,
        Map<String, String> environment,
        boolean inheritsVariables) {

    /** A program that also gets the variables of this process. */
    public Program(List<String> command, Path folder, Map<String, String> environment) {
        this(command, folder, environment, true);
    }

    /** A program in a folder, with the environment of this process. */
    public static Program in(Path folder, String... command) {
        return new Program(List.of(command), folder, Map.of());
    }

    /** The same program with more arguments. */
    public Program with(List<String> arguments) {
        var more = new ArrayList<>(command);
        more.addAll(arguments);
        return new Program(List.copyOf(more), folder, environment, inheritsVariables);
    }

    /** The same program with one more environment variable. */
    public Program with(String name, String value) {
        var more = new HashMap<>(environment);
        more.put(name, value);
        return new Program(command, folder, Map.copyOf(more), inheritsVariables);
    }

    /** The same program without the environment variables of this process. */
    public Program withoutInheritedVariables() {
        return new Program(command, folder, environment, false);
    }

    /** The command line as a person would type it into the shell of this machine. */
    public String text() {
        return command.stream().map(Program::quoted).collect(Collectors.joining(" "));
    }

    /** One word as a person would type it into the shell of this machine. */
    public static String quoted(String word) {
        return quoted(word, SearchPath.WINDOWS);
    }

    static String quoted(String word, boolean isWindows) {
        if (word.matches(isWindows ? "[\\p{L}\\p{N}_@+:./\\\\-]+" : "[\\p{L}\\p{N}_@%+=:,./-]+")) {
            return word;
        }
        return isWindows
                ? '"' + word.replace("\"", "\\\"") + '"'
                : "'" + word.replace("'", "'\\''") + "'";
    }
}
