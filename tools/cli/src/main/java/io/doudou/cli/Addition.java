package io.doudou.cli;

import io.doudou.cli.feature.EnvText;
import io.doudou.cli.feature.Feature;
import io.doudou.cli.feature.Features;
import io.doudou.cli.feature.Library;
import io.doudou.cli.feature.PomText;
import io.doudou.cli.feature.Variable;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.option.SettingsFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One run of {@code doudou add}: decides what a project lacks, writes it, and reports each line.
 */
final class Addition {

    private static final String DATABASE_URL = "GDD_DB_URL";

    private final Project project;
    private final Module program;
    private final Terminal terminal;
    private final List<Library> added = new ArrayList<>();
    private boolean hasWritten;

    Addition(Project project, Terminal terminal) {
        this(project, project.runnableOrOnlyModule(), terminal);
    }

    /** Adds to the POM of this module, and to the settings in the project's home. */
    Addition(Project project, Module program, Terminal terminal) {
        this.project = project;
        this.program = program;
        this.terminal = terminal;
    }

    void add(List<Feature> features) {
        features.forEach(this::ignoreFilesOf);
        add(
                features.stream().flatMap(each -> each.libraries().stream()).distinct().toList(),
                features.stream().flatMap(each -> each.variables().stream()).toList());
    }

    private void ignoreFilesOf(Feature feature) {
        var ignored = new IgnoredFiles(project.home());
        ignored.missingFor(feature)
                .ifPresent(line -> {
                    write(ignored.file(), ignored.with(line));
                    report(line, ignored.file());
                });
    }

    void add(List<Library> libraries, List<Variable> variables) {
        addLibraries(libraries);
        var name =
                project.modules().stream()
                        .filter(module -> module.folder().equals(project.home()))
                        .findFirst()
                        .orElse(program)
                        .name();
        addVariables(
                variables.stream()
                        .filter(each -> !each.isProtocol())
                        .map(each -> each.in(name))
                        .toList());
        variables.stream().filter(Variable::isProtocol).forEach(this::addProtocol);
        if (!hasWritten) {
            terminal.line(terminal.dim("  nothing to add"));
        }
    }

    private void addLibraries(List<Library> libraries) {
        for (var library : libraries) {
            var isNeeded =
                    library.onlyWith()
                            .map(other -> libraries.contains(other) || has(other))
                            .orElse(true);
            var isReplaced =
                    Features.replacing(library).stream()
                            .anyMatch(other -> libraries.contains(other) || has(other));
            if (isNeeded && !isReplaced) {
                addLibrary(library);
            }
        }
    }

    private void addLibrary(Library library) {
        var scope = scope(library);
        var pom = program.folder().resolve("pom.xml");
        if (scope.isEmpty()) {
            try {
                write(pom, PomText.with(FileTree.read(pom), library));
            } catch (IllegalArgumentException noPlace) {
                throw new Failure("cannot add to " + pom + ": " + noPlace.getMessage(), noPlace);
            }
            added.add(library);
            report(library, pom);
        } else if (!List.of("compile", "runtime", library.scope()).contains(scope.get())) {
            terminal.warning(
                    "%s has the scope %s, so the service runs without it; change the scope to %s"
                            .formatted(library, scope.get(), library.scope()));
        }
    }

    private boolean has(Library library) {
        return scope(library).filter(scope -> !scope.equals("test")).isPresent();
    }

    private Optional<String> scope(Library library) {
        return added.stream()
                .filter(each -> each.toString().equals(library.toString()))
                .map(Library::scope)
                .findFirst()
                .or(() -> project.scopeOf(program, library.group(), library.artifact()));
    }

    private void addVariables(List<Variable> variables) {
        if (variables.isEmpty()) {
            return;
        }
        var own = project.home().resolve(".env");
        var example = project.home().resolve(".env.example");
        var found = new SettingsFiles(project.home());
        if (!Files.exists(own) && !found.named(".env").isEmpty() && !found.isShared()) {
            terminal.warning(
                    "the service reads ../.env, which others may share; add these to it yourself:");
            variables.forEach(variable -> terminal.detail("  " + variable));
            return;
        }
        var before =
                Files.exists(own)
                        ? FileTree.read(own)
                        : Files.exists(example) ? FileTree.read(example) : new byte[0];
        var agreeing = agreeing(withoutShared(variables, found), new EnvText(before));
        edit(own, before, agreeing);
        if (Files.exists(example)) {
            edit(example, FileTree.read(example), agreeing);
        }
    }

    /** Extends the service's own list: others that share a file may lack the protocol's library. */
    private void addProtocol(Variable protocol) {
        var shared = sharedValue(protocol.name());
        var own = project.home().resolve(".env");
        if (Files.exists(own)) {
            addProtocol(protocol, own, shared);
            addProtocol(protocol, own.resolveSibling(".env.example"), shared);
        } else {
            protocol.joining(shared).ifPresent(list -> terminal.detail("  " + list));
        }
    }

