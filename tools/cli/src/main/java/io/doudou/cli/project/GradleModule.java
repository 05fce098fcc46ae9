package io.doudou.cli.project;

import io.doudou.release.StricterRule;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns what Gradle says about one of its projects into a {@link Module}.
 *
 * @param build the entry for the whole build
 */
record GradleModule(GradleReport.Entry build, GradleReport.Entry entry) {

    private static final String PATH = "gradle.path";

    /** A program with none of these only calls services, or has nothing to do with Doudou. */
    private static final Set<String> SERVERS =
            Set.of("doudou", "doudou-http", "doudou-app", "doudou-gateway");

    static boolean isOfGradle(Module module) {
        return module.pom().properties().containsKey(PATH);
    }

    /** The path of a module in its build, such as {@code :orders:api}. */
    static String path(Module module) {
        return Objects.requireNonNull(module.pom().properties().get(PATH));
    }

    Module module() {
        return new Module(entry.path("folder"), pom(), layout(), warnings(), whyNoService());
    }

    private Pom pom() {
        var projects = entry.all("projects").stream().map(this::name).toList();
        var libraries = entry.all("doudou");
        return new Pom(
                name(),
                entry.text("version"),
                Optional.empty(),
                List.of(),
                Map.of(PATH, entry.text("path"), "doudou.main", mainClass()),
                Stream.concat(projects.stream(), libraries.stream()).toList(),
                Stream.concat(projects.stream(), libraries.stream().map(it -> "io.doudou:" + it))
                        .map(it -> new Pom.Dependency(it, "compile"))
                        .toList(),
                Set.of(),
                Set.of(),
                entry.all("compilerArguments"),
                List.of());
    }

    private String name() {
        return name(entry.text("path"));
    }

    /** With the whole path, because many projects are called {@code api}. */
    private String name(String path) {
        return build.text("name") + (path.equals(":") ? "" : path.replace(':', '-'));
    }

    private String mainClass() {
        var serves = entry.all("doudou").stream().anyMatch(SERVERS::contains);
        return entry.find("chosenMain")
                .or(() -> entry.find("applicationMain").filter(_ -> serves))
                .orElse("");
    }

    private Optional<String> whyNoService() {
        if (entry.find("chosenMain").isPresent() || !mainClass().isEmpty()) {
            return Optional.empty();
        }
        return entry.find("springBoot")
                .map(_ -> "it is a Spring Boot program without the property doudou.main")
                .or(() ->
                        entry.find("applicationMain")
                                .map(_ -> "it does not depend on io.doudou:doudou"));
    }

    private Layout layout() {
        var java = Stream.concat(edited("java", "java").stream(), entry.paths("java").stream());
        return new Layout(
                java.distinct().toList(),
                edited("sources", "java"),
                edited("resources", "resources"),
                entry.path("classes"),
                entry.path("output").resolve("doudou"),
                build.paths("buildFiles"),
                true);
    }

    /** The folders that the build does not generate; the usual one if there is none. */
    private List<Path> edited(String key, String usual) {
        var folders =
                entry.paths(key).stream()
                        .filter(it -> !it.startsWith(entry.path("output")))
                        .toList();
        return folders.isEmpty()
                ? List.of(entry.path("folder").resolve("src/main", usual))
                : folders;
    }

    private Stream<String> omittedFiles() {
        return Stream.concat(
                entry.find("addsToJar").map(_ -> "the files that only the task jar adds").stream(),
                entry.all("distribution").stream().map(folder -> "the files in " + folder));
    }

    private List<String> warnings() {
        var warnings = new ArrayList<String>();
        var option = "-A" + StricterRule.PROPERTY + "=";
        if (entry.all("doudou").contains("doudou-generator")
                && entry.all("compilerArguments").stream().noneMatch(it -> it.startsWith(option))) {
            warnings.add(
                    "the compiler lacks "
                            + option
                            + "RELEASE, so rules after 0.1.0 only warn; 'doudou upgrade' prints the"
                            + " line to add");
        }
        var folder = entry.path("folder");
        if (Files.exists(folder.resolve(ModuleContract.PATH))
                && !entry.paths("java").contains(folder.resolve("src/main/java"))) {
            warnings.add(
                    "the compiler does not find "
                            + ModuleContract.PATH
                            + "; move the sources to src/main/java");
        }
        if (!mainClass().isEmpty() && entry.find("jvmArguments").isPresent()) {
            warnings.add(
                    "this command does not apply applicationDefaultJvmArgs; set JDK_JAVA_OPTIONS"
                            + " where the service runs");
        }
        if (!mainClass().isEmpty()) {
            omittedFiles()
                    .forEach(files ->
                            warnings.add(
                                    "this command leaves out %s; if the service needs them, make them resources"
                                            .formatted(files)));
        }
        for (var included : entry.all("included")) {
            warnings.add(
                    included
                            + " is of an included build, so its contract is not checked here, and"
                            + " its changes need a new start");
        }
        return warnings.stream().map(warning -> name() + ": " + warning).toList();
    }
}
