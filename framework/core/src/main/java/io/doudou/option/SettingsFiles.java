package io.doudou.option;

import io.doudou.api.Internal;
import io.doudou.option.folder.SourceRepository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Finds the {@code .env} files of a working folder. With the defaults of 0.3.0, each one up to the
 * root of the repository is read. Otherwise the folder's own is, or else that of its parent.
 */
@Internal
public final class SettingsFiles {

    private final Path folder;
    private final SourceRepository repository;

    public SettingsFiles(Path folder) {
        this.folder = folder.toAbsolutePath().normalize();
        this.repository = SourceRepository.around(this.folder);
    }

    /** The folders whose files may be read, the nearest first. */
    public List<Path> folders() {
        var parent = folder.getParent();
        return repository.folders().size() > 1 || parent == null
                ? List.copyOf(repository.folders())
                : List.of(folder, parent);
    }

    /** Whether the folder's own files add to those above it. */
    public boolean isShared() {
        return repository.folders().size() > 1 && repository.sharesSettings();
    }

    /** The files of this name that are read, the nearest first. */
    public List<Path> named(String name) {
        var found = existing(name);
        var own = folder.resolve(name);
        if (found.isEmpty() || found.equals(List.of(own)) || isShared()) {
            return found;
        }
        var nearest = found.getFirst();
        return nearest.equals(own) || nearest.equals(folder.resolveSibling(name))
                ? List.of(nearest)
                : List.of();
    }

    /** Further up, a folder of this name is usually a virtual environment of Python. */
    private List<Path> existing(String name) {
        var found = new ArrayList<Path>();
        for (var each : folders()) {
            var file = each.resolve(name);
            if (Files.exists(file) && (each.equals(folder) || !Files.isDirectory(file))) {
                found.add(file);
            }
        }
        return found;
    }

    /** The name of a file in messages: {@code ../.env}. */
    public String label(Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }

    /** The variables of a file; none if it is invalid, which {@link Settings} reports. */
    public static Map<String, String> variables(Path file) {
        try {
            return Files.isRegularFile(file) ? EnvFile.read(file) : Map.of();
        } catch (IllegalArgumentException invalid) {
            return Map.of();
        }
    }

    /**
     * One sentence for each file above the folder with values that are lost.
     *
     * @param profile the value of {@code GDD_ENV}
     */
    public List<String> warnings(String profile) {
        var warnings = new ArrayList<String>();
        for (var name : profile.isEmpty() ? List.of(".env") : List.of(".env", ".env." + profile)) {
            var found = existing(name);
            if (!found.equals(List.of(folder.resolve(name)))) {
                warnOfLost(found, named(name), warnings);
            }
        }
        return warnings;
    }

    private void warnOfLost(List<Path> found, List<Path> read, List<String> warnings) {
        var nearer = new HashMap<String, String>();
        for (var file : found) {
            var lost = new TreeSet<String>();
            for (var variable : variables(file).entrySet()) {
                var winner = nearer.putIfAbsent(variable.getKey(), variable.getValue());
                var isLost = winner == null ? !read.contains(file) : winner.isBlank();
                if (isLost
                        && !variable.getValue().isBlank()
                        && mayBeOurs(file, variable.getKey())) {
                    lost.add(variable.getKey());
                }
            }
            if (!lost.isEmpty()) {
                warnings.add(
                        "%s sets %s, but %s"
                                .formatted(
                                        label(file),
                                        String.join(", ", lost),
                                        reason(read.contains(file))));
            }
        }
    }

    /** A file in the home folder may belong to any program. */
    private static boolean mayBeOurs(Path file, String name) {
        return !SourceRepository.isHome(file.resolveSibling("")) || name.startsWith("GDD_");
    }

    private String reason(boolean isRead) {
        if (isRead) {
            return "an empty value in a nearer file turns that off; to share a value, remove the"
                    + " empty one";
        }
        return repository.folders().size() > 1
                ? "is not read; copy the values, or set doudou.defaults to 0.3.0, from which on a"
                        + " service's files add to the repository's"
                : "is not read, because it is outside of this repository; if the values are meant"
                        + " for this program, copy them, or run git init beside that file";
    }
}
