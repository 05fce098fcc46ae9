package io.doudou.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.schema.RecordDescription;
import io.doudou.option.Settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Tells at a save what {@code svc pack} would find. That takes a replay of the migrations, so its
 * result is kept until a record, a migration or the database changes. Not thread-safe.
 */
final class SavedRecords {

    private final Map<Path, String> seen = new HashMap<>();

    /**
     * @param memo the file for the result
     */
    void compare(ShippedMigrations service, Supplier<Settings> current, Path memo) {
        try {
            var settings = Failure.ifInvalid(current);
            if (!Failure.ifInvalid(() -> settings.get(DatabaseOptions.MIGRATE))) {
                return;
            }
            var state = checksum(service.classes(), settings.get(DatabaseOptions.URL));
            if (!state.equals(seen.put(service.home(), state))) {
                warnings(service, settings, memo, state)
                        .forEach(it -> service.terminal().warning(Printable.of(it)));
            }
        } catch (IOException
                | UncheckedIOException
                | IllegalArgumentException
                | Failure reportedByTheService) {
            // Its startup reads the same settings and files, and runs the same migrations.
        }
    }

    private static List<String> warnings(
            ShippedMigrations service, Settings settings, Path memo, String state)
            throws IOException {
        var kept = Files.exists(memo) ? Files.readAllLines(memo) : List.<String>of();
        if (!kept.isEmpty() && kept.getLast().equals(state)) {
            return kept.subList(0, kept.size() - 1);
        }
        var warnings = service.warnings(settings);
        // The state comes last, so that a half file does not count.
        FileTree.write(memo, warnings.stream().map(it -> it + "\n").collect(joining()) + state);
        return warnings;
    }

    private static String checksum(List<Path> classes, String url) throws IOException {
        var sum = new CRC32C();
        sum.update(url.getBytes(UTF_8));
        for (var root : classes) {
            for (var file :
                    Stream.concat(
                                    Module.files(root, RecordDescription.SUFFIX).stream(),
                                    Module.files(root.resolve("db"), "").stream())
                            .toList()) {
                sum.update(root.relativize(file).toString().getBytes(UTF_8));
                sum.update(Files.readAllBytes(file));
            }
        }
        return Long.toHexString(sum.getValue());
    }
}
