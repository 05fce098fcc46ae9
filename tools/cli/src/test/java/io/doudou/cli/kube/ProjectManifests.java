package io.doudou.cli.kube;

import io.doudou.cli.project.Project;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks and writes manifests as {@code svc push} does, for a program with the tests' libraries.
 */
public final class ProjectManifests {

    /** Read once, and from the project's own modules only, to save time. */
    private static final Set<String> DECLARED =
            nonSecret(
                    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                            .map(Path::of)
                            .filter(it ->
                                    Files.isDirectory(it)
                                            || it.getFileName().toString().startsWith("doudou-"))
                            .toList());

    private ProjectManifests() {}

    static Set<String> nonSecret(List<Path> classPath) {
        try (var options = new DeclaredOptions(classPath)) {
            return options.nonSecret();
        }
    }

    public static List<Manifests.Written> write(Path project, String service, String image) {
        return new Manifests(project, service, Map.of(), () -> DECLARED)
                .withDatabase(usesDatabase(project))
                .write(image);
    }

    static List<String> push(Path project, Map<String, String> environment) {
        var manifests =
                new Manifests(project, "usersvc", environment, () -> DECLARED)
                        .withDatabase(usesDatabase(project));
        var warnings = manifests.check();
        manifests.write("registry.example/usersvc:v1");
        return warnings;
    }

    private static boolean usesDatabase(Path folder) {
        return Files.exists(folder.resolve("pom.xml"))
                && Project.containing(folder).service(folder).usesDatabase();
    }
}
