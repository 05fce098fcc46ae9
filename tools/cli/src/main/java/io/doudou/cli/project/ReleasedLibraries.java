package io.doudou.cli.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resolves class paths without Maven for modules that use only a release's libraries. The
 * installation's file {@code lib/libraries} lists them, so the first start needs neither Maven nor
 * a network.
 *
 * @param version the release version
 * @param known the transitive libraries of each {@code group:artifact}, including itself
 * @param order a fixed order of all libraries, because the JVM's cache requires a common class path
 *     prefix
 */
record ReleasedLibraries(String version, Map<String, Libraries> known, List<Path> order) {

    /** Reads the file: the version, then each artifact with indented lines in Maven's format. */
    static Optional<ReleasedLibraries> of(Installation installed) {
        var home = installed.home();
        try {
            var lines = Files.readAllLines(home.resolve("lib").resolve("libraries"));
            var known = new HashMap<String, Libraries>();
            var order = new LinkedHashSet<Path>();
            var name = "";
            for (var line : lines.subList(1, lines.size())) {
                if (line.startsWith(" ")) {
                    var text = line.replace("${home}", home.toString());
                    var library = Libraries.parse(List.of(text));
                    known.merge(name, library, Libraries::and);
                    library.entries().forEach(entry -> order.add(entry.path()));
                } else {
                    name = line;
                }
            }
            return Optional.of(
                    new ReleasedLibraries(lines.getFirst(), Map.copyOf(known), List.copyOf(order)));
        } catch (IOException missing) {
            return Optional.empty(); // Falls back to Maven.
        }
    }

    /** The libraries of a module; empty when it has others, or versions of its own. */
    Optional<Libraries> of(Project project, Module module) {
        var poms = project.modules().stream().map(Module::pom).toList();
        return Build.inheritsDoudouParent(module.pom(), poms, version)
                        && poms.stream().allMatch(ReleasedLibraries::changesNoVersion)
                ? all(project, module)
                : Optional.empty();
    }

    /** Whether a POM only adds dependencies, and only to its own module or to a system. */
    private static boolean changesNoVersion(Pom pom) {
        return !pom.sections().contains("dependencyManagement")
                && !pom.sections().contains("profiles")
                && !pom.properties().containsKey("doudou.version")
                && (pom.modules().isEmpty()
                        || SystemFolder.isRoot(pom)
                        || pom.dependencyDetails().isEmpty());
    }

    private Optional<Libraries> all(Project project, Module module) {
        var entries = new LinkedHashMap<Path, Libraries.Entry>();
        for (var dependency : withInherited(project, module)) {
            if (dependency.scope().equals("test")) {
                continue;
            }
            var found =
                    siblingModule(project, module, dependency)
                            .or(() -> Optional.ofNullable(known.get(dependency.name())));
            if (found.isEmpty()) {
                return Optional.empty();
            }
            for (var entry : found.get().entries()) {
                entries.merge(entry.path(), entry.in(dependency.scope()), ReleasedLibraries::wider);
            }
        }
        var sorted = new ArrayList<>(entries.values());
        sorted.sort(Comparator.comparingInt(entry -> order.indexOf(entry.path())));
        return Optional.of(new Libraries(List.copyOf(sorted)));
    }

    /** The dependencies of a module, and those of its system that it does not declare again. */
    private static Collection<Pom.Dependency> withInherited(Project project, Module module) {
        var byName = new LinkedHashMap<String, Pom.Dependency>();
        var parent = module.pom().parent().orElse("");
        var system =
                project.modules().stream()
                        .map(Module::pom)
                        .filter(pom ->
                                SystemFolder.isRoot(pom) && !parent.startsWith("io.doudou:"));
        Stream.concat(Stream.of(module.pom()), system)
                .flatMap(pom -> pom.dependencyDetails().stream())
                .forEach(it -> byName.putIfAbsent(it.name(), it));
        return byName.values();
    }

    /** Of two entries for one library, prefers the one on the compile class path. */
    private static Libraries.Entry wider(Libraries.Entry one, Libraries.Entry other) {
        return one.scope().equals("runtime") ? other : one;
    }

    /** A module before this one in the same project, with its libraries. */
    private Optional<Libraries> siblingModule(
            Project project, Module module, Pom.Dependency dependency) {
        var before = project.modules().subList(0, project.modules().indexOf(module));
        return before.stream()
                .filter(it -> dependency.name().endsWith(":" + it.name() + ":${project.version}"))
                .findFirst()
                .flatMap(it -> all(project, it).map(Libraries.ofClasses(it.classes())::and));
    }
}
