package io.doudou.gateway.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Recognizes scripts, style sheets and fonts with the hash of a bundler in their name. Mistaking a
 * word for a hash would keep an old file in browsers, so a doubtful name has none. Thread-safe.
 */
final class HashedNames {

    private static final String EXTENSION = "(?:\\.chunk)?\\.(?:m?js|css|woff2?|ttf)";
    private static final Pattern BUNDLE = Pattern.compile(".+" + EXTENSION);

    /**
     * Hexadecimal or Base64 that mixes digits with letters, and does not look like {@code
     * Widget01}.
     */
    private static final Pattern CERTAIN =
            Pattern.compile(
                    ".+[.-](?:(?=\\d*[a-f])(?=[a-f]*\\d)[\\da-f]{8,}"
                            + "|(?=[\\w-]*[a-z][\\d_-]*[A-Z])(?=[\\w-]*\\d[A-Za-z])[\\w-]{8})"
                            + EXTENSION);

    /** Any eight characters of Base64, as Vite, Rollup and esbuild write them. */
    private static final Pattern POSSIBLE = Pattern.compile(".+[.-]([\\w-]{8})" + EXTENSION);

    private static final Pattern WORDS =
            Pattern.compile("[a-z\\d_-]+|(?:[A-Z]?[a-z]{3,}[_-]?)+\\d*");
    private static final int FOLDERS_MAX = 1_000;
    private static final int FILES_MAX = 10_000;

    private final Map<Path, Listing> folders = new ConcurrentHashMap<>();

    private record Listing(FileTime modified, boolean isBundled) {}

    /**
     * @param name as requested; the target of a link may have another
     */
    boolean has(Path file, String name) throws IOException {
        return CERTAIN.matcher(name).matches()
                || (isLikely(name) && isBundled(Objects.requireNonNull(file.getParent())));
    }

    private static boolean isLikely(String name) {
        var parts = POSSIBLE.matcher(name);
        return parts.matches() && !WORDS.matcher(parts.group(1)).matches();
    }

    private boolean isBundled(Path folder) throws IOException {
        var modified = Files.getLastModifiedTime(folder);
        var known = folders.get(folder);
        if (known == null || !known.modified().equals(modified)) {
            if (folders.size() >= FOLDERS_MAX) {
                folders.clear();
            }
            known = new Listing(modified, hasOnlyHashes(folder));
            folders.put(folder, known);
        }
        return known.isBundled();
    }

    /** People do not end several names, and all of them, with eight such characters. */
    private static boolean hasOnlyHashes(Path folder) throws IOException {
        if (!Files.isReadable(folder)) {
            return false;
        }
        try (var files = Files.list(folder)) {
            var names =
                    files.limit(FILES_MAX)
                            .map(it -> String.valueOf(it.getFileName()))
                            .filter(BUNDLE.asMatchPredicate())
                            .toList();
            var hashes =
                    names.stream()
                            .filter(HashedNames::isLikely)
                            .map(it -> POSSIBLE.matcher(it).replaceFirst("$1"));
            return names.stream().allMatch(POSSIBLE.asMatchPredicate())
                    && hashes.distinct().count() > 1;
        }
    }
}
