package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Pom;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code doudou add MODULE}: lets a module of a system use the types of a shared one.
 *
 * @param name the folder of the shared module
 */
record SharedLink(SystemFolder system, String name) {

    static Stream<SharedLink> all(SystemFolder system) {
        return system.pom().modules().stream()
                .filter(it -> isShared(system.root().resolve(it), system))
                .map(it -> new SharedLink(system, it));
    }

    /** Whether a folder is a module of the system that is neither a program nor the API of one. */
    static boolean isShared(Path folder, SystemFolder system) {
        return system.modules().contains(folder)
                && !folder.toString().endsWith(SystemFolder.API)
                && Files.isRegularFile(folder.resolve("pom.xml"))
                && Pom.read(folder.resolve("pom.xml"))
                        .properties()
                        .getOrDefault("doudou.main", "")
                        .isEmpty();
    }

    /**
     * Adds the dependency. In a service it goes to the API module, so that records can use it and
     * the program gets it too.
     */
    void add(CommandContext context) {
        if (context.folder().equals(system.root())) {
            throw Failure.usageError(
                    "run this in the folder of the service that is to use " + name);
        }
        var whole = Project.containing(context.folder());
        var user =
                whole.moduleIn(SystemFolder.apiOf(context.folder()))
                        .or(() -> whole.moduleIn(context.folder()))
                        .orElseThrow();
        var library = ServiceLink.library(system, whole, user, name);
        new Addition(whole, user, context.terminal()).add(List.of(library), List.of());
    }
}
