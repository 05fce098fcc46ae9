package io.doudou.cli.kube;

import io.doudou.option.SettingsFiles;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds another profile with the same database, as after a file was copied. */
record SharedDatabase(Path home, PodSettings settings) {

    /** A name without a dot means another server in each namespace. */
    private static final Pattern ONE_SERVER = Pattern.compile("jdbc:[\\w:]+//[^/]*\\..*");

    Optional<String> warning() {
        if (!ONE_SERVER.matcher(settings.value(PodSettings.DATABASE)).matches()) {
            return Optional.empty();
        }
        var others =
                settings.profileFiles().stream()
                        .filter(file -> !file.equals(".env." + settings.profile()))
                        .filter(this::hasSameDatabase)
                        .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s has the same %s, so these environments share their rows and migrations"
                                .formatted(others, PodSettings.DATABASE));
    }

    private boolean hasSameDatabase(String file) {
        var nearestFirst =
                new SettingsFiles(home).named(file).stream().map(SettingsFiles::variables).toList();
        return Stream.of(PodSettings.DATABASE, "GDD_DB_USER")
                .allMatch(name ->
                        first(nearestFirst, name)
                                .map(settings.value(name)::equals)
                                .orElse(!name.equals(PodSettings.DATABASE)));
    }

    private static Optional<String> first(List<Map<String, String>> files, String name) {
        return files.stream().flatMap(it -> Stream.ofNullable(it.get(name))).findFirst();
    }
}
