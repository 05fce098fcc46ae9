package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.edit.Templates;
import io.doudou.cli.kube.Manifests.Change;
import io.doudou.cli.kube.Manifests.Written;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.SystemFolder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files around a {@link Rendering} that Kustomize reads. Most are written once, for editing.
 */
final class Kustomizations {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z-]+)}");
    private static final Pattern PATCHES = Pattern.compile("(?m)^patches\\w*:(?!\\s*\\[\\s*])");
    private static final String GENERATED = "# Written by \"doudou svc render\"";

    private Kustomizations() {}

    /** Stops if the folder of the environment has files of another origin. */
    static void requireNoOther(Environment environment) {
        var own = environment.folder().resolve(Environment.KUSTOMIZATION);
        var common = environment.folder().resolveSibling(Environment.COMMON);
        requireText(own, Environment.RENDERED);
        requireText(common.resolve(Environment.KUSTOMIZATION), "Component");
        requireText(environment.rendered(), GENERATED);
        requireText(environment.folder().resolve("monitor.yaml"), GENERATED);
        SystemFolder.around(environment.home())
                .ifPresent(it -> requireText(index(it, environment), GENERATED));
    }

    private static void requireText(Path file, String text) {
        if (Files.exists(file) && !read(file).contains(text)) {
            throw new Failure(file + " is not from doudou svc render; move it out of the way");
        }
    }

    /** Whether the team has written a patch for a service in this environment, or in all. */
    static boolean hasPatches(Environment environment) {
        return Stream.of(
                        environment.folder(),
                        environment.folder().resolveSibling(Environment.COMMON))
                .map(folder -> folder.resolve(Environment.KUSTOMIZATION))
                .anyMatch(file -> Files.exists(file) && PATCHES.matcher(read(file)).find());
    }

    /** Creates the files for the team's edits that are missing. */
    static List<Written> create(Environment environment) {
        var written = new ArrayList<Written>();
        var system = SystemFolder.around(environment.home());
        var shared = system.map(it -> index(it, environment).resolveSibling(Environment.COMMON));
        var values =
                Map.of(
                        "environment", environment.name(),
                        "service", Manifests.serviceName(environment.home()),
                        "shared",
                                shared.map(it -> "\n  - " + link(environment.folder(), it))
                                        .orElse(""));
        var templates = new LinkedHashMap<Path, String>();
        templates.put(environment.folder(), "overlay.yaml");
        templates.put(
                environment.folder().resolveSibling(Environment.COMMON), "service-edits.yaml");
        shared.ifPresent(it -> templates.put(it, "system-edits.yaml"));
        templates.forEach((folder, template) -> {
            var file = folder.resolve(Environment.KUSTOMIZATION);
            if (!Files.exists(file)) {
                written.add(write(file, fill(template, values)));
            }
        });
        system.ifPresent(it -> written.add(writeIndex(it, environment)));
        return written;
    }

    private static Path index(SystemFolder system, Environment environment) {
        return new Environment(system.root(), environment.name())
                .folder()
                .resolve(Environment.KUSTOMIZATION);
    }

    /** Lists the services of a system, so that one folder stands for the whole environment. */
    private static Written writeIndex(SystemFolder system, Environment environment) {
        var folder = new Environment(system.root(), environment.name()).folder();
        var process = environment.ofOneProcess();
        var resources =
                system.modules().stream()
                        .map(home -> new Environment(home, environment.name()))
                        .filter(it -> process.map(it::equals).orElseGet(it::exists))
                        .map(it -> "  - " + link(folder, it.folder()))
                        .sorted()
                        .collect(Collectors.joining("\n"));
        return write(
                index(system, environment), fill("system.yaml", Map.of("resources", resources)));
    }

    private static String link(Path from, Path to) {
        return from.relativize(to).toString().replace('\\', '/');
    }

    /** In a file of its own, because only a cluster with the Prometheus Operator accepts it. */
    static Written writeMonitor(Environment environment, KubeObject monitor) {
        return write(
                environment.folder().resolve("monitor.yaml"),
                GENERATED + ", so edits are lost.\n" + YamlText.of(List.of(monitor)));
    }

    private static String fill(String template, Map<String, String> values) {
        var text = Templates.read(Kustomizations.class, template);
        return Templates.fill(text, PLACEHOLDER, values).stripTrailing() + "\n";
    }

    /** Leaves a file alone that differs only as a checkout on Windows does. */
    static Written write(Path file, String text) {
        var exists = Files.exists(file);
        if (exists && read(file).replace("\r\n", "\n").equals(text)) {
            return new Written(file, Change.UNCHANGED);
        }
        try {
            FileTree.write(file, text.getBytes(UTF_8));
            return new Written(file, exists ? Change.UPDATED : Change.CREATED);
        } catch (IOException failure) {
            throw new Failure("cannot write " + file + ": " + failure.getMessage(), failure);
        }
    }

    private static String read(Path file) {
        return new String(FileTree.read(file), UTF_8);
    }
}
