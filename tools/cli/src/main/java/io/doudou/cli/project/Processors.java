package io.doudou.cli.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The annotation processors that a module adds to Doudou's, such as Lombok and MapStruct. Once
 * Maven has listed their jars, the module can be compiled without Maven.
 *
 * @param module where the list of jars is cached
 * @param paths the {@code annotationProcessorPaths} of the compiler plugin
 */
record Processors(Module module, List<Coordinates> paths) {

    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

    private static final Pattern COORDINATES = Pattern.compile("[\\w.-]+:[\\w.-]+:[\\w.+-]+");

    /**
     * The processors of a module; empty if it has none, or only Maven can tell which they are.
     *
     * @param lineage the module's parents, the topmost first, and the module
     */
    static Optional<Processors> of(List<Module> lineage) {
        var properties = new HashMap<String, String>();
        lineage.forEach(module -> properties.putAll(module.pom().properties()));
        var declared =
                lineage.stream()
                        .map(module -> module.pom().processorPaths())
                        .filter(paths -> !paths.isEmpty())
                        .toList();
        if (declared.size() != 1) {
            return Optional.empty();
        }
        var paths =
                declared.getFirst().stream()
                        .filter(path -> !path.startsWith("io.doudou:doudou-generator:"))
                        .map(path -> resolved(path, properties))
                        .toList();
        return paths.stream().allMatch(COORDINATES.asMatchPredicate())
                ? Optional.of(
                        new Processors(
                                lineage.getLast(),
                                paths.stream().map(path -> Coordinates.of(path, "")).toList()))
                : Optional.empty();
    }

    private static String resolved(String text, Map<String, String> properties) {
        return PROPERTY.matcher(text)
                .replaceAll(
                        it -> Matcher.quoteReplacement(properties.getOrDefault(it.group(1), "?")));
    }

    private Path folder() {
        return module.folder().resolve("target/doudou/processors");
    }

    private Path list() {
        return folder().resolve("target/doudou/libraries");
    }

    private String pom(String doudouVersion) {
        var dependencies = paths.stream().map(Coordinates::dependency);
        return """
        <project xmlns="http://maven.apache.org/POM/4.0.0">
          <modelVersion>4.0.0</modelVersion>
          <parent>
            <groupId>io.doudou</groupId>
            <artifactId>doudou-parent</artifactId>
            <version>%s</version>
            <relativePath />
          </parent>
          <artifactId>processors</artifactId>
          <dependencies>
        %s  </dependencies>
        </project>
        """
                .formatted(doudouVersion, dependencies.collect(Collectors.joining()));
    }

    /** The jars, if Maven has listed them for these processors. */
    Optional<List<Path>> jars(String doudouVersion) {
        try {
            if (!Files.readString(folder().resolve("pom.xml")).equals(pom(doudouVersion))) {
                return Optional.empty();
            }
            return Optional.of(Libraries.parse(Files.readAllLines(list())).toRun())
                    .filter(jars -> jars.size() >= paths.size())
                    .filter(jars -> jars.stream().allMatch(Files::exists));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /**
     * Asks Maven for the jars.
     *
     * @throws Failure with Maven's errors
     */
    void resolve(Maven maven, String doudouVersion) {
        try {
            Files.deleteIfExists(list());
            FileTree.write(folder().resolve("pom.xml"), pom(doudouVersion));
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
        maven.list(folder());
    }
}
