package io.doudou.cli.project;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;

/**
 * Remembers which resources a build copies to the classes of a module, because nothing else removes
 * the copy of one that was deleted or renamed. Files of other tools in that folder stay.
 */
final class CopiedResources {

    private CopiedResources() {}

    /** Deletes the copies of resources that are gone, and lists those of the coming build. */
    static void removeOutdated(Module module) throws IOException {
        var list = module.folder().resolve("target/doudou/resources");
        var present =
                Module.files(module.resources(), "").stream()
                        .map(file -> Project.relativePath(module.resources(), file))
                        .toList();
        var gone = new HashSet<>(Files.exists(list) ? Files.readAllLines(list) : List.<String>of());
        present.forEach(gone::remove);
        if (!gone.isEmpty()) {
            for (var copy : Module.files(module.classes(), "")) {
                if (gone.contains(Project.relativePath(module.classes(), copy))) {
                    Files.deleteIfExists(copy);
                }
            }
        }
        FileTree.write(list, String.join("\n", present));
    }
}
