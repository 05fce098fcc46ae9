package io.doudou.cli.pack;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.StreamSupport;

/**
 * Copies the static files of a gateway for its image or its packed folder. Files that a gateway
 * would not serve stay out: dot files, and the targets of links that leave the folder.
 *
 * @param source the folder that {@code GDD_GATEWAY_STATIC} names
 */
public record StaticContent(Path source) {

    /**
     * Replaces a folder with the copy.
     *
     * @throws Failure if the source is no folder, or a file cannot be copied
     */
    public void copyTo(Path target) {
        if (!Files.isDirectory(source)) {
            throw new Failure(
                    "GDD_GATEWAY_STATIC names %s, which is no folder; build the frontend first"
                            .formatted(source));
        }
        try {
            if (target.toAbsolutePath()
                    .normalize()
                    .startsWith(source.toAbsolutePath().normalize())) {
                throw new Failure(
                        "GDD_GATEWAY_STATIC names the folder of the project, with its sources;"
                                + " name one that has only the frontend");
            }
            FileTree.delete(target);
            Files.createDirectories(target);
            copy(source.toRealPath(), target);
        } catch (IOException | UncheckedIOException failure) {
            throw new Failure("cannot copy " + source + " to " + target + ": " + failure, failure);
        }
    }

    private static void copy(Path root, Path target) throws IOException {
        try (var all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            for (var file : all.filter(Files::isRegularFile).toList()) {
                if (isVisible(root, file) && isVisible(root, file.toRealPath())) {
                    var copy = target.resolve(root.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                    ContentTime.set(copy);
                }
            }
        }
    }

    private static boolean isVisible(Path root, Path file) {
        return file.startsWith(root)
                && StreamSupport.stream(root.relativize(file).spliterator(), false)
                        .noneMatch(name -> name.toString().startsWith("."));
    }
}
