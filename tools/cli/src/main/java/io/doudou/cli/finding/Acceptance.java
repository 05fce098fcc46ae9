package io.doudou.cli.finding;

import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.ShippedSettings;
import io.doudou.option.SettingsFiles;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The findings that a team has accepted, in {@code .env.example} and in the profile. The lists of a
 * service and of its system add up.
 *
 * @param files the file of each name
 */
record Acceptance(Map<String, String> files) {

    static Acceptance of(Environment environment) {
        var around = new SettingsFiles(environment.home());
        var paths = new ArrayList<>(around.named(".env.example"));
        if (!environment.profile().isEmpty()) {
            paths.addAll(around.named(".env." + environment.profile()));
        }
        var files = new LinkedHashMap<String, String>();
        for (var path : paths) {
            var list = SettingsFiles.variables(path).getOrDefault(ShippedSettings.ACCEPT, "");
            Stream.of(list.split("[\\s,]+"))
                    .filter(name -> !name.isEmpty())
                    .forEach(name -> files.putIfAbsent(name, around.label(path)));
        }
        return new Acceptance(files);
    }

    /** A name without a subject accepts all subjects. */
    boolean accepts(Finding finding) {
        return files.containsKey(finding.name()) || files.containsKey(finding.hazard().label());
    }

    /** One sentence for each name that no finding can have. */
    List<String> mistakes() {
        var labels = Hazard.all().stream().map(Hazard::label).toList();
        return files.entrySet().stream()
                .filter(it -> !labels.contains(it.getKey().replaceFirst(":.*", "")))
                .map(it ->
                        "%s in %s names %s, which is none of the possible findings: %s"
                                .formatted(
                                        ShippedSettings.ACCEPT,
                                        it.getValue(),
                                        it.getKey(),
                                        String.join(", ", labels)))
                .toList();
    }
}
