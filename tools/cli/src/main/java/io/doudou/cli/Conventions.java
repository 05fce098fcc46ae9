package io.doudou.cli;

import io.doudou.cli.feature.PomText;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.shell.Terminal;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The options of the compiler that decide a project's paths, JSON and tables: those of its POMs,
 * and those that a command was asked to add.
 */
final class Conventions {

    /** The defaults of those that a command can add. */
    private static final Map<String, String> DEFAULTS =
            Map.of("doudou.routePattern", "0", "doudou.case", "camel", "doudou.omitEmpty", "false");

    private static final Pattern SERVICE =
            Pattern.compile(
                    "\\bio\\.doudou\\.service\\.Service\\b|(?s)\\bio\\.doudou\\.service\\.\\*.*@Service\\b");
    private static final Pattern TABLE = Pattern.compile("@(jakarta\\.persistence\\.)?Table\\b");

    private final Path pom;
    private final Map<String, String> present = new LinkedHashMap<>();
    private final List<String> added = new ArrayList<>();

    /** The options of each module, if they must agree and do not. */
    private final List<String> conflict = new ArrayList<>();

    /** Those of the project's service interfaces. */
    Conventions(Project project) {
        this(project, SERVICE, _ -> true);
    }

    /** Those of the project's tables, whose columns and keys depend only on the defaults. */
    static Conventions ofTables(Project project) {
        return new Conventions(project, TABLE, StricterRule.PROPERTY::equals);
    }

    /**
     * Reads the POMs. In a system, those of other services do not count.
     *
     * @param declaration finds the sources whose modules decide
     * @param decisive tells the names of the options on which these modules must agree
     */
    private Conventions(Project project, Pattern declaration, Predicate<String> decisive) {
        this.pom = project.root().resolve("pom.xml");
        var api = SystemFolder.apiOf(project.home());
        var options = new LinkedHashMap<Module, Map<String, String>>();
        for (var module : project.modules()) {
            if (module.folder().startsWith(project.home()) || module.folder().startsWith(api)) {
                options.put(module, optionsOf(project, module));
            }
        }
        options.values().forEach(present::putAll);
        if (options.values().stream().distinct().count() > 1) {
            options.keySet().removeIf(module -> !declares(module, declaration));
            options.values().forEach(own -> own.keySet().removeIf(decisive.negate()));
            follow(options, decisive);
        }
    }

    private static Map<String, String> optionsOf(Project project, Module module) {
        var options = new LinkedHashMap<String, String>();
        project.property(module, StricterRule.PROPERTY)
                .ifPresent(release -> options.put(StricterRule.PROPERTY, release));
        project.generatorOptions(module)
                .forEach((name, value) -> {
                    if (!value.contains("${")) {
                        options.put(name, value);
                    }
                });
        options.values().removeIf(value -> value.contains("${"));
        options.remove("doudou.contract");
        return options;
    }

    private static boolean declares(Module module, Pattern declaration) {
        return module.javaFiles().stream()
                .anyMatch(file -> declaration.matcher(SourceText.read(file).text()).find());
    }

    /** One compilation has one set of options, so it cannot be right for modules that differ. */
    private void follow(
            SequencedMap<Module, Map<String, String>> deciding, Predicate<String> decisive) {
        if (deciding.isEmpty()) {
            return;
        }
        present.keySet().removeIf(decisive);
        present.putAll(deciding.firstEntry().getValue());
        if (deciding.values().stream().map(Conventions::inEffect).distinct().count() > 1) {
            deciding.forEach(
                    (module, own) -> conflict.add(module.name() + " has " + inEffect(own)));
        }
    }

    private static List<String> inEffect(Map<String, String> options) {
        return options.entrySet().stream()
                .filter(it -> !it.getValue().equals(DEFAULTS.getOrDefault(it.getKey(), "false")))
                .map(Conventions::argument)
                .sorted()
                .toList();
    }

    /**
     * Those of a project with further ones, which {@link #save} writes.
     *
     * @throws Failure if the user has to decide where they belong
     */
    static Conventions with(Project project, Map<String, String> wanted) throws IOException {
        var all = new Conventions(project);
        for (var option : wanted.entrySet()) {
            var name = option.getKey();
            if (option.getValue().equals(all.present.getOrDefault(name, DEFAULTS.get(name)))) {
                continue;
            }
            all.added.add(argument(option));
            if (all.present.containsKey(name)) {
                throw all.refusal("the project has -A" + name + "=" + all.present.get(name));
            }
        }
        if (!all.added.isEmpty() && project.isSystem()) {
            throw all.refusal("the system's pom.xml would change the wire of every service");
        }
        if (!all.added.isEmpty() && all.changedPom().isEmpty()) {
            throw all.refusal("pom.xml has a build section of its own");
        }
        return all;
    }

    private Failure refusal(String reason) {
        return new Failure(
                reason + "; set this yourself, in compilerArgs of maven-compiler-plugin",
                added.stream().map("<arg>%s</arg>"::formatted).toList());
    }

    private Optional<byte[]> changedPom() throws IOException {
        return PomText.withCompilerArguments(Files.readAllBytes(pom), added);
    }

    private static String argument(Map.Entry<String, String> option) {
        return "-A" + option.getKey() + "=" + option.getValue();
    }

    /**
     * All of them, as arguments of the compiler.
     *
     * @throws Failure if the modules disagree
     */
    List<String> arguments() {
        if (!conflict.isEmpty()) {
            throw new Failure(
                    "this command reads all modules at once, but their options differ; give them"
                            + " the same ones, in the outermost build file",
                    conflict);
        }
        return Stream.concat(present.entrySet().stream().map(Conventions::argument), added.stream())
                .toList();
    }

    /** Writes the added ones into the outermost POM. */
    void save(Terminal terminal) throws IOException {
        if (!added.isEmpty()) {
            FileTree.write(pom, changedPom().orElseThrow());
            terminal.line(terminal.green("  added ") + String.join(", ", added) + " to pom.xml");
        }
    }
}
