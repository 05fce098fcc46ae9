package io.doudou.cli.kube;

import io.doudou.cli.project.BuiltSystem;
import io.doudou.hosted.ProgramVariables;
import io.doudou.option.MisspeltSettings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the names such as {@code ORDERS__GDD_DB_URL} that would reach no service of a system.
 *
 * @param homes the folders of all programs
 * @param declared returns the keys of the options of the program in a folder
 */
public record PrefixedSettings(List<Path> homes, Function<Path, Set<String>> declared) {

    /** One sentence for each such name in the variables of the command, or in their profile. */
    public List<String> warnings(Map<String, String> variables) {
        var warnings = new ArrayList<String>();
        var names = new TreeSet<>(variables.keySet());
        for (var home : homes) {
            var settings = Environment.of(home, variables).settings();
            names.addAll(settings.names());
            warnings.addAll(inOwnFile(home, settings));
        }
        names.removeIf(it -> !it.contains("__"));
        warnings.addAll(ofNoService(names));
        homes.forEach(home -> warnings.addAll(misspelt(home, names)));
        return warnings;
    }

    /** The commands add a prefix to each name in the file of a service. */
    private List<String> inOwnFile(Path home, PodSettings settings) {
        return settings.names().stream()
                .filter(name -> homes.stream().anyMatch(it -> name.startsWith(prefixOf(it))))
                .filter(name -> !settings.origin(name).startsWith("../"))
                .map(name ->
                        "%s (from %s/%s) has no effect; in the file of a service, write it without the prefix"
                                .formatted(name, BuiltSystem.nameOf(home), settings.origin(name)))
                .toList();
    }

    private List<String> ofNoService(Set<String> names) {
        return ProgramVariables.misplaced(
                homes.stream().map(BuiltSystem::nameOf).toList(),
                names.stream().collect(Collectors.toMap(it -> it, _ -> "")),
                (name, known) -> !MisspeltSettings.among(List.of(name), known).isEmpty());
    }

    private List<String> misspelt(Path home, Set<String> names) {
        var prefix = prefixOf(home);
        var own = names.stream().filter(it -> it.startsWith(prefix)).toList();
        return own.isEmpty()
                ? List.of()
                : MisspeltSettings.among(
                        own, declared.apply(home).stream().map(prefix::concat).toList());
    }

    private static String prefixOf(Path home) {
        return ProgramVariables.prefix(BuiltSystem.nameOf(home));
    }
}
