package io.doudou.cli.run;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Copies the classes of services, so that the next compilation changes none that are in use. Not
 * thread-safe.
 */
final class CodeCopies {

    /** The newest copy, and those of nodes that have not reloaded yet. */
    private static final int KEPT = 3;

    private final Path work;
    private final Map<String, Deque<Copy>> copies = new HashMap<>();
    private int count;

    private record Copy(Path folder, long checksum, List<String> classPath) {}

    CodeCopies(Path work) {
        this.work = work;
    }

    /** The folders of a copy; the same as the last time if no file has changed. */
    List<String> of(String service, List<Path> classes) {
        var kept = copies.computeIfAbsent(service, _ -> new ArrayDeque<>());
        try {
            long checksum = checksum(classes);
            if (kept.isEmpty() || kept.getLast().checksum() != checksum) {
                kept.add(copy(classes, checksum));
            }
            if (kept.size() > KEPT) {
                FileTree.delete(kept.remove().folder());
            }
            return kept.getLast().classPath();
        } catch (IOException broken) {
            throw new Failure("cannot copy the classes of " + service + ": " + broken, broken);
        }
    }

    private static long checksum(List<Path> folders) throws IOException {
        var checksum = new CRC32C();
        for (var folder : folders) {
            for (var file : Files.isDirectory(folder) ? FileTree.files(folder) : List.<Path>of()) {
                checksum.update(file.toString().getBytes(StandardCharsets.UTF_8));
                checksum.update(Files.readAllBytes(file));
            }
        }
        return checksum.getValue();
    }

    private Copy copy(List<Path> classes, long checksum) throws IOException {
        count++;
        var target = work.resolve("code-" + count);
        var classPath = new ArrayList<String>();
        for (var source : classes) {
            var folder = target.resolve(String.valueOf(classPath.size()));
            FileTree.copy(source, folder);
            classPath.add(folder.toString());
        }
        return new Copy(target, checksum, List.copyOf(classPath));
    }
}
