package io.doudou.cli.project;

import io.doudou.contract.Contract;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Tells the classes and resources that a command has built from those that Maven or an IDE has
 * written or deleted since. An IDE compiles single files, and even those with errors.
 */
public final class Outputs {

    private Outputs() {}

    /** Notes the present files of a module as the result of a command. */
    static void record(Module module) throws IOException {
        FileTree.write(file(module), versions(module));
    }

    /** Whether a command has built all files, and nothing has changed them. */
    static boolean areOwn(Module module) {
        try {
            return Files.readString(file(module)).equals(versions(module));
        } catch (IOException | UncheckedIOException unknown) {
            return false;
        }
    }

    /** Whether a command has built the module, and another tool has changed it since. */
    public static boolean areDisturbed(Module module) {
        return !GradleModule.isOfGradle(module) && Files.exists(file(module)) && !areOwn(module);
    }

    private static Path file(Module module) {
        return module.folder().resolve("target/doudou/outputs");
    }

    /** Reads no content, because each save asks for all modules. Commands update the contract. */
    private static String versions(Module module) throws IOException {
        var versions = new ArrayList<String>();
        if (Files.isDirectory(module.classes())) {
            Files.walkFileTree(
                    module.classes(),
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
                            if (!file.endsWith(Contract.FILE)) {
                                var time = facts.lastModifiedTime().to(TimeUnit.NANOSECONDS);
                                var name = module.classes().relativize(file);
                                versions.add(time + " " + facts.size() + " " + name);
                            }
                            return FileVisitResult.CONTINUE;
                        }
                    });
        }
        versions.sort(null);
        return String.join("\n", versions);
    }
}
