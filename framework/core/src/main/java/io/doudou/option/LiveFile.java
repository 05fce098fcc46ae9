package io.doudou.option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The source of live settings at one moment: a file like {@code .env}, or a folder with a file for
 * each setting, as Kubernetes mounts a ConfigMap.
 *
 * @param ending how the text of a file ends
 */
record LiveFile(Map<String, String> texts, Ending ending) {

    static final LiveFile NONE = new LiveFile(Map.of(), Ending.NOTHING);

    private static final int FILES_MAX = 1000;

    /** A file that is being written lacks the ending that it had before. From weak to strong. */
    enum Ending {
        NOTHING(""),
        TEXT("is empty; to remove all values, leave a comment in it"),
        LINE_BREAK("no longer ends with a line break"),
        MARK("no longer ends with the line # end");

        private final String lack;

        Ending(String lack) {
            this.lack = lack;
        }

        static Ending of(String text) {
            if (text.isBlank()) {
                return NOTHING;
            }
            if (text.strip().lines().toList().getLast().strip().equalsIgnoreCase("# end")) {
                return MARK;
            }
            return text.endsWith("\n") || text.endsWith("\r") ? LINE_BREAK : TEXT;
        }
    }

    /**
     * @throws IllegalArgumentException if it is missing or malformed
     */
    static LiveFile read(Path path) {
        if (!Files.exists(path)) {
            throw new IllegalArgumentException("the live settings " + path + " do not exist");
        }
        if (Files.isDirectory(path)) {
            return new LiveFile(readFolder(path), Ending.NOTHING);
        }
        var text = EnvFile.text(path);
        return new LiveFile(EnvFile.parse(path, text), Ending.of(text));
    }

    /** Kubernetes replaces all files at once, by the link {@code ..data}. */
    private static Map<String, String> readFolder(Path folder) {
        var link = folder.resolve("..data");
        try (var entries = Files.list(Files.exists(link) ? link.toRealPath() : folder)) {
            var files = entries.filter(LiveFile::isSetting).limit(FILES_MAX + 1).toList();
            if (files.size() > FILES_MAX) {
                throw new IllegalArgumentException(
                        folder + " has more than " + FILES_MAX + " files");
            }
            var texts = new HashMap<String, String>();
            files.forEach(
                    it -> texts.put(String.valueOf(it.getFileName()), EnvFile.text(it).strip()));
            return texts;
        } catch (IOException | UncheckedIOException failure) {
            throw new IllegalArgumentException("cannot read " + folder + ": " + failure, failure);
        }
    }

    private static boolean isSetting(Path file) {
        return !String.valueOf(file.getFileName()).matches("\\..*|.*~")
                && Files.isRegularFile(file);
    }

    /**
     * @throws IllegalArgumentException if this may be only the beginning of the file
     */
    void requireWhole(LiveFile before, Path path) {
        if (ending.compareTo(before.ending) < 0) {
            var lacking =
                    ending == Ending.NOTHING && before.ending != Ending.MARK
                            ? Ending.TEXT
                            : before.ending;
            throw new IllegalArgumentException(
                    "%s may be half written: it %s".formatted(path, lacking.lack));
        }
    }
}
