package io.doudou.cli.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One module of a Maven project, or one project of a Gradle build.
 *
 * @param pom what its {@code pom.xml} says, or what Gradle says in the same terms
 * @param warnings about parts of its build that are missing, or that commands do not follow
 * @param whyNoService present if it is a program of another kind
 */
public record Module(
        Path folder, Pom pom, Layout layout, List<String> warnings, Optional<String> whyNoService) {

    /** A module that is laid out as Maven expects it. */
    Module(Path folder, Pom pom) {
        this(folder, pom, Layout.ofMaven(folder), List.of(), Optional.empty());
    }

    public String name() {
        return pom.artifact();
    }

    public String version() {
        return pom.version();
    }

    /** The main class, from the POM property {@code doudou.main}; empty for a library. */
    public Optional<String> mainClass() {
        return Optional.ofNullable(pom.properties().get("doudou.main")).filter(it -> !it.isEmpty());
    }

    public Path sources() {
        return layout.java().getFirst();
    }

    public Path resources() {
        return layout.resources().getFirst();
    }

    public Path classes() {
        return layout.classes();
    }

    public Path generatedSources() {
        return folder.resolve("target/generated-sources/annotations");
    }

    /** A file whose time is the start of the last build; missing unless that build succeeded. */
    Path stamp() {
        return folder.resolve("target/doudou/built");
    }

    /** A file that is written when a build starts, to read the clock of the file system. */
    Path startStamp() {
        return folder.resolve("target/doudou/started");
    }

    /** The cached list of libraries. */
    Path libraryList() {
        return folder.resolve("target/doudou/libraries");
    }

    /** All Java sources, sorted. */
    public List<Path> javaFiles() {
        return layout.java().stream()
                .flatMap(it -> files(it, ".java").stream())
                .distinct()
                .toList();
    }

    /** All files below a folder with this ending, sorted; none if the folder does not exist. */
    public static List<Path> files(Path folder, String ending) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try {
            return FileTree.files(folder).stream()
                    .filter(file -> file.toString().endsWith(ending))
                    .toList();
        } catch (IOException broken) {
            throw new Failure("cannot list " + folder + ": " + broken.getMessage(), broken);
        }
    }
}
