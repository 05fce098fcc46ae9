package io.doudou.cli;

import io.doudou.cli.code.SourceMerge;
import io.doudou.cli.code.SourceMerge.Versions;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.shell.Terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The changes to a project's files that follow from a changed document. All are planned before the
 * first is written, and none replaces or removes what was written by hand.
 */
final class DocumentChanges {

    /** The suffix of the generated version of a file that could not be merged. */
    static final String UNMERGED = ".new";

    private final Javac javac;
    private final Path root;
    private final Map<String, String> before;
    private final Map<String, String> after;
    private final Set<String> contracts;

    /** The new texts by path; an empty one removes the file. */
    private final Map<String, String> writes = new LinkedHashMap<>();

    private final Map<String, String> present = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> conflicts = new ArrayList<>();

    /**
     * Plans the changes.
     *
     * @param before the files as they were generated last time, by path
     * @param after the files as they are generated now
     * @param contracts the paths of interfaces, types and examples, which must follow the document
     */
    DocumentChanges(
            Javac javac,
            Path root,
            Map<String, String> before,
            Map<String, String> after,
            Set<String> contracts) {
        this.javac = javac;
        this.root = root;
        this.before = before;
        this.after = after;
        this.contracts = contracts;
        var paths = new TreeSet<>(before.keySet());
        paths.addAll(after.keySet());
        for (var path : paths) {
            var file = versions(path);
            present.put(path, file.edited());
            plan(file);
        }
    }

    /** A file that does not exist has the empty text. */
    private Versions versions(String path) {
        var file = root.resolve(path);
        var text = Files.exists(file) ? SourceText.read(file).text() : "";
        return new Versions(
                path, before.getOrDefault(path, ""), text, after.getOrDefault(path, ""));
    }

    private void plan(Versions file) {
        if (file.before().equals(file.after()) || SourceMerge.isSame(file.edited(), file.after())) {
            return;
        }
        boolean isJava = file.path().endsWith(".java");
        boolean existsInAll =
                !file.before().isEmpty() && !file.edited().isEmpty() && !file.after().isEmpty();
        if (isJava && existsInAll && contracts.contains(file.path())) {
            SourceMerge.reordered(javac, root, file)
                    .forEach(it -> warnings.add(it + "; check the code that you wrote for it"));
        }
        boolean isOfWrittenCode = isTestOfWrittenCode(file.path());
        if (SourceMerge.isSame(file.before(), file.edited()) && !(isOfWrittenCode && existsInAll)) {
            boolean hasReturns = file.edited().contains("\r\n");
            writes.put(
                    file.path(),
                    hasReturns ? file.after().replaceAll("\r?\n", "\r\n") : file.after());
        } else if (isJava && existsInAll) {
            merge(file, !isOfWrittenCode && !isWrittenImplementation(file.path()));
        } else {
            keep(file);
        }
    }

    /** New methods of such a class are stubs, so that a real service returns no made-up data. */
    boolean isWrittenImplementation(String path) {
        if (!path.endsWith("Impl.java") || contracts.contains(path)) {
            return false;
        }
        var file = versions(path);
        return !SourceMerge.isSame(file.before(), file.edited());
    }

    private boolean isTestOfWrittenCode(String path) {
        var tested = path.replaceFirst("^src/test/(.*)Tests*\\.java$", "src/main/$1Impl.java");
        return !tested.equals(path) && isWrittenImplementation(tested);
    }

    private void merge(Versions file, boolean addsMethods) {
        var merged = SourceMerge.of(javac, root, file, addsMethods);
        if (!merged.text().equals(file.edited())) {
            writes.put(file.path(), merged.text());
        }
        if (contracts.contains(file.path()) && !merged.conflicts().isEmpty()) {
            conflict(
                    file,
                    "you and the document both changed " + String.join(", ", merged.conflicts()));
        }
    }

    private void keep(Versions file) {
        if (file.after().isEmpty()) {
            warnings.add(
                    file.path()
                            + " is no longer in the document; it is kept, because you changed it");
        } else if (contracts.contains(file.path())) {
            conflict(
                    file,
                    file.before().isEmpty()
                            ? "the document now has a file of this name"
                            : "you and the document both changed it");
        }
    }

    private void conflict(Versions file, String reason) {
        writes.put(file.path() + UNMERGED, file.after());
        conflicts.add(
                "%s: %s; take what you need from %1$s%s, and delete that"
                        .formatted(file.path(), reason, UNMERGED));
    }

    /** The texts that the generated files have in the project, by path. */
    Map<String, String> present() {
        return new LinkedHashMap<>(present);
    }

    /** The texts that they have after {@link #write}. */
    Map<String, String> planned() {
        var texts = present();
        texts.putAll(writes);
        return texts;
    }

    /** What has to be merged by hand. */
    List<String> conflicts() {
        return List.copyOf(conflicts);
    }

    /** Writes the files, and prints them. */
    void write(Terminal terminal) throws IOException {
        for (var each : writes.entrySet()) {
            var file = root.resolve(each.getKey());
            if (each.getValue().isEmpty()) {
                Files.delete(file);
                terminal.line(terminal.green("  gone  ") + each.getKey());
            } else {
                var word = Files.exists(file) ? "  wrote " : "  new   ";
                FileTree.write(file, each.getValue());
                terminal.line(terminal.green(word) + each.getKey());
            }
        }
        if (writes.isEmpty()) {
            terminal.line(terminal.dim("  no source needs to change"));
        }
        warnings.forEach(terminal::warning);
    }
}
