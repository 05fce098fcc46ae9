package io.doudou.cli;

import io.doudou.cli.feature.PomText;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Project;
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
import java.util.stream.Stream;

/**
 * The options of the compiler that decide a project's paths, JSON and tables: those of its POMs,
 * and those that a command was asked to add.
 */
final class Conventions {

    /** The defaults of those that a command can add. */
    private static final Map<String, String> DEFAULTS =
            Map.of("doudou.routePattern", "0", "doudou.case", "camel", "doudou.omitEmpty", "false");

    private final Path pom;
    private final Map<String, String> present = new LinkedHashMap<>();
    private final List<String> added = new ArrayList<>();

    /** Reads the POMs. In a system, those of other services do not count. */
    Conventions(Project project) {
        this.pom = project.root().resolve("pom.xml");
        project.property(project.mainModule(), StricterRule.PROPERTY)
                .filter(release -> !release.contains("${"))
                .ifPresent(release -> present.put(StricterRule.PROPERTY, release));
        var api = SystemFolder.apiOf(project.home());
        for (var module : project.modules()) {
            if (module.folder().startsWith(project.home()) || module.folder().startsWith(api)) {
                var own = project.generatorOptions(module);
                own.values().removeIf(value -> value.contains("${"));
                present.putAll(own);
            }
        }
        present.remove("doudou.contract");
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

    /** All of them, as arguments of the compiler. */
    List<String> arguments() {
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
