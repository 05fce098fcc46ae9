package io.doudou.cli.project;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where the build tool has the files of a module.
 *
 * @param java the folders of Java sources; new sources go into the first
 * @param sources the folders with sources of any language that the user edits
 * @param resources the folders of resources that the user edits; new ones go into the first
 * @param classes one folder with all classes and resources
 * @param output where commands put their results
 * @param buildFiles the files that configure the build, or would if they existed
 * @param isStandalone whether the module takes nothing from those in the folders above it, so that
 *     its program runs in its own folder
 */
public record Layout(
        List<Path> java,
        List<Path> sources,
        List<Path> resources,
        Path classes,
        Path output,
        List<Path> buildFiles,
        boolean isStandalone) {

    static Layout ofMaven(Path folder) {
        var main = folder.resolve("src/main");
        return new Layout(
                List.of(main.resolve("java")),
                Stream.of("java", "kotlin", "proto").map(main::resolve).toList(),
                List.of(main.resolve("resources")),
                folder.resolve("target/classes"),
                folder.resolve("target"),
                List.of(folder.resolve("pom.xml")),
                false);
    }

    /** Whether a file is among the sources or resources. */
    public boolean contains(Path file) {
        return Stream.concat(sources.stream(), resources.stream()).anyMatch(file::startsWith);
    }
}
