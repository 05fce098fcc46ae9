package io.doudou.comparison;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds migrations with the same version. Two branches each add the next one, git merges them
 * without a conflict, and Flyway refuses them only when the service starts.
 */
public final class MigrationVersions {

    private static final Pattern VERSIONED = Pattern.compile("V\\d+([._]\\d+)*(__.*)?\\.(?i:sql)");

    private MigrationVersions() {}

    /**
     * One message for each version that a folder has twice. Folders beside each other may be meant
     * for different databases.
     *
     * @param resources the folder that contains {@code db/migration}
     */
    public static List<String> clashes(Path resources) throws IOException {
        var folder = resources.resolve("db/migration");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.walk(folder)) {
            return files
                    .filter(file -> VERSIONED.matcher(name(file)).matches())
                    .sorted()
                    .collect(groupingBy(MigrationVersions::version, TreeMap::new, toList()))
                    .values()
                    .stream()
                    .filter(same -> same.size() > 1)
                    .map(MigrationVersions::message)
                    .toList();
        }
    }

    /** The folder with the version as Flyway compares it: {@code V02_0} is {@code V2}. */
    private static Path version(Path file) {
        var numbers = name(file).replaceFirst("(__.*)?\\.(?i:sql)$", "").replace('_', '.');
        return file.resolveSibling(
                numbers.replaceAll("(?<=[V.])0+(?=\\d)", "").replaceFirst("(\\.0)+$", ""));
    }

    private static String message(List<Path> same) {
        return "the migrations "
                + same.stream().map(MigrationVersions::name).collect(joining(" and "))
                + " have the same version, so the service would not start. Keep the name of the"
                + " one that production has run, and give the other the next free number, also in"
                + " the name of its .conf file; delete a development database that has run the"
                + " renamed one";
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