    private void addProtocol(Variable protocol, Path file, String shared) {
        if (Files.exists(file)) {
            var text = new EnvText(FileTree.read(file));
            if (text.assigns(protocol.name())) {
                protocol.joining(text.value(protocol.name())).ifPresent(it -> advise(file, it));
            } else {
                protocol.joining(shared).ifPresent(longer -> replace(file, longer));
            }
        }
    }

    /** The command changes no line that may be the user's. */
    private void advise(Path file, Variable wanted) {
        terminal.warning(
                "kept the value of %s in %s; to switch, set %s"
                        .formatted(wanted.name(), project.relativePath(file), wanted));
    }

    /** The value that the service gets from the folders above it; empty if none. */
    private String sharedValue(String name) {
        var found = new SettingsFiles(project.home());
        return found.named(".env").stream()
                .filter(file -> !found.label(file).equals(".env"))
                .map(file -> SettingsFiles.variables(file).get(name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    /** Leaves out the variables that would override what the service gets from its repository. */
    private List<Variable> withoutShared(List<Variable> variables, SettingsFiles found) {
        var left = new ArrayList<>(variables);
        var nearer = new HashSet<String>();
        for (var file : found.named(".env")) {
            var values = new HashMap<>(SettingsFiles.variables(file));
            values.keySet().removeIf(name -> !nearer.add(name));
            if (!found.label(file).equals(".env")) {
                left.removeIf(variable -> keeps(found.label(file), values, variable));
            }
        }
        return left;
    }

    /** Whether a shared file decides a variable; warns if it may do so in another way. */
    private boolean keeps(String file, Map<String, String> values, Variable variable) {
        var isByHost =
                variable.name().equals(DATABASE_URL)
                        && values.getOrDefault(DATABASE_URL, "").isEmpty();
        var name = isByHost ? "DB_HOST" : variable.name();
        var value = values.getOrDefault(name, "");
        if (variable.supersedes(value) && SystemFolder.around(project.home()).isPresent()) {
            terminal.warning(
                    "kept the value of %s in %s, because all services need the same; to switch, run this command at the root of the system"
                            .formatted(name, file));
        } else if (!value.isEmpty() && !variable.isExample() && !variable.agreesWith(value)) {
            terminal.warning(
                    "kept the value of %s in %s; to switch, set %s"
                            .formatted(name, file, variable));
        }
        return !value.isEmpty();
    }

    /**
     * The variables that contradict no value of the file and no earlier one; warns of the others.
     */
    private List<Variable> agreeing(List<Variable> variables, EnvText before) {
        var agreeing = new ArrayList<Variable>();
        var text = before;
        for (var variable : variables) {
            var value = text.value(variable.name());
            if (variable.name().equals(DATABASE_URL)
                    && value.isEmpty()
                    && !text.value("DB_HOST").isEmpty()) {
                terminal.warning("kept DB_HOST in .env; check that DB_DRIVER names this database");
            } else if (replaces(variable, text)) {
                agreeing.add(variable);
                text = text.replacing(variable);
            } else if (!variable.isExample() && !value.isEmpty() && !variable.agreesWith(value)) {
                terminal.warning(
                        "kept the value of %s in .env; to switch, set %s"
                                .formatted(variable.name(), variable));
            } else {
                agreeing.add(variable);
                text = text.with(variable);
            }
        }
        return agreeing;
    }

    private void edit(Path file, byte[] before, List<Variable> variables) {
        var text = new EnvText(before);
        var missing = new ArrayList<Variable>();
        for (var variable : variables) {
            if (!text.has(variable)) {
                missing.add(variable);
                text = text.with(variable);
            }
        }
        if (!Files.exists(file) || !Arrays.equals(before, text.bytes())) {
            write(file, text.bytes());
            missing.forEach(variable -> report(variable, file));
        }
        variables.stream()
                .filter(variable -> replaces(variable, new EnvText(before)))
                .forEach(variable -> replace(file, variable));
    }

    /** Outside the root of a system, the same value is one that the user chose. */
    private boolean replaces(Variable variable, EnvText text) {
        return variable.supersedes(text.value(variable.name()))
                && SystemFolder.isRoot(project.home());
    }

    private void replace(Path file, Variable variable) {
        write(file, new EnvText(FileTree.read(file)).replacing(variable).bytes());
        terminal.line(
                terminal.green("  set   ")
                        + variable
                        + terminal.dim(" in " + project.relativePath(file)));
    }

    private void report(Object line, Path file) {
        terminal.line(
                terminal.green("  added ")
                        + line
                        + terminal.dim(" to " + project.relativePath(file)));
    }

    private void write(Path file, byte[] content) {
        try {
            Files.write(file, content);
            hasWritten = true;
        } catch (IOException broken) {
            throw new Failure("cannot write " + file + ": " + broken, broken);
        }
    }
}
