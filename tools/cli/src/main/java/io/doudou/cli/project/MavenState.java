package io.doudou.cli.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;

/** The files in which Maven's compiler plugin remembers its last build of a module. */
final class MavenState {

    /** Maven deletes the files of this list before it compiles, and packages all others. */
    private static final String OUTPUTS = "createdFiles.lst";

    private MavenState() {}

    /** Makes Maven replace classes that it did not write, so that none outlives its source. */
    static void recordOutputs(Module module, Collection<String> paths) throws IOException {
        var list =
                folder(module).resolve("maven-compiler-plugin/compile/default-compile/" + OUTPUTS);
        FileTree.write(list, String.join("\n", paths));
        invalidate(module);
    }

    /** Makes Maven compile the module again. */
    static void invalidate(Module module) {
        try {
            for (var file : Module.files(folder(module), "")) {
                if (!file.endsWith(OUTPUTS)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static Path folder(Module module) {
        return module.folder().resolve("target/maven-status");
    }
}
