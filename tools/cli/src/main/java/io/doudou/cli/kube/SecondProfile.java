package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.option.SettingsFiles;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a profile from using the single manifest that was filled from another one. The file does
 * not say which that was, so its values are compared with the profiles on this machine.
 */
record SecondProfile(Path project, String service, PodSettings settings, Path file) {

    /**
     * Returns a warning if the pods get other values than the profile has.
     *
     * @throws Failure if the file has more values of another profile than of this one
     */
    Optional<String> check() {
        if (settings.profile().isEmpty()) {
            return Optional.empty();
        }
        var manifest = ManifestSettings.read(file);
        var inFile = ContainerSettings.of(manifest.tree(), service).texts();
        inFile.values().removeIf(String::isEmpty);
        for (var name : settings.profileFiles()) {
            var profile = name.substring(".env.".length());
            // A profile that is malformed tells nothing.
            if (new SettingsFiles(project)
                    .named(name).stream().noneMatch(SecondProfile::isUnreadable)) {
                compare(PodSettings.ofProfile(project, Map.of("GDD_ENV", profile)), inFile);
            }
        }
        // A protection that differs stops the command anyway.
        new Protections(settings, manifest, file).active().forEach(inFile::remove);
        var differing =
                inFile.keySet().stream()
                        .filter(it -> settings.isChosen(it) && settings.shipped().containsKey(it))
                        .filter(it -> !settings.value(it).equals(inFile.get(it)))
                        .toList();
        return differing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the pods get %s from %s, which differs from .env.%s; make them equal, or for a second environment run: %s"
                                .formatted(
                                        String.join(", ", differing),
                                        file.getFileName(),
                                        settings.profile(),
                                        render()));
    }

    private static boolean isUnreadable(Path profile) {
        return SettingsFiles.variables(profile).isEmpty() && profile.toFile().length() > 0;
    }

    private void compare(PodSettings other, Map<String, String> inFile) {
        var theirs = onlyOf(other, settings, inFile).filter(other::isChosen).toList();
        if (theirs.size() > onlyOf(settings, other, inFile).count()) {
            throw new Failure(
                    "%s has %s of the profile %s, so it cannot serve the profile %s"
                            .formatted(
                                    file.getFileName(),
                                    String.join(", ", theirs),
                                    other.profile(),
                                    settings.profile()),
                    List.of(
                            "  Give %s files of its own: %s"
                                    .formatted(settings.profile(), render()),
                            "  The profile %s keeps this file.".formatted(other.profile())));
        }
    }

    /** The settings for which the file has the value of one profile, and not that of the other. */
    private static Stream<String> onlyOf(
            PodSettings one, PodSettings other, Map<String, String> inFile) {
        return one.shipped().keySet().stream()
                .filter(it -> one.value(it).equals(inFile.get(it)))
                .filter(it -> !other.value(it).equals(inFile.get(it)));
    }

    private String render() {
        return new Environment(project, settings.profile()).command() + " render";
    }
}
